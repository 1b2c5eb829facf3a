package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.trial.RoleFaults;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The {@link Agenda}'s rules for giving up trials that could not change the result. */
record Futility(Agenda agenda) {
    private static final int MAX_STREAK = 2;
    /** A region cannot lead if this many moves in a row fail. A move that is not cheap has several elections. */
    private static final int MAX_MOVES = 2;
    private static final int MAX_CHEAP_MOVES = 6;

    static final Skip NO_LEADER = Skip.because(MAX_STREAK + " consecutive trials ended without a leader");

    /** Returns the steps that the agenda's latest trial has made futile. */
    Optional<Predicate<Step>> after(Result.Trial latest) {
        if (!isLeaderless(latest)) {
            return Optional.empty();
        }
        Step step = latest.step();
        List<Result.Trial> newestFirst = agenda.finished().filter(trial -> trial.step().isCounted()).toList()
                .reversed();
        // A failed failover in one region says nothing about the others.
        List<TrialKind> streak = newestFirst.stream().takeWhile(trial -> isLeaderless(trial)
                && (trial.step().region().isEmpty() || trial.outcome() == Outcome.FAILED_TO_START))
                .map(trial -> trial.step().kind()).toList();
        boolean ofEveryKind = Set.copyOf(streak).size() >= agenda.plan().types(Stage.FAILOVER).size();
        if (streak.size() >= MAX_STREAK && (ofEveryKind || !agenda.hasTimed(_ -> true))) {
            // The steady-state trial still runs, because it measures how often such a cluster has no leader.
            return Optional.of(other -> !other.is(Stage.STEADY_STATE));
        }
        // Losing the region of the only database leaves no leader, but other failovers may still succeed.
        Predicate<Step> alike = other -> other.stage() == step.stage() && other.kind() == step.kind()
                && (step.region().isEmpty() || other.region().equals(step.region()));
        long alikeStreak = newestFirst.stream().filter(trial -> alike.test(trial.step()))
                .takeWhile(this::isLeaderless).count();
        return Optional.of(alike).filter(_ -> alikeStreak >= MAX_STREAK && !step.is(Stage.STEADY_STATE));
    }

    /** Role faults and the trials of a Compose project differ in their targets, so one says nothing about the next. */
    private boolean isLeaderless(Result.Trial trial) {
        boolean telling = !trial.cause().starved() && !agenda.trials().traits().faultsServices()
                && !trial.step().is(Stage.ROLE_FAULT) && trial.step().isCounted();
        return telling && (trial.outcome() == Outcome.CENSORED || trial.outcome() == Outcome.FAILED_TO_START);
    }

    /** Returns whether too many moves to a region have failed since its latest trial. */
    boolean cannotLead(String region) {
        long failures = agenda.results().reversed().stream()
                .takeWhile(result -> !(result instanceof Result.Trial trial && trial.step().region().equals(region)))
                .filter(result -> result instanceof Result.NotMoved(Step step) && step.region().equals(region))
                .count();
        return failures >= (agenda.trials().traits().movesLeaderCheaply() ? MAX_CHEAP_MOVES : MAX_MOVES);
    }

    /** A provisional pass needs the faults of each region, even if no failover can take place there. */
    List<Step> faultsInPlaceOfFailovers(String region) {
        int planned = agenda.plan().share().whole().getOrDefault(TrialKind.ROLE_FAULT, 0);
        TrialType type = TrialTypes.of(TrialKind.ROLE_FAULT);
        return new RoleFaults(agenda.trials()).ordinalsIn(region).stream()
                .filter(ordinal -> planned > 0 && ordinal >= planned)
                .map(ordinal -> Step.of(type, ordinal, type.estimate(agenda.trials()), Rank.REQUIRED)).toList();
    }
}
