package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.testdata.SyntheticRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What is measured trial by trial is what is measured of the whole run. */
class CellAnalysisTest {
    private static final Run RUN = SyntheticRun.of(3);
    private static final Analysis WHOLE = Analysis.of(RUN);
    private static final Map<Cell, CellAnalysis> PARTS = parts(RUN);

    private static Map<Cell, CellAnalysis> parts(Run run) {
        Map<Cell, CellAnalysis> cells = new LinkedHashMap<>();
        Map<String, Long> since = new LinkedHashMap<>();
        run.trials().stream().sorted(Comparator.comparingLong(TrialRecord::t)).forEach(trial -> {
            long from = since.getOrDefault(trial.cluster(), Long.MIN_VALUE);
            long to = trial.phases().end();
            since.put(trial.cluster(), to);
            cells.computeIfAbsent(trial.cell(), cell -> new CellAnalysis(run.header(), cell))
                    .accept(Run.of(run.directory(), run.header()).withTrials(List.of(trial))
                            .withEvents(within(run.events(), trial, from, to))
                            .withFaults(within(run.faults(), trial, from, to))
                            .withLinks(within(run.links(), trial, from, to))
                            .withOperations(
                                    run.operations().stream().filter(o -> o.trial().equals(trial.trial())).toList()));
        });
        return cells;
    }

    private static <T extends RunLine> List<T> within(List<T> lines, TrialRecord trial, long from, long to) {
        List<T> part = new ArrayList<>();
        for (T line : lines) {
            if (line.cluster().equals(trial.cluster()) && line.t() > from && line.t() <= to) {
                part.add(line);
            }
        }
        return part;
    }

    @Test
    void timesToLeaderAreTheSame() {
        assertEquals(WHOLE.cells().size(), PARTS.size());
        for (CellResult whole : WHOLE.cells()) {
            CellResult parts = PARTS.get(whole.cell()).result();
            assertEquals(whole.trials(), parts.trials(), whole.cell()::label);
            assertEquals(whole.recoveries().size(), parts.recoveries().size(), whole.cell()::label);
            for (Recovery recovery : whole.recoveries()) {
                Recovery other = parts.recovery(recovery.kind()).orElseThrow();
                String where = whole.cell().label() + " " + recovery.kind();
                assertEquals(recovery.timeToLeader(), other.timeToLeader(), where);
                assertEquals(recovery.detection(), other.detection(), where);
                assertEquals(recovery.election(), other.election(), where);
                assertEquals(recovery.failedRounds().n(), other.failedRounds().n(), where);
                long unknown = recovery.failedRounds().hits() - other.failedRounds().hits();
                assertTrue(unknown >= 0 && unknown <= recovery.timeToLeader().censoredCount(), where + ": " + unknown);
                assertEquals(recovery.firstWrite(), other.firstWrite(), where);
            }
        }
    }

    @Test
    void quietOperationAndWritesAreTheSame() {
        for (CellResult whole : WHOLE.cells()) {
            CellResult parts = PARTS.get(whole.cell()).result();
            assertEquals(whole.quiet().nanos(), parts.quiet().nanos(), whole.cell()::label);
            assertEquals(whole.quiet().elections(), parts.quiet().elections(), whole.cell()::label);
            assertEquals(whole.quiet().leaderless(), parts.quiet().leaderless(), whole.cell()::label);
            assertEquals(whole.writes().stream().map(w -> w.latency().n() + w.moved()).toList(),
                    parts.writes().stream().map(w -> w.latency().n() + w.moved()).toList(), whole.cell()::label);
        }
    }

    @Test
    void whatIsKeptOfACellGivesTheCellAgain() {
        for (CellAnalysis parts : PARTS.values()) {
            CellResult cell = parts.result();
            SimulatedCell kept = kept(cell);
            CellResult again = SimulatedCells.result(kept);
            assertEquals(cell.trials(), again.trials());
            assertEquals(cell.recoveries().stream().map(Recovery::timeToLeader).toList(),
                    again.recoveries().stream().map(Recovery::timeToLeader).toList());
            // A simulated cell keeps no clusters, so its interval is that of independent trials.
            assertEquals(cell.splitBrain().stream().map(split -> new SplitBrain(split.kind(), split.trials(),
                    Proportion.of(split.affected().hits(), split.affected().n()), split.windows(), split.sameTerm(),
                    split.seen(), 0, Sample.EMPTY)).toList(), again.splitBrain());
            assertEquals(cell.writes(), again.writes());
            assertEquals(cell.quiet().elections(), again.quiet().elections());
            TwinRecord twin = SimulatedCells.twin(kept, List.of(), 5, "twin1", 11);
            assertEquals(cell.recoveries().stream().map(r -> r.timeToLeader().n()).toList(),
                    twin.losses().stream().map(TwinRecord.Loss::n).toList());
            assertEquals(cell.quiet().leaderless(), twin.leaderless());
        }
    }

    private static SimulatedCell kept(CellResult cell) {
        CellResult nothing = new CellResult(cell.cell(), new TreeMap<>(), cell.quiet(), List.of(), List.of(), List.of(),
                List.of(), List.of(), List.of(), OptionalLong.empty(), Optional.empty(), cell.context(), false,
                cell.timer(), Targets.NONE);
        return SimulatedCells.record(cell, List.of(), nothing, Outages.NONE, kind -> 10_000_000_000L, 3, 7, 8,
                List.of());
    }

    private static List<Violation.Kind> violations(Function<TrialRecord, List<RunEvent>> events) {
        TrialRecord trial = RUN.trials().get(0);
        CellAnalysis cell = new CellAnalysis(RUN.header(), trial.cell());
        cell.accept(Run.ofTrial(RUN.header(), trial, events.apply(trial), List.of(), List.of(), List.of()));
        return cell.violations().stream().map(Violation::kind).toList();
    }

    private static RunEvent leads(TrialRecord trial, int node, long term) {
        return new RunEvent.RoleChanged(trial.t() + node, trial.cluster(), trial.trial(), node, Role.Leader, term);
    }

    @Test
    void whatEventsAloneViolateIsFoundAlsoOutOfOrder() {
        assertEquals(List.of(), violations(trial -> List.of(leads(trial, 0, 7), leads(trial, 1, 8))));
        assertEquals(List.of(Violation.Kind.SAME_TERM_LEADERS),
                violations(trial -> List.of(leads(trial, 1, 7), leads(trial, 0, 7))));
        assertEquals(List.of(Violation.Kind.BROKEN_INVARIANT), violations(trial -> List
                .of(new RunEvent.InvariantBroken(trial.t(), trial.cluster(), trial.trial(), 0, "one-vote", "twice"))));
    }

    @Test
    void aPartIsOneTrial() {
        CellAnalysis cell = new CellAnalysis(RUN.header(), RUN.trials().get(0).cell());
        assertThrows(IllegalArgumentException.class, () -> cell.accept(RUN));
        Cell unknown = new Cell("nowhere", RUN.trials().get(0).cell().timeouts(), "all");
        String message = assertThrows(IllegalArgumentException.class, () -> new CellAnalysis(RUN.header(), unknown))
                .getMessage();
        assertTrue(message.contains("nowhere"), message);
    }
}
