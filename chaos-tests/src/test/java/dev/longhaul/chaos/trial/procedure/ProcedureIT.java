package dev.longhaul.chaos.trial.procedure;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.junit.Faults;
import dev.longhaul.chaos.junit.Loads;
import dev.longhaul.chaos.junit.LonghaulAssertions;
import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.TestRun;
import dev.longhaul.chaos.workload.Workload;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Operator steps on a real etcd. */
@Tag("long")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
@LonghaulCluster(system = "etcd", topology = "three-az", links = "packets")
@Tag("parallel")
class ProcedureIT {

    @BeforeAll
    static void needsAnEngine() {
        Containers.setup();
    }

    @Test
    void aCleanStopHandsOverAndNewContainersKeepTheData(Faults faults, Loads loads, TestRun run) {
        loads.start(Workload.mixed(2, "k-"));
        faults.step("request", "leader", "ask=POST /v3/kv/put", "body={\"key\":\"YQ==\",\"value\":\"Yg==\"}");
        faults.step("step-down");
        // After a kill, no election would begin for 0.9 s.
        faults.step("stop", "leader");
        faults.step("wait", "until=leader", "within=1ms");

        // With all nodes down, only the copied directories have the key.
        faults.step("stop", "all");
        faults.step("start", "arguments=[--quota-backend-bytes=123456789]");
        faults.step("wait");
        faults.step("wait", "ask=POST /v3/kv/range", "body={\"key\":\"YQ==\"}", "where={/kvs/0/value: Yg==}",
                "within=20s");
        faults.step("request", "all", "ask=POST /v3/maintenance/status", "body={}", "text=123456789");
        faults.step("procedure", "node 1", "name=replace");
        faults.step("request", "leader", "ask=POST /v3/cluster/member/list", "body={}", "sizes={/members: 3}",
                "text=n1_2.{1,30}n1:7002");
        faults.heal();
        LonghaulAssertions.assertThat(run).hasNoLostWrites();

        assertThatIllegalStateException()
                .isThrownBy(() -> faults.step("clean-restart", "follower", "arguments=[--typo]"))
                .withMessageContaining("exited with status").withMessageContaining("Check the new configuration");
        faults.step("start", "arguments=[]");
        faults.step("wait");
        String read = "body={\"key\":\"Yw==\"}";
        faults.step("request", "leader", "ask=POST /v3/kv/put",
                "body={\"key\":\"Yw==\",\"value\":\"Qx9PlantedInAResponse000\"}");
        for (String[] failing : new String[][]{{"request", "leader", "ask=POST /v3/kv/range", read, "status=204"},
                {"wait", "leader", "ask=POST /v3/kv/range", read, "status=204", "within=1ms"},
                {"run", "leader", "run=[etcd, --password=Qx9PlantedInACommand]"}}) {
            assertThatIllegalStateException().isThrownBy(() -> faults.step(failing))
                    .withMessageContaining("failed after").withMessageNotContaining("Qx9Planted");
        }
        assertThatIllegalStateException().isThrownBy(() -> faults.step("request", "leader", "ask=GET /${typo}"))
                .withMessageContaining("unknown variable");
    }
}
