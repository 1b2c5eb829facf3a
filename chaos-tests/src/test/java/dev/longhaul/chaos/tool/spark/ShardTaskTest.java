package dev.longhaul.chaos.tool.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a worker does, without Spark. */
class ShardTaskTest {
    @TempDir
    private Path folder;

    private static List<PackedFile> run(ShardTask task) throws Exception {
        return task.run(new Shard(2, 2), System.getProperty("java.class.path"));
    }

    private ShardTask task(String topology) throws IOException {
        Path file = Files.writeString(folder.resolve("own.yaml"), topology);
        ShardTask task = new ShardTask(List.of("dev.longhaul.chaos.cli.Main", "run", "-Dcluster=simulated",
                "-Dregions=" + Path.of("").toAbsolutePath().relativize(file), "-Dtimeouts=300-600", "-Dfaults=kill",
                "-Dsuites=TimeToLeader", "-Dtrials=4"), List.of(file), Map.of());
        Files.delete(file);
        return task;
    }

    @Tag("long")
    @Test
    void inputsAndResultsTravelWithTheTask() throws Exception {
        PackedFile.unpack(run(task("""
                title: Two cities
                nodes: [rome, oslo, oslo]
                source: assumed
                roundTrips: {rome: {oslo: 40}}
                local: {roundTrip: 0.5, source: assumed}
                """)), folder);
        assertThat(RunReader.read(folder).trials()).extracting(trial -> trial.cell().world())
                .containsExactly("own", "own");
        assertThat(Files.readString(folder.resolve(ShardTask.LOG))).contains("Shard: 2/2");
        assertThat(Files.getPosixFilePermissions(folder.resolve(ShardTask.LOG)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theOutputOfAFailedShardIsNotInTheMessageThatSparkLogs() {
        ShardTask.Failure failure = assertThrows(ShardTask.Failure.class, () -> run(task("hunter2: 1")));
        assertThat(failure.output).contains("hunter2");
        assertThat(failure.toString()).contains("exit code 2").doesNotContain("hunter2");
    }

    @Tag("extended")
    @Test
    void aStoppedShardLeavesItsRunButNotItsInputsOnTheWorker() throws Exception {
        Path input = Files.writeString(folder.resolve("input.txt"), "secret");
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        ShardTask endless = new ShardTask(List.of("dev.longhaul.chaos.cli.Main", "run", "-Dcluster=simulated",
                "-Dregions=us-eu-ap", "-Dtimeouts=800-1200", "-Dfaults=kill", "-Dsuites=TimeToLeader", "-Dtrials=2000"),
                List.of(input), Map.of());
        Thread worker = new Thread(new FutureTask<>(() -> run(endless)));
        worker.start();
        Path root;
        Path run;
        try {
            root = await().atMost(Duration.ofMinutes(1))
                    .until(() -> Stream.of(temporary.toFile().listFiles()).map(File::toPath)
                            .filter(one -> Files.exists(one.resolve("in" + input))).findAny(), Optional::isPresent)
                    .orElseThrow();
            run = await().atMost(Duration.ofMinutes(1)).until(() -> runWithTrial(root), Optional::isPresent)
                    .orElseThrow();
        } finally {
            worker.interrupt();
            worker.join();
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(run.resolve("run.lock")));
        assertThat(RunReader.read(run).trials()).isNotEmpty();
        assertThat(root.resolve("in" + input)).doesNotExist();
        Files.move(root, folder.resolve("removed"));
    }

    /** Does not walk the tree, because a walk fails if the shard renames a file meanwhile. */
    private static Optional<Path> runWithTrial(Path root) {
        return Stream.ofNullable(root.resolve("out").toFile().listFiles()).flatMap(Stream::of)
                .filter(run -> new File(run, "trials.ndjson").length() > 0).map(File::toPath).findAny();
    }

    @Test
    void scriptsStayExecutableAndNoFileLeavesItsDirectory() throws IOException {
        Path script = Files.writeString(folder.resolve("client.sh"), "true");
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Path copy = folder.resolve("copy");
        PackedFile.unpack(PackedFile.pack(folder, List.of(script)), copy);
        assertThat(copy.resolve("client.sh")).isExecutable().hasContent("true");
        assertThatThrownBy(() -> PackedFile.unpack(PackedFile.pack(copy, List.of(script)), copy))
                .hasMessageContaining("outside");
    }
}
