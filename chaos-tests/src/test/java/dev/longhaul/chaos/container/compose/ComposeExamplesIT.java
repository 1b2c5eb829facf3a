package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.measure.Analysis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the three examples, with one short kill each. CalibrationIT is the smoke test of a Compose run. */
@Tag("extended")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ComposeExamplesIT {
    @TempDir
    private Path folder;

    /** Copies an example, with another service as the first target and a shorter wait. */
    private String example(String name, String first, String failover, String variables) throws IOException {
        Path copy = Files.createDirectory(folder.resolve(name));
        try (Stream<Path> files = Files.list(Path.of("compose", name))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Path file = copy.resolve("longhaul.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("failover: .*", "failover: " + failover)
                .replaceFirst("(us-east-1: \\[)(\\w+), " + first, "$1" + first + ", $2")
                + variables);
        Containers.requireImages(SystemFiles.load(file.toString()).processes().stream()
                .filter(kind -> kind.images().size() > 1).toList());
        return file.toString();
    }

    private Analysis killOnce(String... systems) throws IOException {
        RunConfig run = new RunProperties(Map.of("systems", String.join(",", systems), "suites", "TimeToLeader",
                "faults", "kill", "trials", "1", "concurrency", "3", "client.rate", "2", "client.keys", "4",
                "client.timeout", "5s")).run(1);
        return new Experiment(run, System.out).run(folder.resolve("runs")).analysis();
    }

    /** A busy host may invalidate a trial's timing, but does not change whether the clients were served. */
    private static void assertOutcomes(Analysis analysis, String... outcomes) {
        assertThat(analysis.trials()).extracting(one -> one.trial().cell().system() + " " + one.trial().outcome())
                .containsOnly(outcomes);
    }

    @Test
    void valkeySurvivesAKill() throws IOException {
        Containers.requireCompose();

        assertOutcomes(killOnce(example("valkey", "valkey1", "8 s", "")), "valkey-sentinel OK");
    }

    @Test
    void clientsShowWhichKillsAClusterSurvives() throws IOException {
        Containers.requireCompose();
        String base = Containers.system("postgres-standby").images().get(0);

        Analysis analysis = killOnce(
                example("patroni", "etcd1", "4 s", "variables: {POSTGRES_IMAGE: '" + base + "'}\n"),
                example("openbao", "haproxy", "2 s", ""));

        assertOutcomes(analysis, "openbao-haproxy CENSORED", "patroni-haproxy OK");
        assertThat(analysis.run().header().systems().get(0).services()).contains("haproxy-3");
    }
}
