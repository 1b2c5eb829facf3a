package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters of a run that keeps spare processes, one after the other in the same containers. */
@Tag("acceptance")
class SharedContainersIT {
    private static final long MILLI = 1_000_000;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void theNextClusterHasTheContainersOfTheLastAndNoneOfItsData() {
        try (Backend backend = Containers.open()) {
            backend.expectKills();
            List<String> containers;
            OptionalLong process;
            try (RealCluster first = open(backend, "three-az")) {
                assumeTrue(Containers.pods(first).processesSeen(),
                        "the supervisor needs an engine on this kernel");
                containers = containers(first);
                assertEquals(200, ask(first, "PUT"));
                // sooner than spare processes are made: each is taken the moment it is ready
                for (int round = 0; round < 4; round++) {
                    Effect killed = first.apply(new Fault.Kill(Target.node(0)));
                    assertTrue(first.heal(killed).healed() > 0);
                    assertEquals("", first.calibrate().silent(), "no node stands still as a spare one does");
                }
                assertEquals(200, ask(first, "GET"));
                process = process(first);
            }
            try (RealCluster second = open(backend, "single-zone")) {
                assertEquals(containers, containers(second));
                assertEquals(process, process(second), "one that began as a spare process goes on");
                assertEquals(404, ask(second, "GET"));
                assertTrue(second.heal(second.apply(new Fault.Kill(Target.node(0)))).healed() > 0);
                assertNotEquals(process, process(second), "a kill is one all the same");
            }
        }
    }

    private static RealCluster open(Backend backend, String world) {
        return (RealCluster) Cluster.open(backend, World.load(world),
                new NodeOptions(new Timeouts(800 * MILLI, 1200 * MILLI, 400 * MILLI), "all"), new Streams(1),
                line -> {});
    }

    private static List<String> containers(RealCluster cluster) {
        return IntStream.range(0, 3).mapToObj(node -> Containers.pods(cluster).pod(node).latest().orElseThrow().id())
                .toList();
    }

    private static OptionalLong process(RealCluster cluster) {
        return Containers.pods(cluster).pod(0).latest().orElseThrow().hostPid();
    }

    private static int ask(RealCluster cluster, String method) {
        assertTrue(cluster.await(cluster.now() + PATIENCE.toNanos(), Service.of(cluster)::isWhole));
        return cluster.backend().rest().ask(cluster.nodes().get(cluster.view().leader()).rest(), method, "/kv/left",
                method.equals("PUT") ? "behind" : "", PATIENCE).orElseThrow().statusCode();
    }
}
