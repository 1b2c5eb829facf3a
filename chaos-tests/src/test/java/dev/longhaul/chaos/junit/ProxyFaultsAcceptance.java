package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults that Toxiproxy lacks, in a user's test with containers. {@code .ci/full proxy} runs this class. */
class ProxyFaultsAcceptance {
    @LonghaulCluster(topology = "three-az", timeouts = "1000-2000/100", cluster = "containers")
    static class BuiltInNode {
        @Test
        void test(Faults faults, TestCluster cluster, @TempDir Path folder) throws IOException {
            inject(faults, cluster, folder);
        }
    }

    @LonghaulCluster(topology = "three-az", system = "etcd", cluster = "containers")
    static class Etcd {
        @Test
        void test(Faults faults, TestCluster cluster, @TempDir Path folder) throws IOException {
            inject(faults, cluster, folder);
        }
    }

    private static void inject(Faults faults, TestCluster cluster, Path folder) throws IOException {
        int leader = cluster.awaitLeader();
        faults.apply(new Fault.OnLinks(Which.AROUND, Target.LEADER, new Trouble.Refuse()));
        assertThat(cluster.await(Duration.ofSeconds(60), view -> view.recognisedLeader().orElse(leader) != leader))
                .isTrue();
        faults.heal();
        faults.execute(Files.writeString(folder.resolve("faults.yaml"), """
                schedule:
                  - {at: 1s, fault: bandwidth, target: follower, rate: 5, for: 2s}
                  - {at: 4s, fault: reset, target: leader, every: 500ms, for: 2s}
                """));
    }

    @ParameterizedTest
    @ValueSource(classes = {BuiltInNode.class, Etcd.class})
    void theyWorkBehindLonghaulsProxy(Class<?> test, @TempDir Path runs) {
        Containers.system("etcd");
        Kit kit = new Kit(test, runs);
        assertThat((test == Etcd.class ? kit : kit.with("longhaul.proxy", "longhaul")).failure()).isEmpty();
    }

    @Test
    void behindToxiproxyTheErrorNamesTheNetworkAndTheFix(@TempDir Path runs) {
        assertThat(new Kit(BuiltInNode.class, runs).failure().orElseThrow()).hasMessageContainingAll("toxiproxy",
                "does not support the fault 'refuse'", "-Dlonghaul.proxy=longhaul");
    }
}
