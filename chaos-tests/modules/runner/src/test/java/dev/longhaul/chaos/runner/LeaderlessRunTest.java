package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run at nodes none of which ever leads: what is waited for is that the clients of each region are served. */
@Tag("extended")
class LeaderlessRunTest {
    private static final Path LIKE = Path.of("src", "test", "resources", "installations", "equal-nodes.yaml")
            .toAbsolutePath();
    @TempDir
    private Path folder;
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();
    private StandingNodes nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = StandingNodes.equal(folder);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Run run(String faults, String chosen, int trials) throws IOException {
        Path file = Files.writeString(folder.resolve("trial.yaml"), """
                like: %s
                title: A trial
                version: "1"
                nodes:
                  - {region: Frankfurt, address: "127.0.0.1:%d"}
                  - {region: Dublin, address: "127.0.0.1:%d"}
                  - {region: Paris, address: "127.0.0.1:%d"}
                faults: {%s}
                """.formatted(LIKE, nodes.port(0), nodes.port(1), nodes.port(2), faults));
        RunProperties properties = new RunProperties(
                new TreeMap<>(Map.of("watch", "1s", "installation", file.toString(), "faults", chosen,
                        "suites", "TimeToLeader,WriteLatency", "trials", "" + trials)));
        Finished finished = new Experiment(properties.run(1), new PrintStream(told, true, StandardCharsets.UTF_8))
                .showing(Display.VERBOSE)
                .run(folder.resolve("runs"));
        return RunReader.read(finished.directory());
    }

    private static List<TrialRecord> of(Run run, TrialKind kind) {
        return run.trials().stream().filter(trial -> trial.kind() == kind).toList();
    }

    @Test
    void eachNodeIsKilledAndCutOffInTurnAndTheOthersServeAllRegions() throws IOException {
        Run run = run("kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE},"
                + " cut-off: {begin: touch cut-$LONGHAUL_NODE, end: rm cut-$LONGHAUL_NODE}", "kill,cut-off", 3);

        assertTrue(run.header().systems().get(0).leaderless());
        assertTrue(run.trials().stream().allMatch(trial -> trial.valid() && trial.outcome() == Outcome.OK),
                run.trials()::toString);
        for (TrialKind kind : List.of(TrialKind.KILL, TrialKind.CUT_OFF)) {
            Set<String> trials = of(run, kind).stream().map(TrialRecord::trial).collect(Collectors.toSet());
            assertEquals(List.of(List.of(0), List.of(1), List.of(2)), run.faults().stream()
                    .filter(fault -> trials.contains(fault.trial())).map(FaultRecord::nodes).toList());
        }
        assertEquals(3, lines("writes resumed in all regions after "), this::told);
        assertEquals(3, lines("writes resumed in all other regions after "), this::told);
        assertTrue(told().lines().anyMatch(line -> line.matches(".* 800-1600/80( +[\\d.]+ m?s n=1){2}")), this::told);
        assertEquals(1, lines("only the trials of the worst node"), this::told);
        assertEquals(1, of(run, TrialKind.WRITES).size(), "one window: nobody else could lead in another");
        for (TrialRecord trial : run.trials()) {
            assertEquals(Set.of("Frankfurt", "Dublin", "Paris"), servedWithin(run, trial), trial::toString);
        }
    }

    private String told() {
        return told.toString(StandardCharsets.UTF_8);
    }

    private long lines(String part) {
        return told().lines().filter(line -> line.contains(part)).count();
    }

    /** Regions whose clients had a write acknowledged that began in the measured window. */
    private static Set<String> servedWithin(Run run, TrialRecord trial) {
        return run.operations().stream()
                .filter(op -> op.writes() && op.outcome() == Operation.Outcome.OK && op.t() >= trial.phases().from()
                        && op.t() <= trial.phases().to())
                .map(Operation::client).collect(Collectors.toSet());
    }

    @Test
    void aFaultThatLeavesNobodyServedIsToldAsSuch() throws IOException {
        Run run = run(
                "kill: {begin: touch $LONGHAUL_NODE cut-n0 cut-n1 cut-n2, end: rm $LONGHAUL_NODE cut-n0 cut-n1 cut-n2}",
                "kill", 1);

        TrialRecord killed = of(run, TrialKind.KILL).get(0);
        assertEquals(Outcome.CENSORED, killed.outcome());
        assertTrue(killed.reason().contains("no successful request in some region"), killed::reason);
        assertEquals(1, lines("no write from "), this::told);
        assertTrue(Stream.of("Time to", "Spurious", "Split-").noneMatch(told()::contains),
                () -> "no figure is about leaders: " + told());
    }
}
