package dev.longhaul.results.record;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import dev.longhaul.results.record.RunFormat.Lines;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.function.Predicate;

/**
 * What a trial that went as planned must have left in the other files: it has its line only when all of that is written. Of a run whose lines
 * nobody counted, a file that lacks it ends too early.
 */
final class TrialTraces {
    private final Run run;
    /** By cluster, the latest moments at which a node knew a leader, a node came up and a client was answered. */
    private final Map<String, Long> led = new HashMap<>();
    private final Map<String, Long> up = new HashMap<>();
    private final Map<String, Long> answered = new HashMap<>();
    /** Trials that clients took part in. */
    private final Set<String> served = new HashSet<>();
    /** By trial, when its first fault began, and when the last one of them began that ended processes which were started again. */
    private final Map<String, Long> struck = new HashMap<>();
    private final Map<String, Long> killed = new HashMap<>();

    TrialTraces(Run run) {
        this.run = run;
        for (RunEvent event : run.events()) {
            if (tellsLeader(event)) {
                led.merge(event.cluster(), event.t(), Math::max);
            } else if (event instanceof RunEvent.Up) {
                up.merge(event.cluster(), event.t(), Math::max);
            }
        }
        for (Operation operation : run.operations()) {
            served.add(operation.trial());
            if (operation.outcome() == Operation.Outcome.OK) {
                answered.merge(operation.cluster(), operation.end(), Math::max);
            }
        }
        Predicate<String> existing = Origin.existingClusters(run);
        for (FaultRecord fault : run.faults()) {
            struck.merge(fault.trial(), fault.t(), Math::min);
            // an installation is asked now and then, and may be back before it is missed
            if (fault.nature().leader() == FaultNature.Leader.ENDS && fault.healed() > 0
                    && !existing.test(fault.cluster())) {
                killed.merge(fault.trial(), fault.t(), Math::max);
            }
        }
    }

    private static boolean tellsLeader(RunEvent event) {
        return event instanceof RunEvent.LeaderChanged changed && changed.leader() != RunEvent.NO_LEADER
                || event instanceof RunEvent.RoleChanged role && role.role() == Role.Leader;
    }

    /** The first file that ends before the trials do. */
    Optional<Lines> missing() {
        if ("complete".equals(run.header().status()) && trialsAreMissing()) {
            return Optional.of(Lines.TRIALS);
        }
        return run.trials().stream().filter(this::asPlanned).map(this::missing).filter(Objects::nonNull).findFirst();
    }

    /** Only of planned trials is it known what they wait for. */
    private boolean asPlanned(TrialRecord trial) {
        return trial.valid() && trial.outcome() == Outcome.OK
                && run.header().cells().stream().anyMatch(
                        planned -> planned.cell().equals(trial.cell()) && planned.trials().containsKey(trial.kind()));
    }

    private Lines missing(TrialRecord trial) {
        if (trial.kind() == TrialKind.WRITES) {
            return trial.phases().from() == 0 || served.contains(trial.trial()) ? null : Lines.HISTORY;
        }
        return trial.kind().takesTheLeader() || trial.kind() == TrialKind.SCHEDULE ? afterFaults(trial) : null;
    }

    private Lines afterFaults(TrialRecord trial) {
        Long fault = struck.get(trial.trial());
        if (fault == null) {
            return Lines.FAULTS;
        }
        boolean elects = trial.kind().takesTheLeader() && !run.header().leaderless(trial.cell());
        if (elects && isBefore(led, trial, fault)
                || isBefore(up, trial, killed.getOrDefault(trial.trial(), -1L))) {
            return Lines.EVENTS;
        }
        boolean clients = trial.kind().takesTheLeader() || !served.isEmpty();
        return clients && trial.phases().live() > 0 && isBefore(answered, trial, trial.phases().healed())
                ? Lines.HISTORY
                : null;
    }

    private static boolean isBefore(Map<String, Long> latest, TrialRecord trial, long moment) {
        return latest.getOrDefault(trial.cluster(), -1L) < moment;
    }

    /** A trial is written right after its faults; and those that were planned have run or are said to be left out. */
    private boolean trialsAreMissing() {
        Set<String> named = new HashSet<>();
        Map<List<Object>, Integer> ran = new HashMap<>();
        for (TrialRecord trial : run.trials()) {
            named.add(trial.trial());
            ran.merge(List.of(trial.cell(), trial.kind()), 1, Integer::sum);
        }
        return !named.containsAll(struck.keySet()) || run.header().cells().stream().anyMatch(cell -> lacks(cell, ran));
    }

    private static boolean lacks(PlannedCell cell, Map<List<Object>, Integer> ran) {
        return cell.trials().entrySet().stream().anyMatch(planned -> planned.getValue() > ran
                .getOrDefault(List.of(cell.cell(), planned.getKey()), 0)
                + cell.leftOut().stream().filter(left -> left.kind() == planned.getKey()).mapToInt(LeftOut::trials)
                        .sum());
    }
}
