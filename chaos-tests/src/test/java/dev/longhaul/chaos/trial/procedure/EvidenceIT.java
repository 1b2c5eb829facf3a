package dev.longhaul.chaos.trial.procedure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Container;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.DockerClientFactory;

/** Runs the command on real products, and then searches everything that it printed and wrote. */
@Tag("long")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class EvidenceIT {
    /** Every planted secret starts with this. */
    private static final String PLANTED = "Qx9Planted";
    private static final String DESCRIPTOR = """
            like: etcd
            title: etcd with secrets
            secrets: {fromHost: PLANTED_SECRET}
            processes:
              etcd:
                environment: {ETCD_A_PASSWORD: Qx9PlantedInTheDescriptor, ETCD_B: "${secret.fromHost}"}
            """;
    /** The key "a" gets a value that Longhaul has no reason to know as a secret, in base64. */
    private static final String STORE = "{do: request, target: leader, ask: POST /v3/kv/put,"
            + " body: '{\"key\":\"YQ==\",\"value\":\"Qx9PlantedInAResponse000\"}'}";
    private static final String READ = "ask: POST /v3/kv/range, body: '{\"key\":\"YQ==\"}', status: 204";

    @TempDir
    private Path folder;
    private Process longhaul;

    @AfterEach
    void stop() throws InterruptedException {
        if (longhaul != null) {
            longhaul.destroy();
            longhaul.waitFor();
        }
    }

    private void start(String... words) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1", "-jar", Path.of("target/longhaul.jar").toAbsolutePath().toString()));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("console.txt").toFile()));
        builder.environment().put("PLANTED_SECRET", PLANTED + "OnTheHost");
        longhaul = builder.start();
    }

    private void play(String system, String... steps) throws IOException {
        Containers.system(system.equals("mine.yaml") ? "etcd" : system);
        Files.writeString(folder.resolve("mine.yaml"), DESCRIPTOR);
        Files.writeString(folder.resolve("drill.yaml"),
                "system: " + system + "\ntopology: three-az\nschedule:\n  - " + String.join("\n  - ", steps));
        start("run", "drill.yaml", "--runs=runs", "-Dcluster=containers", "-Dtrials=1");
    }

    private Path directory() throws IOException {
        return new RunDirectories(folder.resolve("runs")).latest().orElseThrow();
    }

    private String allOutput() throws IOException {
        StringBuilder all = new StringBuilder(Files.readString(folder.resolve("console.txt")));
        try (Stream<Path> files = Files.walk(directory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private void stopDuringAnOutage(Consumer<Process> signal) throws IOException, InterruptedException {
        play("mine.yaml", STORE, "{fault: pause, target: all, for: end}", "{do: wait, for: 5m}");
        await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .failFast(() -> !longhaul.isAlive()).until(() -> RunReader.read(directory()).probes().stream()
                        .anyMatch(probe -> probe.result() == Probe.Result.FAILED));
        signal.accept(longhaul);
        longhaul.waitFor();

        Run run = RunReader.read(directory());
        assertThat(List.of(run.events(), run.operations(), run.probes())).noneMatch(List::isEmpty);
        assertThat(run.steps()).hasSize(2);
        assertThat(directory().resolve("faults.ndjson")).content().hasLineCount(1).contains("\"pause\"");
        assertThat(directory().resolve("logs/c1-mine/n0-etcd.log")).content().contains("ETCD_B=(secret)");
        start("report", directory().toString());
        assertThat(longhaul.waitFor()).isEqualTo(2);
        assertThat(Files.readString(folder.resolve("console.txt")).replaceAll("\\s+", " ")).contains(
                "The results are partial", "(not healed: pause)", "stopped before its first trial finished");
        assertThat(allOutput()).doesNotContain(PLANTED);
    }

    @Test
    void aKilledScenarioKeepsItsEvidenceWithoutSecrets() throws IOException, InterruptedException {
        List<String> before = containers();
        stopDuringAnOutage(Process::destroyForcibly);
        await().atMost(Duration.ofMinutes(1)).until(() -> before.containsAll(containers()));
    }

    private static List<String> containers() {
        return DockerClientFactory.instance().client().listContainersCmd().withShowAll(true)
                .withLabelFilter(List.of("dev.longhaul.run")).exec().stream().map(Container::getId).toList();
    }

    @Tag("extended")
    @Test
    void anInterruptedScenarioKeepsItsEvidenceWithoutSecrets() throws IOException, InterruptedException {
        stopDuringAnOutage(Process::destroy);
        assertThat(RunReader.header(directory()).status()).isEqualTo("interrupted");
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"{do: request, target: leader, " + READ + ", headers: {X-Token: Qx9PlantedInAHeader}}",
            "{do: wait, target: leader, " + READ + ", within: 1s}",
            "{do: run, target: leader, run: [etcd, --password=Qx9PlantedInACommand, 'Qx9${secret.fromHost|url}']}",
            "{do: run, target: leader, run: [etcd, Qx9Planted2]}",
            "{do: clean_restart, target: follower, arguments: [--log-level=Qx9PlantedInAVariable],"
                    + " environment: {MY_TOKEN: Qx9PlantedInAVariable}}"})
    void aFailedStepShowsNoSecret(String step) throws IOException, InterruptedException {
        play("mine.yaml", STORE, step);
        longhaul.waitFor();

        assertThat(RunReader.read(directory()).steps()).anyMatch(one -> !one.done());
        assertThat(allOutput()).doesNotContain(PLANTED);
    }

    @Tag("extended")
    @Test
    void aFailedStepShowsNoCredentialThatOpenBaoHasIssued() throws IOException, InterruptedException {
        String request = "{do: request, target: leader, headers: {X-Vault-Token: '${secret.token}'}, ask: POST /v1/%s}";
        play("openbao", request.formatted("sys/auth/approle, body: '{\"type\":\"approle\"}'"),
                request.formatted("auth/approle/role/app, body: '{\"role_id\":\"app\"}'"),
                request.formatted("auth/approle/role/app/secret-id, status: 204"));
        longhaul.waitFor();

        assertThat(RunReader.read(directory()).steps().get(2).result()).contains("\"secret_id\":\"(secret)\"");
        assertThat(allOutput()).doesNotContainPattern("secret_id\\W{1,20}(quot;\\W*)*\\p{XDigit}{8}-");
    }
}
