package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of a trial that is under way when the time of its run is over. */
@Tag("long")
@Timeout(180)
@NeedsLinux
class EndOfTimeIT {
    private static final long MILLI = 1_000_000;
    private static final NodeOptions OPTIONS = new NodeOptions(new Timeouts(300 * MILLI, 600 * MILLI, 150 * MILLI),
            "all");

    @Test
    void itWaitsForNothingMoreAndItsFaultEndsWithItsCluster() {
        try (Backend backend = BackendFactory.open("processes", ImageNames.DEFAULTS)) {
            World world = World.load("single-zone");
            try (Cluster cluster = Cluster.open(backend, world, OPTIONS, new Streams(1), line -> {})) {
                assertTrue(cluster.await(Long.MAX_VALUE, view -> view.recognisedLeader().isPresent()));
                assertTrue(cluster.apply(new Fault.Pause(Target.LEADER)).tookEffect());
                assertTrue(backend.endAt(backend.now()));
                String why = assertThrows(ClusterFailure.class, () -> cluster.await(Long.MAX_VALUE, view -> false))
                        .getMessage();
                assertEquals("the run's time budget is used up", why);
            }
            assertThrows(ClusterFailure.class,
                    () -> Cluster.open(backend, world, OPTIONS, new Streams(2), line -> {}),
                    "no cluster comes after it");
        }
    }
}
