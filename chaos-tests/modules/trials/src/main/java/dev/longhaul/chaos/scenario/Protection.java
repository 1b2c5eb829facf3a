package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Protections;
import java.util.Collection;
import java.util.List;

/**
 * The spelling of protections in result files: {@code all}, {@code none}, or a list such as {@code prevote,stickiness}.
 *
 * @deprecated use {@link Protections}
 */
@Deprecated
public final class Protection {
    /** Each of them. */
    public static final List<String> NAMES = Protections.NAMES;
    /** All of them, and none. */
    public static final List<String> WHOLE = List.of("all", "none");

    private Protection() {
    }

    /** The one spelling of these of {@link #NAMES}. */
    public static String of(Collection<String> chosen) {
        return Protections.of(chosen).text();
    }
}
