package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.verdict.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run whose trials are over, and which nobody has judged when its process ends: its twin alone takes longer than this test. */
@Tag("long")
class StoppedRunTest {
    @TempDir
    private Path runs;
    private Process run;
    private BufferedReader out;

    @BeforeEach
    void afterTheLastTrial() throws IOException {
        run = new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"), "-cp",
                System.getProperty("java.class.path"), Main.class.getName(), "run", "--runs=" + runs,
                "-Dcluster=simulated", "-Dregions=us-eu-ap", "-Dtimeouts=800-1200", "-Dsuites=TimeToLeader",
                "-Dfaults=kill", "-Dtrials=1", "-Dsimulation=month", "-Dseed=1").redirectErrorStream(true).start();
        out = run.inputReader();
        for (String line = out.readLine(); !line.contains(": 1 trial run"); line = out.readLine()) {
            assertTrue(run.isAlive(), line);
        }
    }

    @AfterEach
    void end() throws InterruptedException {
        run.destroyForcibly().waitFor();
    }

    private RunHeader header() throws IOException {
        try (Stream<Path> all = Files.list(runs)) {
            Path directory = all.filter(path -> !path.getFileName().toString().startsWith(".")).findFirst()
                    .orElseThrow();
            assertEquals(1, RunReader.read(directory).trials().size());
            return RunReader.header(directory);
        }
    }

    @Test
    void toldToStopItIsInterruptedAndSaysWhereItsTrialsAre() throws IOException, InterruptedException {
        run.toHandle().destroy();
        List<String> lines = out.lines().toList();
        assertThat(lines).anyMatch(line -> line.startsWith("stopped: the results so far are in " + runs));
        assertThat(lines).last().asString().startsWith("report: ");
        assertThat(Path.of(lines.get(lines.size() - 1).substring("report: ".length()))).content()
                .contains("The run was interrupted.");
        run.waitFor();
        assertEquals("interrupted", header().status());
        assertEquals(ExitCode.UNKNOWN.code(), header().exitCode());
    }

    @Tag("extended")
    @Test
    void killedItHasNoEnd() throws IOException, InterruptedException {
        run.destroyForcibly().waitFor();
        assertEquals("running", header().status());
        assertEquals(-1, header().exitCode());
    }
}
