package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Retest;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The trials that one configuration still wants. It is a pure function of the plan and of the results so far:
 * {@link #of} lists the plan, and {@link #after} applies one result. A trial stays wanted until its result is in.
 */
public final class Agenda {
    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final List<Step> wanted;
    private final List<Result> results;
    private final List<GivenUp> givenUp;
    private boolean ruledOut;

    /** Steps that were given up for one reason. The rule also applies to steps that are added later. */
    record GivenUp(Skip why, Predicate<Step> rule, List<Step> steps) {}

    private Agenda(CellPlan plan, World topology, Trials trials, List<Step> wanted, List<Result> results,
            List<GivenUp> givenUp) {
        this.plan = plan;
        this.topology = topology;
        this.trials = trials;
        this.wanted = new ArrayList<>(wanted);
        this.results = new ArrayList<>(results);
        this.givenUp = new ArrayList<>(givenUp);
    }

    /** Returns the agenda before the first result. A shard's plan lists only its own trials. */
    public static Agenda of(CellPlan plan, World topology) {
        List<Step> steps = new ArrayList<>(new Retest(plan, topology).before(new Steps(plan, topology).all()));
        if (plan.rounds().endless()) {
            steps.addFirst(Step.of(TrialTypes.of(TrialKind.SCHEDULE), 0, 0, Rank.REQUIRED));
        }
        return new Agenda(plan, topology, plan.in(topology), steps, List.of(), List.of());
    }

    /** Returns the agenda after one more result. This one does not change. */
    public Agenda after(Result result) {
        Agenda next = new Agenda(plan, topology, trials, wanted, results, givenUp);
        next.ruledOut = ruledOut || result instanceof Result.RuledOut;
        next.results.add(result);
        switch (result) {
            case Result.Trial trial -> next.finish(trial);
            case Result.Done done -> next.remove(done.step());
            case Result.NotMoved failure -> next.postpone(failure.step());
            case Result.Exchanged exchange -> next.exchange(exchange.urgent(), exchange.taken());
            case Result.Ended end -> next.giveUp(end.why(), step -> true);
            case Result.Judged judged -> new FurtherTrials(this).steps(judged.confidence()).forEach(next::addLast);
            case Result.RuledOut _ -> {
                // Whether it stops depends on the other candidates. If it begins so, it is an earlier run's candidate
                // without a change, which no retest can fix.
                if (results.isEmpty() && isRetesting()) {
                    next.wanted.clear();
                    next.wanted.addAll(new Steps(plan, topology).all());
                }
            }
        }
        return next;
    }

    /** Returns the wanted steps, the most urgent first. */
    public List<Step> wanted() {
        return Collections.unmodifiableList(wanted);
    }

    /**
     * Returns what is wanted of a candidate that is ruled out while another can still win. It finishes its screening.
     * Its other required faults come {@link Rank#LAST}, and it gets no details or repeats.
     */
    List<Step> wantedOnceStopped() {
        return wanted.stream().takeWhile(step -> !step.rank().isAfter(Tier.REQUIRED)).toList();
    }

    /** Returns whether faults that the baseline missed are still wanted. Only the cold start can precede them. */
    boolean isRetesting() {
        return wanted.stream().limit(2).anyMatch(step -> step.rank().tier() == Tier.RETEST);
    }

    /** Returns the steps that may run in place of one, itself included, to save a move of the leader or a wait. */
    List<Step> alternatives(Step step) {
        boolean first = !step.rank().isAfter(Tier.SCREENING) && !step.is(Stage.ROLE_FAULT) && step.isCounted()
                && !step.isRetest();
        Predicate<Step> sameRank = other -> other.rank().equals(step.rank()) && other.alone() == step.alone()
                && other.isCounted();
        Predicate<Step> usable = first ? sameRank.or(givesSameResultAs(step)) : sameRank;
        return step.isCounted() ? wanted.stream().filter(usable).toList() : List.of(step);
    }

    /** Any leader can give the first write latency, kill or partition, and any of the worst sites the site loss. */
    private Predicate<Step> givesSameResultAs(Step urgent) {
        Steps planned = new Steps(plan, topology);
        // A repeat must not push a fault that the verdict needs behind the verdict.
        boolean needsSeveral = urgent.is(Stage.FAILOVER) && new FaultPlan(trials).requiredFailovers(urgent.kind()) > 1;
        return other -> other.stage() == urgent.stage() && other.kind() == urgent.kind() && other.attempt() == 0
                && urgent.attempt() == 0 && !(needsSeveral && other.rank().isAfter(Tier.REQUIRED))
                && (other.kind() != TrialKind.REGION_LOSS || planned.hitsWorstSite(other));
    }

    public boolean isRuledOut() {
        return ruledOut;
    }

    /** Returns whether it may still pass: it is not ruled out, and its cluster has not failed for good. */
    boolean canWin() {
        return !ruledOut && results.stream().noneMatch(Result.Ended.class::isInstance);
    }

    /** Returns whether another attempt replaces a step. */
    public boolean wantsRepeat(Step step) {
        return wanted.stream().anyMatch(other -> other.stage() == step.stage() && other.kind() == step.kind()
                && other.index() == step.index() && other.attempt() > step.attempt());
    }

    /** Returns whether a fault of these kinds has a usable timing. */
    public boolean hasTimed(Predicate<TrialKind> kinds) {
        return finished().anyMatch(trial -> trial.has(Fact.PRECISE) && trial.step().isFault()
                && kinds.test(trial.step().kind()));
    }

    /** Returns whether the plan has enough trials of a kind for a confidence interval. */
    public boolean isLargeSample(TrialKind kind) {
        return plan.share().whole().getOrDefault(kind, 0) >= Repeats.SAMPLES_FOR_INTERVAL;
    }

    CellPlan plan() {
        return plan;
    }

    World topology() {
        return topology;
    }

    Trials trials() {
        return trials;
    }

    List<Result> results() {
        return Collections.unmodifiableList(results);
    }

    Stream<Result.Trial> finished() {
        return results.stream().filter(Result.Trial.class::isInstance).map(Result.Trial.class::cast);
    }

    List<GivenUp> givenUp() {
        return Collections.unmodifiableList(givenUp);
    }

    private void finish(Result.Trial trial) {
        Step step = trial.step();
        remove(step);
        Repeats repeats = new Repeats(this, trial);
        // A fault waits for the others, so that a brief overload has passed.
        repeats.same().ifPresent(step.isFault() ? this::addAfterFaults : this::addFirst);
        repeats.onLeader().ifPresent(this::addFirst);
        if (plan.rounds().endless() && step.is(Stage.SCHEDULE) && step.attempt() == 0) {
            long length = trials.estimate(plan.rounds().schedule(step.index() + 1));
            addLast(Step.of(TrialTypes.of(step.kind()), step.index() + 1, length, step.rank()));
        }
        new Futility(this).after(trial).ifPresent(futile -> giveUp(Futility.NO_LEADER, futile));
    }

    private void postpone(Step step) {
        if (step.region().isEmpty()) {
            // A measurement does without a second move beforehand.
            wanted.replaceAll(other -> other.equals(step) ? step.withLeader("", 0) : other);
        } else if (wanted.remove(step)) {
            addAfterFaults(step);
        }
        Futility futility = new Futility(this);
        if (!step.region().isEmpty() && futility.cannotLead(step.region())) {
            giveUp(Skip.because("no node in " + step.region() + " could be made leader"),
                    other -> other.region().equals(step.region()));
            futility.faultsInPlaceOfFailovers(step.region()).forEach(this::addAfterFaults);
        }
    }

    private void exchange(Step urgent, Step taken) {
        Step promoted = taken.withRank(urgent.rank());
        Step demoted = urgent.withRank(taken.rank()).withLeader(urgent.region(), taken.move());
        wanted.replaceAll(step -> step.equals(urgent) ? promoted : step.equals(taken) ? demoted : step);
    }

    /** A step that was given up while it ran is not skipped. */
    private void remove(Step step) {
        wanted.remove(step);
        givenUp.replaceAll(old -> new GivenUp(old.why(), old.rule(),
                old.steps().stream().filter(other -> !other.equals(step)).toList()));
    }

    private void giveUp(Skip why, Predicate<Step> rule) {
        givenUp.add(new GivenUp(why, rule, wanted.stream().filter(rule).toList()));
        wanted.removeIf(rule);
    }

    private void addFirst(Step step) {
        addAfter(step, other -> false);
    }

    private void addAfterFaults(Step step) {
        addAfter(step, Step::isFault);
    }

    private void addLast(Step step) {
        addAfter(step, other -> true);
    }

    /** Adds a step to its rank: after the last of those that match, or else before all. */
    private void addAfter(Step step, Predicate<Step> earlier) {
        if (wanted.contains(step) || givenUp.stream().anyMatch(old -> old.rule().test(step))) {
            return;
        }
        int position = 0;
        for (int at = 0; at < wanted.size(); at++) {
            int order = wanted.get(at).rank().compareTo(step.rank());
            if (order < 0 || order == 0 && earlier.test(wanted.get(at))) {
                position = at + 1;
            }
        }
        wanted.add(position, step);
    }
}
