package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Timeouts#toleratedPause()} is what a leader can stand still for, in virtual time. */
@Tag("long")
class ToleratedPauseTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final int ROUNDS = 40;

    @ParameterizedTest
    @CsvSource({"single-zone,50,100", "single-zone,150,300", "us-eu-ap,800,1200"})
    void aLeaderOutlivesEachPauseUpToItAndNoneThatIsLongerThanTheLongestTimeout(String world, long min, long max) {
        Timeouts timeouts = new Timeouts(min * MILLI, max * MILLI, min * MILLI / 2);
        assertEquals(0, lost(world, timeouts, new Fault.Pause(Target.LEADER), timeouts.toleratedPause() - MILLI));
        assertEquals(0, lost(world, timeouts, new Fault.Disk(Target.LEADER, new DiskTrouble.Stall()),
                timeouts.toleratedPause() - MILLI));
        assertEquals(ROUNDS, lost(world, timeouts, new Fault.Pause(Target.LEADER), timeouts.max() * 2));
    }

    /** How many of some faults, each so long, cost the leader its place. */
    private static int lost(String world, Timeouts timeouts, Fault fault, long length) {
        int lost = 0;
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, World.load(world), new NodeOptions(timeouts, "all"),
                        new Streams(1), line -> {})) {
            cluster.start(Workload.writes(20, "k"));
            for (int i = 0; i < ROUNDS; i++) {
                assertTrue(cluster.await(cluster.now() + 30 * SECOND, view -> view.recognisedLeader().isPresent()));
                cluster.advanceTo(cluster.now() + 2 * SECOND + i * timeouts.heartbeat() / ROUNDS);
                long term = cluster.view().recognisedTerm();
                Effect effect = cluster.apply(fault);
                cluster.advanceTo(cluster.now() + length);
                assertNotEquals(0, cluster.heal(effect).healed());
                cluster.advanceTo(cluster.now() + 2 * timeouts.max());
                lost += cluster.view().recognisedTerm() > term ? 1 : 0;
            }
        }
        return lost;
    }
}
