package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.chaos.container.ImageNames;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check of packet links, on a real engine. */
@Tag("long")
class DoctorIT {
    private final ContainerSetup setup = Containers.setup();

    @Test
    void anEngineThatCarriesPacketsPasses() {
        assertThat(Doctor.packets(setup.engine(), ImageNames.DEFAULTS, true).line())
                .matches("OK +packets .* longhaul/packets:[0-9a-f]{12}");
    }

    /** Toxiproxy's image stands for a base on which the build cannot install anything. */
    @Test
    void theImageIsBuiltOnlyOnRequestAndAFailedBuildIsAWarning() {
        ImageNames names = new ImageNames(Optional.empty(), Optional.empty(),
                Optional.of(setup.images().toxiproxy().name()));

        assertThat(Doctor.packets(setup.engine(), names, false).line()).startsWith("SKIP")
                .endsWith("run 'longhaul doctor --build'");
        assertThat(Doctor.packets(setup.engine(), names, true).line()).startsWith("WARN")
                .contains("cannot build the image longhaul/packets", "package mirror");
    }
}
