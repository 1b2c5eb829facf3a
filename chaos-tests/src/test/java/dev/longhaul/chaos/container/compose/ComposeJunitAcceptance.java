package dev.longhaul.chaos.container.compose;

import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.junit.Faults;
import dev.longhaul.chaos.junit.Loads;
import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.TestCluster;
import dev.longhaul.chaos.junit.TestRun;
import dev.longhaul.chaos.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A Compose project as the cluster of a JUnit test. {@code .ci/full compose} runs this class. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@LonghaulCluster(system = "compose/valkey/longhaul.yaml")
class ComposeJunitAcceptance {
    @Test
    void theLossOfOneSentinelLosesNoWrite(TestCluster cluster, Loads loads, Faults faults, TestRun run) {
        loads.start(Workload.mixed(2, "k-"));
        assertEquals(List.of(3), faults.kill(cluster.service("sentinel-2")).nodes());
        cluster.advance(Duration.ofSeconds(5));
        faults.heal();

        assertThat(run).isLinearizable().hasNoLostWrites();
    }
}
