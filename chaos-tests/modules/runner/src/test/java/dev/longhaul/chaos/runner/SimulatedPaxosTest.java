package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Longhaul's node on Paxos in virtual time, by the same trials as on real nodes. */
class SimulatedPaxosTest {
    @TempDir
    private Path runs;
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();

    private Finished run(Map<String, String> chosen) throws IOException {
        Map<String, String> all = new TreeMap<>(Map.of("cluster", "simulated", "systems", "longhaul-paxos", "regions",
                "us-eu-ap", "seed", "1"));
        all.putAll(chosen);
        return new Experiment(new RunProperties(all).run(1), new PrintStream(told, true, StandardCharsets.UTF_8))
                .run(runs);
    }

    private String told() {
        return told.toString(StandardCharsets.UTF_8);
    }

    @Tag("long")
    @Test
    void theTrialsOfTheMainJobRunAndAreRepeatedByTheirSeed() throws IOException {
        Finished finished = run(Map.of("trials", "3"));
        assertEquals(ExitCode.AS_WANTED, finished.exit(), this::told);
        Run run = RunReader.read(finished.directory());
        assertTrue(run.trials().stream().allMatch(trial -> trial.valid() && trial.outcome() == Outcome.OK),
                () -> run.trials() + told());
        assertTrue(Files.size(finished.report()) > 0);
        assertEquals(Files.readString(finished.directory().resolve("history.ndjson")),
                Files.readString(run(Map.of("trials", "3")).directory().resolve("history.ndjson")));
    }

    /** The bound is the way to the node beside the client, and from there to the nearest other one; links drift. */
    @Test
    void whoWritesKeysOfItsOwnNeedsOneRoundTripToTheNearestNode() throws IOException {
        Finished finished = run(Map.of("suites", "WriteLatency", "client.keys", "own"));
        List<WriteLatency> writes = finished.analysis().cells().get(0).writes();
        assertEquals(3, writes.size(), this::told);
        for (WriteLatency write : writes) {
            double bound = write.bound().orElseThrow();
            double median = write.latency().median().orElseThrow().value();
            assertTrue(median > 0.9 * bound && median < 1.1 * bound + 5e6, write::toString);
            assertEquals(0, write.unknown());
        }
    }
}
