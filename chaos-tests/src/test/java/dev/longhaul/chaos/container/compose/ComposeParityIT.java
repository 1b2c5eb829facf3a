package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Ulimit;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.real.RealCluster;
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
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** What runs under Compose runs under Longhaul, and leaves nothing behind. */
@Timeout(300)
class ComposeParityIT {
    @TempDir
    private Path folder;
    private String prefix;
    private long hardLimit;

    private Path write(String compose) throws IOException {
        Containers.requireCompose();
        String image = Containers.system("valkey").images().get(0);
        Files.writeString(folder.resolve("compose.yaml"), "name: test\n" + compose.replace("IMAGE", image));
        return Files.writeString(folder.resolve("longhaul.yaml"), """
                compose: compose.yaml
                topology: single-zone
                failover: 2 s
                regions: {1: [db]}
                clients: {connect: "db:6379", image: "IMAGE"}
                write: {ask: "RUN valkey-cli -e -h $HOST set ${key} ${value}"}
                read: {ask: "RUN valkey-cli -e -h $HOST get ${key}"}
                """.replace("IMAGE", image));
    }

    private void withCluster(String compose, Map<String, String> properties, Consumer<RealCluster> test)
            throws IOException {
        RunConfig run = new RunProperties(properties).scenario(write(compose), 1);
        Plan.WorldPlan plan = Plan.of(run).worlds().get(0);
        try (RealBackend backend = (RealBackend) BackendFactory.open(run.backend(), run.images())) {
            prefix = "longhaul-" + backend.label().substring(0, 8);
            backend.notes().keepIn(folder.resolve("run"));
            try (Cluster cluster = new RunSystems(run, backend).open(plan.cells().get(0).cell(), plan.world(),
                    new Streams(1), line -> {})) {
                test.accept((RealCluster) cluster);
            }
        }
    }

    private void requireHooks() {
        // Inside assertThatThrownBy, a missing engine or image would fail the test instead of skipping it.
        Containers.system("valkey");
        Containers.requireCompose();
        Assumptions.assumeTrue(ComposeCli.find().run(List.of("--project-name=a", "--file=-", "config"), Map.of(),
                "services: {a: {image: a, pre_start: [{command: a}]}}").status() == 0, "pre_start needs Compose 5.3");
    }

    @Tag("long")
    @Test
    void aFailedHookLeavesNothing() {
        requireHooks();
        assertThatThrownBy(() -> withCluster("""
                services:
                  db:
                    image: IMAGE
                    environment: {DB_PASSWORD: made-up}
                    volumes: ["data:/data"]
                    pre_start: [{command: [sh, -c, "echo $$DB_PASSWORD; false"]}]
                volumes: {data: {}}
                """, Map.of(), cluster -> {})).hasMessageContaining("pre_start").hasMessageNotContaining("made-up");

        DockerClient engine = DockerClientFactory.lazyClient();
        assertThat(engine.listContainersCmd().withShowAll(true).exec())
                .noneMatch(container -> container.getLabels().toString().contains(prefix));
        assertThat(engine.listVolumesCmd().exec().getVolumes()).noneMatch(one -> one.getName().startsWith(prefix));
    }

    @Test
    @Tag("acceptance")
    void aStaticSubnetGetsOneCluster() throws IOException, InterruptedException {
        Path file = write("""
                services: {db: {image: IMAGE, command: --protected-mode no --appendonly yes --appendfsync always}}
                networks: {default: {ipam: {config: [{subnet: 172.30.77.0/24}]}}}
                """);
        Process run = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), "dev.longhaul.chaos.cli.Main", "run", file.toString(),
                "-Dfaults=kill", "-Dtrials=4", "-Dconcurrency=3", "-Dobjective.rto=5s", "--runs",
                folder.resolve("runs").toString())
                .redirectErrorStream(true).redirectOutput(folder.resolve("console").toFile()).start();
        try {
            run.waitFor();
        } finally {
            run.destroy();
        }

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(log -> log.endsWith("n0-db.log"))).as(Files.readString(folder.resolve("console")))
                    .hasSize(1);
        }
    }

    @Test
    @Tag("acceptance")
    void aHookUsesTheBuiltImageAndTheNetworkOfItsService() throws IOException {
        requireHooks();
        Files.writeString(folder.resolve("Dockerfile"), "FROM " + Containers.system("valkey").images().get(0));
        withCluster("""
                services:
                  db:
                    image: longhaul/absent:1
                    build: .
                    command: --protected-mode no
                    pre_start: [{command: [getent, hosts, db]}]
                """, Map.of(), cluster -> assertThat(cluster.view().allUp()).isTrue());
    }

    @Test
    void aServiceHasProcess1ItsNamesAndItsResolverWithoutUnusedImages() throws IOException {
        withCluster("""
                services:
                  db:
                    image: IMAGE
                    dns: 127.0.0.2
                    dns_opt: ["attempts:1"]
                    entrypoint: [sh, -ec]
                    command:
                      - |
                        getent hosts db.test_default
                        cat /etc/resolv.conf
                        printf 'redis://me:%s%s db\\n' made-up @
                        printf '%020000d END\\n' 0 >/proc/1/fd/1
                        exec valkey-server --protected-mode no
                """, Map.of("image.toxiproxy", "longhaul/absent:1", "image.node", "longhaul/absent:1", "links",
                "packets"), cluster -> {
                    cluster.heal(cluster.apply(new Fault.Pause(Target.node(0))));
                    cluster.apply(new Fault.Kill(Target.node(0)));
                    assertThat(cluster.view().allUp()).isFalse();
                });

        assertThat(folder.resolve("run/logs/c1-test/n0-db.log")).content().contains("attempts:1", "me:(secret)@",
                "0".repeat(20_000) + " END\n");
    }

    @Tag("long")
    @Test
    void everyContainerHasALimitOnOpenFilesAndAServiceKeepsItsOwn() throws IOException {
        Assumptions.assumeTrue(Containers.setup().engine().name().startsWith("Docker"), "Podman keeps its default");
        withCluster(
                """
                        services:
                          db:
                            image: IMAGE
                            ulimits: {core: 0}
                            entrypoint: [sh, -c]
                            command: ["echo max $$(ulimit -Hc) $$(ulimit -Hn); exec valkey-server --protected-mode no"]
                          own:
                            image: IMAGE
                            network_mode: service:db
                            ulimits: {nofile: {soft: 300, hard: 700}}
                            command: sleep 300
                        """,
                Map.of(), cluster -> {
                    DockerClient engine = DockerClientFactory.lazyClient();
                    List<Long> limits = engine.listContainersCmd().exec().stream()
                            .filter(container -> container.getLabels().toString().contains(prefix))
                            .map(container -> engine.inspectContainerCmd(container.getId()).exec().getHostConfig())
                            .map(host -> Stream.ofNullable(host.getUlimits()).flatMap(Stream::of)
                                    .filter(limit -> limit.getName().equals("nofile")).map(Ulimit::getHardLong)
                                    .findFirst()
                                    .orElse(Long.MAX_VALUE))
                            .toList();
                    assertThat(limits).hasSizeGreaterThan(4).containsOnlyOnce(700L).allMatch(limit -> limit <= 1 << 20);
                    hardLimit = Collections.max(limits);
                });

        assertThat(folder.resolve("run/logs/c1-test/n0-db.log")).content().contains("max 0 " + hardLimit + "\n");
    }
}
