package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.results.record.FaultRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The standard terms in the JUnit API select the faults that stored runs know by older names. */
class AliasesTest {
    @TempDir
    private Path runs;

    @LonghaulCluster(topology = "three-az", timeouts = "150-300", cluster = "simulated")
    static class Aliased {
        @Test
        void test(TestCluster cluster, Faults faults, TestRun run, @TempDir Path folder) throws IOException {
            assertThat(cluster.topology().name()).isEqualTo("three-az");
            Target node = Target.node(0);
            assertThat(faults.partition(node).fault()).isEqualTo(new Fault.CutOff(node));
            faults.heal();
            assertThat(faults.inboundPartition(node).fault()).isEqualTo(new Fault.Deaf(node));
            faults.heal();
            assertThat(faults.outboundPartition(node).fault()).isEqualTo(new Fault.Mute(node));
            faults.heal();
            faults.execute(Files.writeString(folder.resolve("pause.yaml"), """
                    title: pause
                    length: 2s
                    schedule:
                      - {at: 100ms, fault: pause, target: leader, for: 1s}
                    """));
            assertThat(run.recorded().faults()).extracting(FaultRecord::kind)
                    .containsExactly("cut_off", "deaf", "mute", "pause");
        }
    }

    @Test
    void aliasesSelectTheSameTopologyAndFaults() {
        assertThat(new Kit(Aliased.class, runs).failure()).isEmpty();
    }

    @LonghaulCluster(topology = "aws:eu-west-1, gcp:europe-west4, ibm:eu-de", cluster = "simulated")
    static class Listed {
        @Test
        void test(TestCluster cluster) {
            assertThat(cluster.topology().nodes()).containsExactly("aws:eu-west-1", "gcp:europe-west4", "ibm:eu-de");
        }
    }

    @Test
    void aListOfSitesIsATopology() {
        assertThat(new Kit(Listed.class, runs).failure()).isEmpty();
    }

    @LonghaulCluster(topology = "us-eu-pa", cluster = "simulated")
    static class Misspelled extends Aliased {}

    @Test
    void anErrorQuotesTheAttributeThatTheTestUsed() {
        assertThat(new Kit(Misspelled.class, runs).failure().orElseThrow())
                .hasMessageContainingAll("@LonghaulCluster(topology = \"us-eu-pa\")", "'us-eu-ap'");
    }
}
