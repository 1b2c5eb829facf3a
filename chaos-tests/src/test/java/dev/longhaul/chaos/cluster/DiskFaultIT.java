package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Disk faults on etcd, a static binary in an image without a shell. */
@Tag("long")
@Timeout(240)
class DiskFaultIT {
    private static final long SECOND = 1_000_000_000;
    private static final Target.Node NODE = new Target.Node(1);

    private Cluster cluster;

    private void onEtcd(Runnable test) {
        DescribedSystem etcd = Containers.system("etcd");
        try (Backend backend = Containers.open();
                Cluster opened = backend.cluster(World.load("single-zone"), etcd,
                        new NodeOptions(etcd.usual().orElseThrow(), "all"), new Streams(1), line -> {})) {
            cluster = opened;
            test.run();
        }
    }

    @Test
    void aStallBlocksWritesAndAFullDiskStopsOnlyItsNode() {
        onEtcd(() -> {
            try (Load load = cluster.start(Workload.mixed(5, "k-"))) {
                awaitWrite(load);
                Effect stall = apply(new Fault.Disk(Target.ALL, new DiskTrouble.Stall()));
                cluster.advanceTo(cluster.now() + 3 * SECOND);
                assertThat(load.acknowledgedSince(stall.inEffect())).as("a write without a sync").isFalse();
                assertThat(heal(stall)).contains("held, first fdatasync on /data/member/");
                awaitWrite(load);

                Effect full = apply(new Fault.Disk(NODE, new DiskTrouble.Full()));
                await(view -> !view.node(1).up());
                awaitWrite(load);
                assertThat(heal(full)).contains("failed, first", "restarted");
                assertThat(cluster.view().allUp()).isTrue();
            }
        });
    }

    @Tag("acceptance")
    @Test
    void aFaultOutlastsAPauseAndARestart() {
        onEtcd(() -> {
            try (Load load = cluster.start(Workload.mixed(5, "k-"))) {
                awaitWrite(load);
                Effect slow = apply(new Fault.Disk(NODE, new DiskTrouble.Slow(SECOND / 100)));
                heal(apply(new Fault.Pause(NODE)));
                awaitWrite(load);
                awaitWrite(load);
                heal(apply(new Fault.Kill(NODE)));
                Effect error = apply(new Fault.Disk(NODE, new DiskTrouble.IoError()));
                await(view -> cluster.lastWords(1).text().contains("input/output error"));
                String first = cluster.lastWords(1).text();
                apply(new Fault.Restart(NODE));
                await(view -> !cluster.lastWords(1).text().equals(first));
                assertThat(cluster.lastWords(1).text()).contains("input/output error");
                heal(error);
                assertThat(heal(slow)).contains("held");
                awaitWrite(load);
            }
        });
    }

    private Effect apply(Fault fault) {
        Effect effect = cluster.apply(fault);
        assertThat(effect.tookEffect()).as(effect.proof()).isTrue();
        return effect;
    }

    private String heal(Effect effect) {
        Effect healed = cluster.heal(effect);
        assertThat(healed.tookEffect() && healed.healed() > 0).as(healed.proof()).isTrue();
        return healed.proof();
    }

    private void awaitWrite(Load load) {
        long since = cluster.now();
        await(view -> load.acknowledgedSince(since));
    }

    private void await(Predicate<ClusterView> condition) {
        assertThat(cluster.await(cluster.now() + 60 * SECOND, condition)).as(() -> cluster.lastWords(1).text())
                .isTrue();
    }
}
