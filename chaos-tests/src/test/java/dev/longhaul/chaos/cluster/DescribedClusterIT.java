package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunLine;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Unmodified products in the nodes' place, under the same links, faults and clients. */
@Tag("extended")
@Timeout(300)
class DescribedClusterIT {
    private static final long SECOND = 1_000_000_000;

    private final List<RunLine> lines = new CopyOnWriteArrayList<>();

    private static int leader(Cluster cluster) {
        assertTrue(cluster.await(cluster.now() + 60 * SECOND, view -> view.recognisedLeader().isPresent()),
                () -> "nobody leads: " + cluster.view());
        return cluster.view().recognisedLeader().getAsInt();
    }

    /** A whole run takes OpenBao through the same. */
    @Test
    void aLeaderIsKilledAndCutOffAndAnotherServesEachTime() {
        DescribedSystem system = Containers.system("etcd");
        NodeOptions options = new NodeOptions(system.usual().orElseThrow(), "all");
        try (Backend backend = Containers.open();
                Cluster cluster = backend.cluster(World.load("three-az"), system, options, new Streams(5),
                        lines::add)) {
            int first = leader(cluster);
            try (Load load = cluster.start(Workload.mixed(10, "k-"))) {
                serves(cluster, load);
                Effect killed = cluster.apply(new Fault.Kill(Target.LEADER));
                assertEquals(List.of(first), killed.nodes(), killed::toString);
                int second = another(cluster, first);
                serves(cluster, load);
                assertTrue(cluster.heal(killed).healed() > 0, killed::toString);

                Effect cut = cluster.apply(new Fault.CutOff(Target.node(second)));
                assertTrue(cut.tookEffect(), cut::toString);
                another(cluster, second);
                serves(cluster, load);
                assertTrue(cluster.heal(cut).healed() > 0, cut::toString);
                assertTrue(load.stop().acknowledged() > 0);
            }
            assertFalse(cluster.supports().contains(FaultKind.CLOCK_STEP));
        }
    }

    private static int another(Cluster cluster, int before) {
        assertTrue(cluster.await(cluster.now() + 60 * SECOND, view -> view.recognisedLeader().isPresent()
                && view.recognisedLeader().getAsInt() != before), () -> "nobody else leads: " + cluster.view());
        int leader = leader(cluster);
        assertNotEquals(before, leader);
        return leader;
    }

    private static void serves(Cluster cluster, Load load) {
        long from = cluster.now();
        assertTrue(cluster.await(from + 60 * SECOND, view -> load.acknowledgedSince(from)),
                () -> "serves nobody: " + load.report());
    }
}
