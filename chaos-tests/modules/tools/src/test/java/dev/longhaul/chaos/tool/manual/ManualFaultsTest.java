package dev.longhaul.chaos.tool.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManualFaultsTest {
    private static final long SECOND = 1_000_000_000;

    private final Backend backend = BackendFactory.simulated(nodes -> List.of());
    private final Cluster cluster = Cluster.open(backend, World.load("us-eu-ap"),
            new NodeOptions(SystemChoice.OWN_SHIPPED, "all"), new Streams(1), line -> {});
    private final List<String> log = new ArrayList<>();
    private final Map<Long, Runnable> timers = new HashMap<>();
    private final ManualFaults faults = new ManualFaults(cluster,
            new NodeTable(cluster.world(), List.of("a", "b", "c")), log::add, timers::put);

    @AfterEach
    void close() {
        backend.close();
    }

    private Reply fault(String line) {
        return faults.handle(List.of(line.split(" ")));
    }

    private boolean converges() {
        return cluster.await(cluster.now() + 30 * SECOND, ClusterView::allFollow);
    }

    @Test
    void listsAndHealsFaultsByNumber() {
        assertThat(converges()).isTrue();
        assertThat(fault("kill a")).hasToString("0: Fault 1 is active: kill a");
        assertThat(fault("pause eu-west-1")).hasToString("0: Fault 2 is active: pause eu-west-1 (b)");
        assertThat(fault("list").text()).containsPattern("a +us-east-1 +down").containsPattern("b +eu-west-1 +paused")
                .endsWith("1: kill a\n  2: pause eu-west-1 (b)");

        assertThat(fault("heal 1")).hasToString("0: Fault 1 is healed: kill a");
        assertThat(cluster.view().node(0).up()).isTrue();
        assertThat(cluster.view().node(1).paused()).isTrue();
        assertThatIllegalArgumentException().isThrownBy(() -> fault("heal 1")).withMessageContaining("2: pause");
        assertThat(log).hasSize(3);
    }

    @Test
    void healEndsOverlappingFaultsAndRestartsANodeThatExited() {
        assertThat(converges()).isTrue();
        cluster.apply(new Fault.Kill(Target.node(2)));
        List.of("kill a", "partition a", "region-loss b").forEach(line -> assertThat(fault(line).status()).isZero());

        assertThat(fault("heal")).hasToString("""
                0: Fault 2 is healed: partition a
                Fault 1 is healed: kill a
                Fault 3 is healed: region-loss b
                c had exited, and is running again""");
        assertThat(converges()).isTrue();
        assertThat(fault("heal")).hasToString("0: No fault is active.");
    }

    @Test
    void aRestartAndAFaultWithADurationHealThemselves() {
        assertThat(converges()).isTrue();
        assertThat(fault("restart a").text()).endsWith("Fault 1 is healed: restart a");
        fault("kill b for=7s");
        assertThat(cluster.view().allUp()).isFalse();

        timers.get(7 * SECOND).run();

        assertThat(cluster.view().allUp()).isTrue();
        assertThat(fault("list").text()).contains("No fault is active.");
    }

    @Test
    void aFaultWithoutEffectIsNotListed() {
        assertThat(converges()).isTrue();
        fault("kill a");

        assertThat(fault("kill a")).hasToString("3: 'kill a' had no effect: no target process was running");
        assertThat(fault("duplicate b rate=5%").status()).isEqualTo(Reply.INVALID);
        assertThat(fault("list").text()).endsWith("Active faults:\n  1: kill a");
    }
}
