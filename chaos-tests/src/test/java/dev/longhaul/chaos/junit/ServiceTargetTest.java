package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceTargetTest {
    @Test
    void aTestTargetsAServiceByName() {
        try (Backend backend = BackendFactory.simulated(nodes -> List.of())) {
            Cluster nodes = Cluster.open(backend, World.load("three-az"),
                    new NodeOptions(SystemChoice.OWN_SHIPPED, "all"), new Streams(1), line -> {});
            TestCluster cluster = new TestCluster(nodes, 0, true, Path.of(""), List.of("db1", "db2", "lb"));

            assertThat(cluster.service("lb")).isEqualTo(Target.node(2));
            assertThatIllegalArgumentException().isThrownBy(() -> cluster.service("db3"))
                    .withMessageContaining("db1, db2, lb");
        }
    }
}
