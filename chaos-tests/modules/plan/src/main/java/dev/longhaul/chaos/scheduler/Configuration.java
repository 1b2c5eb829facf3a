package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Retest;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One configuration of a run: its agenda, and what its trials have cost so far. Times are nanoseconds. */
public final class Configuration {
    /** The guess of the CPU use counts as much as this time of measurements. */
    private static final long CPU_PRIOR = 10 * Trials.SECOND;
    /** The plan's durations count as much as this time of trials, so that one slow trial does not multiply the rest. */
    private static final long PACE_PRIOR = 180 * Trials.SECOND;

    final Footprint footprint;
    /** When its share of a chaos run ends. */
    long until = Long.MAX_VALUE;
    /** Whether its next trial did not fit before the deadline. */
    boolean outOfTime;
    /** How many clusters it has had. */
    int clusters;

    private final long opening;
    private final Set<Step> reported = new HashSet<>();
    private Agenda agenda;
    private Trials load;
    /** By how much the settled load prolongs each trial of a kind. */
    private Map<TrialKind, Long> slowdown = Map.of();
    /** The planned time of the wanted steps in each tier, and how many of them the plan counts. */
    private long[] work;
    private int[] trials;
    private long cpu;
    private long cpuPeriod;
    private long expected;
    private long spent;
    private int finished;

    Configuration(Agenda agenda, Footprint footprint) {
        this.footprint = footprint;
        load = agenda.trials();
        opening = load.opening();
        set(agenda);
        if (agenda.isRetesting()) {
            new Retest(plan(), topology()).load().ifPresent(level -> adopt(level.applyTo(load)));
        }
    }

    Configuration copy() {
        Configuration copy = new Configuration(agenda, footprint);
        copy.until = until;
        copy.outOfTime = outOfTime;
        copy.clusters = clusters;
        copy.load = load;
        copy.slowdown = slowdown;
        copy.work = work;
        copy.cpu = cpu;
        copy.cpuPeriod = cpuPeriod;
        copy.expected = expected;
        copy.spent = spent;
        return copy;
    }

    public CellPlan plan() {
        return agenda.plan();
    }

    public World topology() {
        return agenda.topology();
    }

    /** Returns whether only time ends its trials. */
    public boolean isEndless() {
        return plan().rounds().endless();
    }

    public boolean isOutOfTime() {
        return outOfTime;
    }

    public Agenda agenda() {
        return agenda;
    }

    public void accept(Result result) {
        set(agenda.after(result));
        finished += result instanceof Result.Trial trial && trial.step().isCounted() ? 1 : 0;
    }

    /** Removes the trials that an earlier run has finished. */
    public void continueAfter(Analysis earlier, Cell nameThere) {
        set(Continuation.of(agenda, earlier, nameThere));
    }

    private void set(Agenda next) {
        agenda = next;
        work = new long[Tier.values().length];
        trials = new int[work.length];
        for (Step step : agenda.wanted()) {
            work[step.rank().tier().ordinal()] += step.move() + planned(step);
            trials[step.rank().tier().ordinal()] += step.isCounted() ? 1 : 0;
        }
    }

    /** Returns what its trials share, with the load that the product sustains once that is known. */
    public Trials load() {
        return load;
    }

    /**
     * Sets the load of all further trials, which ends the wait for the load check.
     *
     * @param found empty for the default load
     */
    public void settleLoad(Optional<SustainedLoad> found) {
        Trials planned = agenda.trials();
        adopt(found.map(one -> LoadLevel.of(one).applyTo(planned)).orElse(planned));
        // A retest can lower its load before the check.
        if (found.stream().allMatch(SustainedLoad::isSearch) || loadCheck().isPresent()) {
            agenda.wanted().stream().filter(step -> step.is(Stage.LOAD_CHECK)).findFirst()
                    .ifPresent(check -> set(agenda.after(new Result.Done(check))));
        }
    }

    private void adopt(Trials settled) {
        load = settled;
        slowdown = plan().trials().keySet().stream().map(TrialTypes::of).collect(
                Collectors.toMap(TrialType::kind, type -> type.estimate(load) - type.estimate(agenda.trials())));
        set(agenda);
    }

    /** Returns the load check, if it is the next step after the cold start. */
    Optional<Step> loadCheck() {
        Optional<Step> next = agenda.wanted().stream().filter(step -> !step.is(Stage.START)).findFirst();
        return next.filter(step -> step.is(Stage.LOAD_CHECK));
    }

    /** Records how long a step took with the move of its leader, which corrects the durations of the others. */
    void took(Step step, long nanos) {
        expected += step.move() + planned(step);
        spent += nanos;
    }

    /** Records the CPU time that a step used. A load check is lighter than a fault, so it can only raise the cost. */
    public void used(Step step, long cpuNanos, long period) {
        if (!step.isFault() && !(step.is(Stage.LOAD_CHECK) && cpuNanos > cores() * period)) {
            return;
        }
        cpu += cpuNanos;
        cpuPeriod += period;
    }

    /** Returns how many cores one of its clusters needs during a trial. */
    double cores() {
        return footprint.reserved()
                ? footprint.cores()
                : (cpu + footprint.cores() * CPU_PRIOR) / (cpuPeriod + CPU_PRIOR);
    }

    /** Returns the time to open and close a cluster. */
    long opening() {
        return opening;
    }

    long move(Step step) {
        return paced(step.move());
    }

    long length(Step step) {
        return paced(planned(step));
    }

    long duration(Step step) {
        return move(step) + length(step);
    }

    /** Returns the time that one cluster would need for the wanted steps up to a tier. */
    long timeLeft(Tier last) {
        return paced(Arrays.stream(work, 0, last.ordinal() + 1).sum());
    }

    int trialsLeft(Tier last) {
        return Arrays.stream(trials, 0, last.ordinal() + 1).sum();
    }

    private long planned(Step step) {
        return step.length() + (step.isCounted() ? slowdown.getOrDefault(step.kind(), 0L) : 0);
    }

    private long paced(long planned) {
        return (long) (planned * ((double) (spent + PACE_PRIOR) / (expected + PACE_PRIOR)));
    }

    /** Returns the number of its trials that have ended in this run. */
    public int finished() {
        return finished;
    }

    /** Returns the planned trials that it has given up since the last call, except those that may still end. */
    Map<Skip, List<Step>> takeSkipped(Predicate<Step> inProgress) {
        Map<Skip, List<Step>> skipped = new LinkedHashMap<>();
        for (Agenda.GivenUp givenUp : agenda.givenUp()) {
            for (Step step : givenUp.steps()) {
                if (step.isCounted() && step.attempt() == 0 && !reported.contains(step) && !inProgress.test(step)) {
                    reported.add(step);
                    skipped.computeIfAbsent(givenUp.why(), _ -> new ArrayList<>()).add(step);
                }
            }
        }
        return skipped;
    }
}
