package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;

/**
 * The {@link Agenda}'s rules for repeating a trial.
 *
 * @param agenda without the trial's step
 */
record Repeats(Agenda agenda, Result.Trial trial) {
    /** A median needs this many samples for its confidence interval. */
    static final int SAMPLES_FOR_INTERVAL = 6;

    /** Returns the step that replaces the trial, if it needs one. */
    Optional<Step> same() {
        Step step = trial.step();
        boolean discarded = !trial.cause().valid();
        // Other clusters are the most likely cause of a second discard.
        boolean alone = discarded && step.attempt() > 0 && trial.has(Fact.SHARED_HOST) && !step.alone();
        boolean mayRepeat = step.attempt() == 0 || alone;
        boolean needed = discarded ? isWorthReplacing() : needsBetterSample();
        if (!trial.has(Fact.LOWERED_LOAD) && !(mayRepeat && needed)) {
            return Optional.empty();
        }
        // A verdict need not wait for the figures of a fault that is already covered.
        boolean mayWait = (trial.has(Fact.COVERS_FAULT) || isOnlyImprecise()) && !step.rank().isAfter(Tier.REQUIRED)
                && !step.is(Stage.DISTANCE);
        return Optional.of(step.repeated(alone).withRank(mayWait ? Rank.DETAIL : step.rank()));
    }

    /** A Compose project's service that led has lost that role, so its own repeat would not fail a leader. */
    Optional<Step> onLeader() {
        Step step = trial.step();
        boolean lostLeader = !trial.cause().valid() && trial.has(Fact.HIT_LEADER) && step.is(Stage.FAILOVER)
                && agenda.trials().traits().faultsServices()
                && !new FaultPlan(agenda.trials()).followsLeader(step.kind(), step.index());
        return same().filter(_ -> lostLeader).map(_ -> step.withIndex(TrialType.ON_LEADER).repeated(false));
    }

    private boolean isOnlyImprecise() {
        return trial.cause().valid() && !trial.has(Fact.MISSED_REGION) && agenda.plan().isCandidate()
                && !agenda.trials().settings().isIn(Mode.SIMULATED);
    }

    private boolean isWorthReplacing() {
        Step step = trial.step();
        if (step.isFault() || step.is(Stage.WRITE_LATENCY) || step.is(Stage.RECOVERY) || step.is(Stage.DISTANCE)) {
            return true;
        }
        return step.kind() == TrialKind.WITHDRAWAL && trial.has(Fact.INJECTED)
                || trial.cause().starved() && !step.is(Stage.START) || trial.cause() == TrialCause.NODE_DOWN;
    }

    /** An existing cluster gets no fault just for precision, and a small sample needs only one precise trial. */
    private boolean needsBetterSample() {
        Step step = trial.step();
        if (!step.isFault() || step.is(Stage.ROLE_FAULT) || !trial.has(Fact.INJECTED)
                || agenda.plan().settings().has(Settings.INSTALLATION)) {
            return false;
        }
        if (trial.has(Fact.MISSED_REGION)) {
            return true;
        }
        if (trial.has(Fact.PRECISE)) {
            return false;
        }
        boolean isLast = agenda.wanted().stream().noneMatch(other -> other.isCounted() && other.kind() == step.kind());
        return agenda.isLargeSample(step.kind()) || isLast && !agenda.hasTimed(step.kind()::equals);
    }
}
