package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.BrokenProcesses;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.mutants.BrokenNode;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Linearizability;
import dev.longhaul.results.safety.linearizability.Model;
import dev.longhaul.results.verdict.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real processes with a planted bug, each under the trial that is to find it: the run's own verdict names the bug. What chance decides is tried
 * several times; the first find ends it.
 */
@Timeout(300)
@NeedsLinux
class BrokenNodesIT {
    private static final int ATTEMPTS = 4;
    /** One trial without a leader may be an accident. */
    private static final String ENOUGH_TO_BE_UNFIT = "2";
    /** The quickest to be found, at the first attempt. */
    private static final String FORGETFUL = "log-in-memory-only";
    private static final Set<Violation.Kind> OF_HISTORIES = EnumSet.of(Violation.Kind.LOST_WRITE,
            Violation.Kind.STALE_READ);

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();

    private static List<BrokenNode> nodes() throws IOException {
        return BrokenNode.all().stream().filter(node -> node.trial().isPresent()).toList();
    }

    static List<BrokenNode> others() throws IOException {
        return nodes().stream().filter(node -> !node.name().equals(FORGETFUL)).toList();
    }

    @Tag("long")
    @Test
    void theVerdictNamesLostWrites() throws IOException {
        theVerdictNamesWhatIsBroken(BrokenNode.named(FORGETFUL));
    }

    @Tag("long")
    @Tag("acceptance")
    @ParameterizedTest
    @MethodSource("others")
    void theVerdictNamesWhatIsBroken(BrokenNode node) throws IOException {
        Path classes = node.compiledInto(folder.resolve("classes"));
        List<Set<String>> verdicts = new ArrayList<>();
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            Finished finished = run(selection(node, attempt), () -> BrokenProcesses.open(classes));
            Set<String> verdict = verdict(finished);
            if (verdict.contains(node.verdict())) {
                boolean unsafe = finished.analysis().safety().answer() == Answer.ILLEGAL;
                assertEquals(unsafe, finished.exit() == ExitCode.UNSAFE, this::told);
                return;
            }
            verdicts.add(verdict);
        }
        fail("not found: " + verdicts + System.lineSeparator() + told());
    }

    /** The same trials, and nothing planted: all that the others find is the planted bug's. */
    @Tag("long")
    @Tag("acceptance")
    @Test
    void nodesThatAreNotBrokenPassTheSameTrials() throws IOException {
        String trials = nodes().stream().map(node -> node.scheduled() ? node.schedule().toString() : node.trial().get())
                .distinct().collect(Collectors.joining(","));
        RunConfig selection = properties("faults", trials, "protection", "none", "seed", "1").run(1);
        Finished finished = run(selection, () -> BackendFactory.open(selection.backend(), selection.images()));
        assertEquals(Answer.OK, finished.analysis().safety().answer(), this::told);
        assertTrue(isLinearizable(finished.directory()), this::told);
        List<TrialRecord> played = finished.analysis().trials().stream().map(TrialResult::trial).toList();
        assertEquals(List.of(), played.stream().filter(trial -> trial.outcome() != Outcome.OK).toList(), this::told);
        assertTrue(played.size() >= trials.split(",").length, this::told);
    }

    private static RunConfig selection(BrokenNode node, long seed) {
        return node.scheduled()
                ? new RunProperties(Map.of("cluster", "processes")).scenario(node.schedule(), seed)
                : properties("faults", node.trial().get(), "seed", Long.toString(seed), "trials",
                        node.verdict().equals(Status.FAIL.name()) ? ENOUGH_TO_BE_UNFIT : "1").run(seed);
    }

    private static RunProperties properties(String... more) {
        Map<String, String> given = new HashMap<>(Map.of("cluster", "processes", "regions", "three-az",
                "timeouts", "150-300", "suites", "TimeToLeader", "trials", "1", "twin", "off"));
        for (int i = 0; i < more.length; i += 2) {
            given.put(more[i], more[i + 1]);
        }
        return new RunProperties(given);
    }

    private Finished run(RunConfig selection, Supplier<Backend> backends) throws IOException {
        PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8);
        return new Experiment(selection, out, backends).run(folder.resolve("runs"));
    }

    /** Kinds of violations, those of histories if the history is not linearizable either; and the cells' verdicts. */
    private static Set<String> verdict(Finished finished) throws IOException {
        Set<Violation.Kind> violations = EnumSet.noneOf(Violation.Kind.class);
        finished.analysis().safety().violations().forEach(violation -> violations.add(violation.kind()));
        if (!Collections.disjoint(violations, OF_HISTORIES) && isLinearizable(finished.directory())) {
            // what clients saw has to show to a checker that knows nothing of versions, too
            violations.removeAll(OF_HISTORIES);
        }
        Set<String> verdict = violations.stream().map(Enum::name).collect(Collectors.toSet());
        finished.analysis().cells().forEach(cell -> verdict.add(finished.analysis().status(cell.cell()).name()));
        return verdict;
    }

    private static boolean isLinearizable(Path run) throws IOException {
        History history = HistoryFormat.guess(run).read(run);
        return Linearizability.check(history, Model.guess(history), Limits.USUAL).answer() == Answer.OK;
    }

    private String told() {
        return told.toString(StandardCharsets.UTF_8);
    }
}
