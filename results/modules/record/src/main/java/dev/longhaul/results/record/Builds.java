package dev.longhaul.results.record;

import java.util.List;
import java.util.stream.Collectors;

/** The builds of Longhaul that measured a run. Releases share a version, but may measure differently. */
public final class Builds {
    /** The key in {@link RunHeader#versions()}. A combined run lists its builds, separated by semicolons. */
    public static final String KEY = "build";
    /** Stands for a release that recorded no build. */
    public static final String EARLIER = "earlier";

    private Builds() {
    }

    public static List<String> of(RunHeader run) {
        return List.of(run.versions().getOrDefault(KEY, EARLIER).split("; "));
    }

    /** Returns "an earlier build and build 3f9c0a71b2de". */
    public static String text(RunHeader run) {
        return of(run).stream().map(id -> id.equals(EARLIER) ? "an earlier build" : "build " + id)
                .collect(Collectors.joining(" and "));
    }

    /** Returns "0.1.0 (build 3f9c0a71b2de)". */
    public static String version(RunHeader run) {
        return run.versions().getOrDefault("longhaul", "not recorded") + " (" + text(run) + ")";
    }
}
