package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.fault.Target;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BetweenSitesTest {
    @LonghaulCluster(topology = "us-eu-ap", timeouts = "900-1900", cluster = "simulated")
    static class Partitioned {
        @Test
        void test(Faults faults) {
            assertThat(faults.partition(Target.between("us-east-1", "eu-west-1")).proof())
                    .isEqualTo("cut [n0-n1, n1-n0, c0-n1, c1-n0]");
            faults.heal();
            assertThatThrownBy(() -> faults.kill(Target.between("us-east-1", "eu-west-1")))
                    .hasMessageContaining("acts on nodes, not on the links between two sites");
        }
    }

    @Test
    void aTestCanPartitionTwoSites(@TempDir Path runs) {
        assertThat(new Kit(Partitioned.class, runs).failure()).isEmpty();
    }
}
