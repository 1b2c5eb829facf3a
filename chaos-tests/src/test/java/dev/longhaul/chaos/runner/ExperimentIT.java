package dev.longhaul.chaos.runner;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A whole run of real processes. */
@Tag("extended")
@Timeout(120)
@NeedsLinux
class ExperimentIT {
    private static final int NODES = 3;

    @TempDir
    private Path runs;

    @Test
    void aNodeThatSomebodyElseKillsAgainAfterTheRetryFailsTheRunAndThereIsStillAReport() throws Exception {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        Experiment experiment = new Experiment(
                new RunProperties(Map.of("regions", "single-zone", "timeouts", "150-300", "suites", "ElectionFrequency",
                        "cluster", "processes", "twin", "off")).run(1),
                new PrintStream(told, true, StandardCharsets.UTF_8));
        CompletableFuture<Finished> run = CompletableFuture.supplyAsync(() -> {
            try {
                return experiment.run(runs);
            } catch (java.io.IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }, work -> new Thread(work, "run").start());
        List<ProcessHandle> nodes = await().atMost(Duration.ofSeconds(60)).until(ExperimentIT::nodes,
                found -> found.size() == NODES);
        nodes.get(0).destroyForcibly();
        await().atMost(Duration.ofSeconds(60))
                .until(ExperimentIT::nodes, found -> found.size() == NODES && Collections.disjoint(found, nodes))
                .get(0).destroyForcibly();
        Finished finished = run.join();
        assertEquals(ExitCode.HARNESS_FAILED, finished.exit());
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("exited unexpectedly with status 137"),
                told::toString);
        assertTrue(Files.size(finished.report()) > 0);
    }

    /** Node processes that serve in a cluster, by where they print: others wait until they are needed. */
    private static List<ProcessHandle> nodes() {
        return ProcessHandle.current().descendants()
                .filter(process -> output(process).matches(".*/node-\\d\\.log")).toList();
    }

    private static String output(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/1")).toString();
        } catch (IOException gone) {
            return "";
        }
    }
}
