package dev.longhaul.results.record;

import dev.longhaul.results.record.Measurement.TrialStart;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes a run's trials from its other lines, so that everything observed is judged. A trial that never ended gets
 * a record as a discarded one, and a failover that began with a node down is discarded.
 */
public final class WholeRecord {
    private final Run run;

    private WholeRecord(Run run) {
        this.run = run;
    }

    /** Returns the run with these corrections. A simulation has no accidents, and no outage interrupts it. */
    public static Run of(Run run) {
        if (run.header().backendDescription().simulated()) {
            return run;
        }
        WholeRecord whole = new WholeRecord(run);
        List<TrialRecord> trials = Stream.concat(run.trials().stream().map(whole::checkStart), whole.unfinished())
                .toList();
        return trials.equals(run.trials()) ? run : run.withTrials(trials);
    }

    private TrialRecord checkStart(TrialRecord trial) {
        if (!trial.valid() || !trial.kind().takesTheLeader() || trial.cell().own()) {
            return trial;
        }
        return run.faults().stream().filter(fault -> fault.trial().equals(trial.trial())).findFirst()
                .flatMap(this::downBefore)
                .map(node -> trial.discarded(TrialCause.NODE_DOWN,
                        Reason.own("n" + node + " was down before the fault")))
                .orElse(trial);
    }

    private Optional<Integer> downBefore(FaultRecord fault) {
        Map<Integer, RunEvent> latest = new TreeMap<>();
        run.events().stream().filter(event -> event instanceof RunEvent.Down || event instanceof RunEvent.Up)
                .filter(event -> event.t() < fault.t() && event.cluster().equals(fault.cluster()))
                .forEach(event -> latest.merge(event.node(), event, (a, b) -> b.t() >= a.t() ? b : a));
        return latest.values().stream().filter(RunEvent.Down.class::isInstance).map(RunEvent::node)
                .filter(node -> !fault.nodes().contains(node)).findFirst();
    }

    private Stream<TrialRecord> unfinished() {
        Set<String> finished = run.trials().stream().map(TrialRecord::trial).collect(Collectors.toSet());
        return Stream
                .<List<? extends RunLine>>of(run.faults(), run.steps(), run.operations(), run.probes(), run.accesses(),
                        only(Measurement.Outage.class, run.measurements()).toList())
                .<RunLine>flatMap(List::stream)
                .filter(line -> !line.trial().isEmpty() && !finished.contains(line.trial()))
                .collect(Collectors.groupingBy(RunLine::trial, TreeMap::new, Collectors.toList())).values().stream()
                .flatMap(lines -> start(lines).map(start -> record(start, lines)).stream());
    }

    /** Older releases recorded no start. Their trial has the cluster's configuration, and its fault's kind. */
    private Optional<TrialStart> start(List<RunLine> lines) {
        RunLine first = Collections.min(lines, Comparator.comparingLong(RunLine::t));
        List<TrialRecord> others = run.trials().stream().filter(one -> one.cluster().equals(first.cluster())).toList();
        // Only a cluster's last trial can be unfinished. An excerpt of a run may have lines of earlier ones.
        if (others.stream().anyMatch(one -> one.t() > first.t())) {
            return Optional.empty();
        }
        List<Cell> planned = run.header().cells().stream().map(RunHeader.PlannedCell::cell).toList();
        Optional<Cell> cell = others.stream().map(TrialRecord::cell).findFirst()
                .or(() -> planned.stream().filter(any -> planned.size() == 1).findFirst());
        boolean procedure = only(ManualStep.class, lines).anyMatch(ManualStep::inProcedure);
        return only(TrialStart.class, run.measurements()).filter(one -> one.trial().equals(first.trial())).findFirst()
                .or(() -> cell.flatMap(known -> kind(known, only(FaultRecord.class, lines).toList())
                        .map(kind -> new TrialStart(first.t(), first.cluster(), first.trial(), known, kind,
                                procedure ? List.of("Maintenance") : List.of()))));
    }

    private Optional<TrialKind> kind(Cell cell, List<FaultRecord> faults) {
        List<TrialKind> planned = run.header().cells().stream().filter(one -> one.cell().equals(cell))
                .flatMap(one -> one.trials().keySet().stream()).sorted().toList();
        return Stream.<Predicate<TrialKind>>of(
                kind -> faults.size() < 2 && kind.takesTheLeader()
                        && faults.stream().allMatch(fault -> fault.nature() == kind.nature()),
                kind -> kind == TrialKind.SCHEDULE || kind == TrialKind.TOLERANCE || kind == TrialKind.RECOVERY)
                .flatMap(fits -> planned.stream().filter(fits)).findFirst();
    }

    private TrialRecord record(TrialStart start, List<RunLine> lines) {
        List<FaultRecord> faults = only(FaultRecord.class, lines).toList();
        long end = lines.stream().mapToLong(WholeRecord::end).max().orElseThrow();
        long warm = only(Probe.class, lines).filter(probe -> probe.result() == Probe.Result.OK).mapToLong(Probe::end)
                .min().orElse(0);
        long from = lines.stream().filter(line -> line instanceof FaultRecord || line instanceof ManualStep)
                .mapToLong(line -> line instanceof FaultRecord fault ? fault.inEffect() : line.t()).min().orElse(0);
        boolean healed = start.kind().takesTheLeader() && faults.stream().allMatch(fault -> fault.healBegun() > 0);
        long to = healed ? faults.stream().mapToLong(FaultRecord::healBegun).max().orElse(0) : end;
        Optional<Reason> failure = failure(start);
        Reason why = failure.orElse(Reason.own("the trial did not finish"));
        return new TrialRecord(start.t(), start.cluster(), start.trial(), start.cell(), run.header().backend(),
                start.kind(), start.suites(), 0, 0,
                new TrialRecord.Phases(start.t(), warm, from, from == 0 ? 0 : to, 0, 0, end), TrialRecord.Outcome.OK,
                false, why.text(), RunEvent.NO_LEADER, List.of(), List.of(), List.of(),
                Optional.empty(), Optional.empty(), failure.isPresent() ? TrialCause.ABORTED : TrialCause.UNFINISHED,
                why.ownWords());
    }

    private Optional<Reason> failure(TrialStart start) {
        return Stream.concat(
                only(RunEvent.Note.class, run.events()).filter(note -> note.kind() == RunEvent.Note.Kind.UNCONFIRMED
                        && note.cluster().equals(start.cluster())).map(RunEvent.Note::reason),
                run.header().harnessFailures().stream()
                        .filter(failure -> failure.where().equals(run.header().label(start.cell())))
                        .map(HarnessFailure::reason))
                .findFirst();
    }

    /** An open request of the workload is given an end when it is read, so only its start is an observation. */
    private static long end(RunLine line) {
        if (line instanceof Probe probe) {
            return probe.end();
        }
        if (line instanceof Measurement.Outage outage) {
            return outage.end();
        }
        if (line instanceof FaultRecord fault) {
            return Math.max(fault.inEffect(), Math.max(fault.healBegun(), fault.healed()));
        }
        return line instanceof ManualStep step ? step.end() : line.t();
    }

    private static <T> Stream<T> only(Class<T> type, List<? extends RunLine> lines) {
        return lines.stream().filter(type::isInstance).map(type::cast);
    }
}
