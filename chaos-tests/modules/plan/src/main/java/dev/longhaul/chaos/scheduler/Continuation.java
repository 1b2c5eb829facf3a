package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.RecoveryTrial;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.trial.WithdrawalTrial;
import dev.longhaul.results.figure.Withdrawn.Meanwhile;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DistanceRun;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * Removes the trials of an earlier run from an {@link Agenda}. Another seed gives the ordinals other regions, so a
 * trial is recognized by what it hit.
 */
public final class Continuation {
    private final Run earlier;
    private final Cell cell;
    private final List<Hit> hits;
    private Agenda agenda;

    private Continuation(Agenda agenda, Analysis earlier, Cell cell) {
        this.agenda = agenda;
        this.earlier = earlier.run();
        this.cell = cell;
        hits = earlier.cell(cell).map(result -> result.targets().covered().hits()).orElse(List.of());
    }

    /** @param cell the configuration's name in the earlier run */
    public static Agenda of(Agenda planned, Analysis earlier, Cell cell) {
        Continuation continuation = new Continuation(planned, earlier, cell);
        earlier.run().trials().stream().filter(trial -> trial.cell().equals(cell) && trial.valid())
                .forEach(continuation::remove);
        continuation.removeDistances();
        return continuation.agenda;
    }

    private void remove(TrialRecord trial) {
        List<Step> alike = agenda.wanted().stream().filter(step -> step.isCounted() && step.kind() == trial.kind())
                .toList();
        alike.stream().filter(step -> ran(step, trial)).findFirst().ifPresent(step -> {
            Step urgent = alike.getFirst();
            Step done = step;
            if (agenda.alternatives(urgent).contains(step) && !step.rank().equals(urgent.rank())) {
                agenda = agenda.after(new Result.Exchanged(urgent, step));
                done = step.withRank(urgent.rank());
            }
            agenda = agenda.after(new Result.Done(done));
        });
    }

    private boolean ran(Step step, TrialRecord trial) {
        Trials trials = agenda.trials();
        if (step.is(Stage.ROLE_FAULT) || step.is(Stage.FAILOVER) && trials.traits().faultsServices()) {
            return hitTarget(step, trial);
        }
        if (!step.region().isEmpty()) {
            return trial.leader() != RunEvent.NO_LEADER
                    && agenda.topology().nodes().get(trial.leader()).equals(step.region());
        }
        if (step.is(Stage.WRITE_LATENCY)) {
            return step.index() == TrialType.ON_LEADER || step.index() == trial.leader();
        }
        if (step.is(Stage.FAILOVER) && trials.traits().leaderless()) {
            int node = step.index() % agenda.topology().nodes().size();
            return faults(trial).anyMatch(fault -> fault.nodes().contains(node));
        }
        if (step.is(Stage.RECOVERY)) {
            long planned = RecoveryTrial.length(trials, step.index());
            long lasted = trial.phases().to() - trial.phases().from();
            return RecoveryTrial.lengths(trials.settings()).stream()
                    .noneMatch(other -> Math.abs(other - lasted) < Math.abs(planned - lasted));
        }
        return step.kind() != TrialKind.WITHDRAWAL || WithdrawalTrial.variant(trials, step.index()) == meanwhile(trial);
    }

    private Meanwhile meanwhile(TrialRecord revocation) {
        return faults(revocation).findFirst()
                .map(fault -> fault.kind().equals("region_loss") ? Meanwhile.REGION_LOST : Meanwhile.CUT_OFF)
                .orElse(Meanwhile.NOTHING);
    }

    /** The built-in node has no required faults, except the losses of sites for an enforced RTO. */
    private boolean hitTarget(Step step, TrialRecord trial) {
        RequiredFault target = new FaultPlan(agenda.trials()).target(step.kind(), step.index());
        return target.isCoveredBy(hits) || agenda.plan().hitsOnlyLeaders(agenda.topology())
                || target.scope() == RequiredFault.Scope.REGION && hits.isEmpty()
                        && faults(trial).anyMatch(target.members().getFirst()::isHitBy);
    }

    private Stream<FaultRecord> faults(TrialRecord trial) {
        return earlier.faults().stream().filter(fault -> fault.trial().equals(trial.trial()));
    }

    private void removeDistances() {
        List<DistanceTrials.Point> points = new DistanceTrials(agenda.trials()).points();
        for (DistanceRun far : earlier.distances().stream().filter(one -> one.cell().equals(cell)).toList()) {
            for (TrialRecord trial : far.lines().trials().stream().filter(TrialRecord::valid).toList()) {
                List<DistanceTrials.Point> same = Stream.of(trial.leader(), TrialType.ON_LEADER)
                        .map(leader -> new DistanceTrials.Point(far.rtt(), trial.kind(), leader)).toList();
                agenda.wanted().stream().filter(step -> step.is(Stage.DISTANCE))
                        .filter(step -> same.contains(points.get(step.index()))).findFirst()
                        .ifPresent(step -> agenda = agenda.after(new Result.Done(step)));
            }
        }
    }
}
