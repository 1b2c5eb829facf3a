package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.BrokenProcesses;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.mutants.BrokenNode;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs with nodes that print without end, do not answer, or send garbage: each ends, and says why. */
@Tag("extended")
@Timeout(120)
@NeedsLinux
class HostileNodesIT {
    @TempDir
    private Path folder;
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();

    private Finished run(BrokenNode node) throws IOException {
        Path classes = node.compiledInto(folder.resolve("classes"));
        RunProperties properties = new RunProperties(
                Map.of("cluster", "processes", "regions", "single-zone", "timeouts",
                        "150-300", "suites", "TimeToLeader", "faults", "kill", "trials", "1", "twin", "off"));
        PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8);
        return new Experiment(properties.run(1), out, () -> BrokenProcesses.open(classes))
                .showing(Display.VERBOSE)
                .run(folder.resolve("runs"));
    }

    private void assertTold(String what) {
        String all = told.toString(StandardCharsets.UTF_8);
        assertTrue(all.contains(what), all);
    }

    @Test
    void aNodeThatPrintsWithoutEndIsMeasuredAllTheSame() throws IOException {
        Finished finished = run(BrokenNode.of("prints-without-end", "dev/longhaul/node/Main.java",
                "Map<Key, GivenValue> settings = Flags.read(args);",
                """
                        Map<Key, GivenValue> settings = Flags.read(args);
                        Thread flood = new Thread(() -> {
                            while (true) {
                                System.out.println("x".repeat(1 << 16));
                                java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                            }
                        });
                        flood.setDaemon(true);
                        flood.start();
                        """));
        assertNotEquals(ExitCode.HARNESS_FAILED, finished.exit(), () -> told.toString(StandardCharsets.UTF_8));
        assertEquals(1, finished.analysis().trials().size());
    }

    @Test
    void aNodeThatAnswersNoClientEndsTheTrialAndNotTheRun() throws IOException {
        Finished finished = run(BrokenNode.of("answers-no-client", "dev/longhaul/node/RestApi.java",
                "protocol.kv.handle(request, sink);", "path.size();"));
        assertNotEquals(ExitCode.HARNESS_FAILED, finished.exit(), () -> told.toString(StandardCharsets.UTF_8));
        // A stall of the host makes the first trial imprecise, and an imprecise trial is repeated once.
        boolean repeated = !finished.analysis().trials().get(0).exact();
        assertEquals(Collections.nCopies(repeated ? 2 : 1, Outcome.FAILED_TO_START),
                finished.analysis().trials().stream().map(trial -> trial.trial().outcome()).toList());
        assertTold("no leader or no acknowledged write within 10.0 s");
        assertTold(repeated ? "2/2 trials" : "Not enough data");
    }

    @Test
    void aNodeWhoseEventsAreGarbageFailsTheRunByName() throws IOException {
        Finished finished = run(BrokenNode.of("sends-garbage", "dev/longhaul/node/NodeFacts.java",
                "byte[] hello() {\n        return",
                "byte[] hello() {\n        if (startedAt > 0) { return new byte[]{'%', (byte) 0xff, 7, '%'}; }\n"
                        + "        return"));
        assertEquals(ExitCode.HARNESS_FAILED, finished.exit(), () -> told.toString(StandardCharsets.UTF_8));
        assertTold("a node's event feed has a line that is not JSON: %");
    }

    @Test
    void aNodeThatGreetsWithNothingFailsTheRunByName() throws IOException {
        Finished finished = run(BrokenNode.of("greets-with-nothing", "dev/longhaul/node/NodeFacts.java",
                "byte[] hello() {\n        return",
                "byte[] hello() {\n        if (startedAt > 0) { return new byte[0]; }\n        return"));
        assertEquals(ExitCode.HARNESS_FAILED, finished.exit(), () -> told.toString(StandardCharsets.UTF_8));
        assertTold("expected process");
    }
}
