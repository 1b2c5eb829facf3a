package dev.longhaul.chaos.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sysctls on the real runtimes. No product starts, because the pods alone hold the values. */
@Timeout(180)
@Tag("parallel")
class SysctlsIT {
    private static final int DATABASE = 2;

    private World world;
    private DescribedSystem tuned;

    @BeforeEach
    void describe(@TempDir Path folder) throws IOException {
        world = World.load(Files.writeString(folder.resolve("pair.yaml"), """
                title: Two regions
                nodes: [a, b]
                source: assumed
                roundTrips: {a: {b: 18}}
                local: {roundTrip: 0.2, source: assumed}
                """).toString());
        tuned = DescribedSystem.load(Files.writeString(folder.resolve("tuned.yaml"), """
                like: openbao-postgres
                title: Tuned
                processes:
                  openbao: {sysctls: {tcp_retries2: 5, tcp_rmem: 4096 8192 16384}}
                  postgres: {sysctls: {somaxconn: 99}}
                """).toString());
    }

    private ClusterSpec cluster(String name, DescribedSystem system) {
        return new ClusterSpec(name, new Layout(world, system), system, Settings.defaults(), false);
    }

    @Test
    @Tag("long")
    void eachPodHasItsOwnValuesAndTheNextClusterHasNone() {
        try (RealBackend backend = Containers.open(Containers.setup())) {
            try (NodeRuntime runtime = backend.provider().create(cluster("c1", tuned))) {
                runtime.prepare();
                assertThat(((ContainerRuntime) runtime).pods().pod(DATABASE).kernel()).containsEntry("somaxconn", "99")
                        .containsEntry("tcp_retries2", "15");
                assertThat(runtime.network().connect(LinkId.client(1, 1), "api"))
                        .as("the last client link of a system with a supporting process").isNotEmpty();
            }
            try (NodeRuntime next = backend.provider()
                    .create(cluster("c2", DescribedSystem.load("openbao-postgres")))) {
                next.prepare();
            }

            assertThat(backend.kernel("tuned")).containsEntry("tcp_retries2", "5")
                    .containsEntry("tcp_rmem", "4096 8192 16384").containsKeys("version", "congestion_control");
            assertThat(backend.kernel("openbao-postgres")).containsEntry("tcp_retries2", "15")
                    .containsEntry("tcp_keepalive_time", "7200");
        }
    }

    @Test
    void localProcessesRefuseSysctls() {
        Assumptions.assumeTrue(Host.isLinux(), "local processes need Linux");
        RuntimeProvider processes = new ProcessProvider(NodeClasses.ofHarness(), false);

        assertThatThrownBy(() -> processes.create(cluster("c1", tuned))).isInstanceOf(ClusterFailure.class)
                .hasMessageStartingWith("tuned sets sysctls, but local processes share");
    }
}
