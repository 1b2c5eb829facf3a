package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.Capability;
import java.util.List;
import java.util.stream.Stream;

/** The Linux capabilities that a {@link Launch} can add. */
public final class Capabilities {
    /** Their names, without the prefix {@code CAP_}. */
    public static final List<String> NAMES = Stream.of(Capability.values()).filter(one -> one != Capability.ALL)
            .map(Capability::name).toList();

    private Capabilities() {
    }
}
