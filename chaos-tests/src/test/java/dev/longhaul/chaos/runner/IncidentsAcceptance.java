package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.results.figure.trial.Served;
import dev.longhaul.results.record.FaultRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reproduces an incident that needs the real product, and therefore cannot be simulated. */
@Timeout(480)
class IncidentsAcceptance {
    private static final double SECOND = 1e9;

    @TempDir
    private Path runs;

    @Test
    void nobodyIsPromotedWhileTheLeaderAndItsSynchronousCopyAreLost() throws IOException {
        Containers.system("scenarios/systems/patroni-two-sites.yaml");
        PlayedScenario played = PlayedScenario.played("synchronous-copy", runs, Map.of());

        FaultRecord loss = played.run().faults().get(0);
        assertEquals("region_loss", loss.kind());
        assertTrue(played.served().stream().allMatch(part -> part.region().equals("dc-1")), played.told());
        // Whether PostgreSQL is back before the end depends on the machine.
        assertTrue(Served.longestWithout(played.run(), played.trial()) > 75 * SECOND, played.told());
    }
}
