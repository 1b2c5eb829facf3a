package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.RunSystems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** What a Compose project can and cannot do to its surroundings. {@code .ci/full compose} runs all cases. */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ComposeIsolationIT {
    private static final String SECRET = "s3cret-from-env-file";
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final String FILE = """
            compose: compose.yaml
            regions: {us-east-1: [db], eu-west-1: [peer]}
            images: {valkey: [valkey/valkey:9.1.0, longhaul/valkey:9.1.0]}
            clients: {connect: "db:6379", image: db}
            write: {ask: "RUN valkey-cli -e -h $HOST set ${key} ${value}"}
            read: {ask: "RUN valkey-cli -e -h $HOST get ${key}"}
            """;

    @TempDir
    private Path folder;
    private final String mine = "longhaul-test-" + UUID.randomUUID();

    private void withCluster(String compose, String file, Consumer<RealCluster> test) throws IOException {
        Containers.requireCompose();
        Containers.system("valkey");
        Files.writeString(folder.resolve("compose.yaml"), "name: test\n" + compose);
        Files.writeString(folder.resolve("db.env"), "WORD=" + SECRET + "\n");
        RunConfig run = new RunProperties(Map.of("privileged", "true"))
                .scenario(Files.writeString(folder.resolve("longhaul.yaml"), file), 1);
        Plan.WorldPlan plan = Plan.of(run).worlds().get(0);
        try (Backend backend = BackendFactory.open(run.backend(), run.images())) {
            ((RealBackend) backend).notes().keepIn(folder.resolve("run"));
            try (Cluster cluster = new RunSystems(run, backend).open(plan.cells().get(0).cell(), plan.world(),
                    new Streams(1), line -> {})) {
                test.accept((RealCluster) cluster);
            }
        }
    }

    private static Ran shell(RealCluster cluster, int node, String script) {
        return ClusterFailure.whileDoing("testing",
                () -> cluster.runtime().exec(node, List.of("bash", "-c", script), WAIT));
    }

    /** A service without a health check counts as started before it listens. */
    private static void awaitOutput(RealCluster cluster, String script, String expected) {
        Awaitility.await().atMost(WAIT)
                .untilAsserted(() -> assertThat(shell(cluster, 1, script).printed()).isEqualTo(expected));
    }

    private static void assertPartitionBlocks(RealCluster cluster, String host) {
        String ping = "timeout 2 valkey-cli -h " + host + " ping";
        awaitOutput(cluster, ping, "PONG\n");
        Effect partition = cluster.apply(new Fault.CutOff(Target.node(1)));
        assertThat(shell(cluster, 1, ping).printed()).isEmpty();
        cluster.heal(partition);
        awaitOutput(cluster, ping, "PONG\n");
    }

    @Test
    void theUsersDataStaysUntouchedSecretsStayHiddenAndPartitionsHold() throws IOException {
        Containers.setup();
        DockerClient engine = DockerClientFactory.lazyClient();
        Files.writeString(Files.createDirectory(folder.resolve("data")).resolve("note"), "original");
        Files.writeString(folder.resolve("single"), "original");
        int volumes = engine.listVolumesCmd().exec().getVolumes().size();
        withCluster("""
                services:
                  prepare: {image: valkey, volumes: [./data:/d], command: [sh, -c, "echo ' prepared' >>/d/note"]}
                  db:
                    image: valkey
                    container_name: MINE
                    env_file: db.env
                    ports: ["6379"]
                    command: [sh, -c, "echo word $$WORD; echo changed >/single; exec valkey-server --protected-mode no"]
                    volumes: ["./data:/d:ro", ./single:/single, ./new:/new, "outside:/outside"]
                    depends_on: {prepare: {condition: service_completed_successfully}}
                  peer: {image: valkey}
                volumes: {outside: {external: true, name: MINE}}
                networks: {default: {external: true, name: MINE}}
                """.replace("MINE", mine), FILE, cluster -> {
            assertPartitionBlocks(cluster, mine);
            assertThat(shell(cluster, 0, "cat /d/note /single").printed()).isEqualTo("original prepared\nchanged\n");
            assertThat(engine.listVolumesCmd().exec().getVolumes()).noneMatch(one -> one.getName().equals(mine));
            assertThat(engine.listContainersCmd().withNameFilter(List.of(mine)).exec()).isEmpty();
            assertThat(engine.listContainersCmd().withLabelFilter(Map.of(Engine.LABEL, cluster.backend().label()))
                    .exec()).flatMap(container -> List.of(container.getPorts()))
                    .allMatch(port -> port.getPublicPort() == null || port.getIp().equals("127.0.0.1"));
        });

        assertThat(folder.resolve("data/note")).hasContent("original");
        assertThat(folder.resolve("single")).hasContent("original");
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(folder.resolve("run/logs/c1-test/n0-db.log")).content().contains("word (secret)")
                .doesNotContain(SECRET);
        assertThat(engine.listVolumesCmd().exec().getVolumes()).hasSizeLessThanOrEqualTo(volumes);
    }

    @Tag("acceptance")
    @Test
    void linksApplyInEveryNetworkAndOnlyCrashesRestart() throws IOException {
        withCluster("""
                services:
                  db:
                    image: valkey
                    command: --protected-mode no
                    restart: always
                    networks: {a: {aliases: [in-a]}, b: {aliases: [in-b]}}
                  peer: {image: valkey, networks: [a, b]}
                networks: {a: {}, b: {}}
                """, FILE, cluster -> {
            String ping = "timeout 2 valkey-cli -h in-a ping; timeout 2 valkey-cli -h in-b ping";
            awaitOutput(cluster, ping, "PONG\nPONG\n");
            Effect partition = cluster.apply(new Fault.CutOff(Target.node(1)));
            assertThat(shell(cluster, 1, ping).printed()).isEmpty();
            cluster.heal(partition);

            // The address is reserved for documentation, and the pod refuses the packet before it leaves.
            shell(cluster, 1, "echo >/dev/udp/239.1.2.3/4567; echo >/dev/tcp/192.0.2.1/80");
            assertThat(String.join("\n", cluster.runtime().project().orElseThrow().hints())).contains("peer tried",
                    "239.1.2.3:4567", "192.0.2.1:80", "Multicast");

            shell(cluster, 1, "valkey-cli -h db shutdown nosave");
            Awaitility.await().atMost(WAIT).until(() -> shell(cluster, 1, ping).printed().equals("PONG\nPONG\n"));
            assertThat(cluster.view().allUp()).isTrue();
            cluster.apply(new Fault.Kill(Target.node(0)));
            Awaitility.await().during(Duration.ofSeconds(3)).atMost(WAIT)
                    .until(() -> !shell(cluster, 1, ping).printed().contains("PONG"));
        });
    }

    private void refuses(String peer, String file, String... message) {
        assertThatThrownBy(() -> withCluster("""
                services:
                  db: {image: valkey, command: --protected-mode no --appendonly yes, volumes: ["data:/data"]}
                  peer: {image: valkey, %s}
                volumes: {data: {}}
                """.formatted(peer), file, cluster -> {})).hasMessageContainingAll(message);
    }

    @Tag("acceptance")
    @Test
    void storageThatCarriesDataBetweenRegionsYieldsNoFigures() {
        refuses("volumes: ['data:/seen:ro']", FILE, "share the file /data/appendonlydir", "shared: [/data]");
    }

    @Tag("acceptance")
    @Test
    void aServiceThatExitsIsNamed() {
        refuses("command: [echo, bye]", FILE, "the service peer exited before the first fault", "bye");
    }

    @Tag("acceptance")
    @Test
    void aWrongReadIsBlamedOnTheFile() {
        refuses("init: true", FILE.replace("get ${key}", "get other-${key}"), "longhaul.yaml:6:1: read:",
                "did not return the value");
    }
}
