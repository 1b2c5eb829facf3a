package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two clusters of OpenBao on one host. */
@Tag("long")
@Timeout(480)
class SharedHostIT {
    private static final long SHORTEST_TURN = 1_000_000_000;

    private static Cluster open(Backend backend) {
        DescribedSystem openBao = Containers.system("openbao");
        return backend.cluster(World.load("single-zone"), openBao,
                new NodeOptions(openBao.usual().orElseThrow(), "all"), new Streams(1), line -> {});
    }

    private static Effect healInTurn(Cluster cluster, Effect kill) {
        cluster.awaitTurnToHeal(kill);
        return cluster.heal(kill);
    }

    @Test
    void clustersRestartInTurnAndEachHasItsOwnCost() throws InterruptedException, ExecutionException {
        try (Backend backend = Containers.open();
                ClusterCpu cpu = ClusterCpu.watch(backend);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Cluster> opening = threads.submit(() -> open(backend));
            Cluster first = open(backend);
            Cluster second = opening.get();
            long cpuBefore = cpu.used(first.id()).orElseThrow();
            Effect firstKill = first.apply(new Fault.Kill(Target.node(1)));
            Effect secondKill = second.apply(new Fault.Kill(Target.node(1)));

            long asked = backend.now();
            Future<Effect> healing = threads.submit(() -> healInTurn(second, secondKill));
            Effect firstHeal = healInTurn(first, firstKill);
            Effect secondHeal = healing.get();

            assertThat(Math.max(firstHeal.healBegun(), secondHeal.healBegun())).isGreaterThan(asked + SHORTEST_TURN);
            assertThat(Math.min(firstHeal.healed(), secondHeal.healed())).isPositive();
            assertThat(cpu.used(first.id()).orElseThrow()).isGreaterThan(cpuBefore);
            assertThat(cpu.memory(second.id()).orElseThrow()).isPositive();

            // The third cluster takes over the pods that carry the first one's name.
            first.close();
            long cpuAtClose = cpu.used(first.id()).orElseThrow();
            Cluster third = open(backend);
            assertThat(cpu.used(third.id()).orElseThrow()).isPositive();
            assertThat(cpu.used(first.id())).hasValue(cpuAtClose);
        }
    }
}
