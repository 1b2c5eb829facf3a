package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cli.Main;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunDirectories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole run under load, told to stop, or killed at moments of chance: nothing of it is left running, and what it wrote can be read and judged.
 * Where there is a directory of a run, there is a run in it.
 */
@Timeout(120)
@NeedsLinux
class KilledHarnessIT {
    /** Milliseconds after its directory was there: beyond the measurement of the links, the start of the nodes and the calibration. */
    private static final int LATEST = 8000;

    @TempDir
    private Path folder;

    /** Where the harness and its nodes have their files. */
    @TempDir
    private Path temporary;

    @Tag("long")
    @Test
    void aKilledRunLeavesADirectoryThatIsReadAndJudgedAndNothingElse() throws Exception {
        killRuns(0, 1);
    }

    @Tag("extended")
    @Test
    void aRunKilledAtARandomTimeLeavesOnlyItsDirectory() throws Exception {
        killRuns(1, 3);
    }

    private void killRuns(int from, int to) throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int kill = from; kill < to; kill++) {
            Path runs = folder.resolve("runs" + kill);
            // the first while clients are at work, whatever chance says
            int after = kill == 0 ? 0 : random.nextInt(LATEST);
            String which = "seed " + seed + ", kill " + kill;
            Process harness = begin(runs);
            Path directory = directory(runs);
            if (kill == 0) {
                await("clients are at work").atMost(Duration.ofSeconds(60))
                        .until(() -> directory.resolve("history.ndjson").toFile().length() > 0);
            } else {
                harness.waitFor(after, TimeUnit.MILLISECONDS);
            }
            assertTrue(harness.isAlive(), () -> which + ": it had ended by itself");
            if (kill == 0) {
                await("nodes, janitor and folder are seen, once no node is down").atMost(Duration.ofSeconds(20))
                        .until(() -> left().size() > 4);
            }
            harness.destroyForcibly().waitFor();
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals(List.of(), left(), which));
            judge(directory, which, kill == 0);
        }
    }

    @Tag("extended")
    @Test
    void aRunToldToStopSaysWhereItIsAndNothingElse() throws Exception {
        Path runs = folder.resolve("stopped");
        Process harness = begin(runs);
        Path directory = directory(runs);
        await().atMost(Duration.ofSeconds(60)).until(() -> told().stream().anyMatch(line -> line.contains("leader n")));
        harness.destroy();
        assertEquals(128 + 15, harness.waitFor());
        List<String> told = told();
        assertThat(told).containsOnlyOnce("stopped: the results so far are in " + directory + ". Writing the report.")
                .noneMatch(line -> line.contains("Exception")).last().asString().startsWith("report: ");
        assertEquals("interrupted", RunReader.read(directory).header().status());
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals(List.of(), left()));
    }

    private Process begin(Path runs) throws IOException {
        return longhaul("run", "--verbose", "-Dcluster=processes", "-Dregions=single-zone", "-Dtimeouts=150-300",
                "-Dsuites=TimeToLeader", "-Dtrials=20", "-Dworkload=register", "-Dsimulation=off", "--runs",
                runs.toString());
    }

    private static Path directory(Path runs) {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(2))
                .until(() -> new RunDirectories(runs).all(), all -> !all.isEmpty()).get(0);
    }

    private List<String> told() throws IOException {
        return Files.readAllLines(folder.resolve("told.txt"));
    }

    /** What names the temporary folder: processes by their command lines, and files. */
    private List<String> left() {
        List<String> left = new ArrayList<>(ProcessHandle.allProcesses()
                .map(process -> process.info().commandLine().orElse(""))
                .filter(line -> line.contains(temporary.toString()))
                .toList());
        left.addAll(List.of(temporary.toFile().list()));
        return left;
    }

    private void judge(Path directory, String which, boolean worked) throws IOException, InterruptedException {
        Run run = RunReader.read(directory);
        assertEquals("running", run.header().status(), which);
        assertTrue(!worked || !run.operations().isEmpty(), which);
        Process recheck = longhaul("recheck", directory.toString());
        int exit = recheck.waitFor();
        assertTrue(exit == 0 || exit == 2, which + ": recheck exited with " + exit);
    }

    private Process longhaul(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData", "-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(new File(folder.toFile(), "told.txt")).start();
    }
}
