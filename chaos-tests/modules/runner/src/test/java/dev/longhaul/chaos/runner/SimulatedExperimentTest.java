package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.record.TrialKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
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

/** A whole run in virtual time: every kind of trial, the run directory and the report. */
class SimulatedExperimentTest {
    private static final List<String> FILES = List.of("trials.ndjson", "events.ndjson", "faults.ndjson", "links.ndjson",
            "history.ndjson");

    @TempDir
    private Path runs;

    private Finished run(Map<String, String> chosen) throws IOException {
        Map<String, String> all = new TreeMap<>(chosen);
        all.put("cluster", "simulated");
        return new Experiment(new RunProperties(all).run(1),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8)).run(runs);
    }

    private static String lines(Finished finished) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String file : FILES) {
            all.append(Files.readString(finished.directory().resolve(file)));
        }
        return all.toString();
    }

    @Tag("extended")
    @Test
    void everyTrialOfTheDefaultMatrixRuns() throws IOException {
        Finished finished = run(Map.of("seed", "1"));
        assertEquals(ExitCode.AS_WANTED, finished.exit());
        // where no setting can hold a leader, none can be placed for writes
        assertTrue(finished.analysis().trials().stream()
                .allMatch(trial -> trial.trial().valid() || trial.trial().kind() == TrialKind.WRITES),
                "a trial is not valid");
        assertTrue(Files.size(finished.report()) > 0);
    }

    /** One of two is no majority: that is a result, and the estimate of what is left must not fail over it. */
    @Tag("long")
    @Test
    void twoNodesElectNobodyWhenOneIsLostAndTheReportSaysSo() throws IOException {
        Path world = Files.writeString(runs.resolve("pair.yaml"), """
                title: Two sites
                nodes: [a, b]
                source: assumed
                roundTrips: {a: {b: 20}}
                local: {roundTrip: 0.3, source: assumed}
                """);
        Finished finished = run(Map.of("regions", world.toString(), "timeouts", "150-300", "trials", "3"));
        assertEquals(ExitCode.AS_WANTED, finished.exit());
        String told = Files.readString(finished.directory().resolve("report.md"));
        assertTrue(told.contains("No quorum when one of two nodes fails"), told);
    }

    @Tag("extended")
    @Test
    void aSeedRepeatsEveryLineAndAnotherSeedDoesNot() throws IOException {
        Map<String, String> small = Map.of("regions", "single-zone,us-eu-ap", "timeouts", "150-300", "trials", "3");
        Map<String, String> other = new TreeMap<>(small);
        other.put("seed", "2");
        String first = lines(run(small));
        assertEquals(first, lines(run(small)));
        assertNotEquals(first, lines(run(other)));
    }

    @Test
    void timersThatLookAtTheLastContactAreHeldAgainstNoFormulaThatKnowsOthersOnly() throws IOException {
        Map<String, String> kills = Map.of("regions", "single-zone", "timeouts", "150-300", "trials", "9", "suites",
                "TimeToLeader", "faults", "kill");
        Map<String, String> lastContact = new TreeMap<>(kills);
        lastContact.put("node.election-timer", "last-contact");
        Recovery usual = recovery(run(kills));
        Recovery slower = recovery(run(lastContact));
        assertTrue(usual.expectation().isPresent());
        assertTrue(slower.expectation().isEmpty());
        assertTrue(slower.timeToLeader().mean() > usual.timeToLeader().mean());
    }

    private static Recovery recovery(Finished finished) {
        return finished.analysis().cells().get(0).recovery(TrialKind.KILL).orElseThrow();
    }

    @Test
    void aBrokenInvariantEndsItsCellAndMakesTheRunUnsafe() throws IOException {
        Invariant never = new Invariant() {
            @Override
            public String name() {
                return "nobody leads";
            }

            @Override
            public void stepped(Node node, Input input, Output output) {
                hold(!node.leads(), node, () -> "it leads");
            }
        };
        Map<String, String> chosen = Map.of("cluster", "simulated", "regions", "single-zone,three-az", "timeouts",
                "150-300", "trials", "1", "seed", "1");
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        Finished finished = new Experiment(new RunProperties(chosen).run(1),
                new PrintStream(told, true, StandardCharsets.UTF_8),
                () -> BackendFactory.simulated(nodes -> List.of(never))).run(runs);
        assertEquals(ExitCode.UNSAFE, finished.exit());
        assertTrue(finished.analysis().safety().violations().stream()
                .anyMatch(found -> found.detail().contains("nobody leads")), told::toString);
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("three-az 150-300"), "the other world went on");
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("VIOLATED: nobody leads"), told::toString);
    }

    @Tag("long")
    @Test
    void inOneZoneTheMeanTimeToLeaderIsThatOfTheClosedFormula() throws IOException {
        Finished finished = run(Map.of("regions", "single-zone", "timeouts", "150-300", "protection", "none", "suites",
                "TimeToLeader", "faults", "kill", "load", "off", "trials", "400", "seed", "1"));
        CellResult cell = finished.analysis().cells().get(0);
        Recovery kills = cell.recovery(TrialKind.KILL).orElseThrow();
        double measured = kills.timeToLeader().mean();
        double expected = kills.expectation().orElseThrow().links().mean();
        assertEquals(1, measured / expected, 0.08, "measured " + measured + " ns, expected " + expected + " ns");
    }
}
