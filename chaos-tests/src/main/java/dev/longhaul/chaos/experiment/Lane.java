package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.results.record.FaultNature;
import java.util.Map;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Rounds;
import dev.longhaul.chaos.scenario.TrialType;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.Trials;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The counters of one trial type in a {@link TrialQueue}, which guards them. */
final class Lane {
    /** Only the first trial of each target has a watch. */
    private static final int MAX_WATCHED = 64;

    final TrialType type;
    private final Trials trials;
    private final Rounds rounds;
    /** The ordinal of the first trial in the whole plan, and the number of trials that other shards run. */
    final int first;
    final int elsewhere;
    int planned;
    /** How many trials are likely to run. If no election can succeed, the first one shows it. */
    final int likely;
    int pending;
    int taken;
    int running;
    int valid;
    int precise;
    int repeats;
    /** The indexes of trials to repeat. Other clusters may have taken later ones in the meantime. */
    final SortedSet<Integer> requeued = new TreeSet<>();
    /** The indexes of the valid and the running faults. */
    final Set<Integer> held = new HashSet<>();
    /** How many of the pending faults must hit the leader, and how many such repeats were queued in all. */
    int onLeader;
    int leaderRepeats;
    /** Whether trials were skipped, so that no further ones can run either. */
    boolean abandoned;
    /** The expected nanoseconds of the next trial. */
    long duration;
    /** What the plan expected of each trial. */
    final long estimate;
    private final Map<Integer, Long> firstRound = new HashMap<>();
    /** What the plan expected of the finished trials together. */
    long expected;
    /** The nanoseconds of the finished trials: in total, and each without its watch. */
    long spent;
    final LongSummaryStatistics durations = new LongSummaryStatistics();
    /** When each running trial began by its index, in {@link System#nanoTime()}. */
    final Map<Integer, Long> starts = new HashMap<>();

    Lane(TrialType type, CellPlan plan, Trials trials) {
        this.first = plan.share().first().getOrDefault(type.kind(), 0);
        this.elsewhere = plan.share().whole().get(type.kind()) - plan.count(type.kind());
        this.type = type;
        this.planned = is(Stage.SCHEDULE) && plan.rounds().endless() ? Rounds.ENDLESS : plan.count(type.kind());
        this.pending = planned;
        // Endless schedules claim a large and equal amount of time in every configuration.
        this.likely = trials.likely(type.kind(), Short.MAX_VALUE);
        this.duration = is(Stage.STEADY_STATE) ? Trials.LEAST_QUIET : type.estimate(trials);
        this.estimate = duration;
        this.trials = trials;
        this.rounds = plan.rounds();
    }

    /** Returns the expected nanoseconds of the next {@code count} trials. */
    long next(int count) {
        long watch = IntStream.range(first + taken, first + taken + Math.min(count, MAX_WATCHED))
                .mapToLong(this::watch).sum();
        return watch + (is(Stage.RECOVERY)
                ? IntStream.range(first + taken, first + taken + count).mapToLong(trials::estimateRecovery).sum()
                : count * duration);
    }

    /** Returns the expected nanoseconds of the next trial. */
    long nextDuration() {
        return nextSchedule().map(trials::estimate).orElse(next(1));
    }

    Optional<Schedule> nextSchedule() {
        return is(Stage.SCHEDULE) ? Optional.of(schedule(nextIndex())) : Optional.empty();
    }

    private Schedule schedule(int index) {
        int perRound = rounds.choices().size();
        return rounds.round(index / perRound).get(index % perRound);
    }

    /** Returns what the plan expects of a trial, without its watch. Later rounds are like the first. */
    long estimate(int index) {
        if (is(Stage.SCHEDULE)) {
            return firstRound.computeIfAbsent(index % rounds.choices().size(), one -> trials.estimate(schedule(one)));
        }
        return is(Stage.RECOVERY) ? trials.estimateRecovery(index) : estimate;
    }

    long watch(int index) {
        return trials.watch(type.kind(), index);
    }

    /** Returns the index of the next trial, unless it measures write latency. */
    int nextIndex() {
        if (isFault()) {
            return onLeader > 0
                    ? TrialType.ON_LEADER
                    : IntStream.iterate(first, index -> index + 1).filter(index -> !held.contains(index)).findFirst()
                            .orElseThrow();
        }
        return requeued.isEmpty() ? first + taken : requeued.first();
    }

    void take(int index) {
        pending--;
        taken++;
        running++;
        requeued.remove(index);
        held.add(index);
        onLeader -= index == TrialType.ON_LEADER ? 1 : 0;
    }

    void finish(int index, long nanos, boolean isValid, boolean isPrecise) {
        running--;
        starts.remove(index);
        valid += isValid ? 1 : 0;
        held.removeIf(other -> !isValid && other == index);
        precise += isPrecise ? 1 : 0;
        long usual = Math.max(nanos / 4, nanos - watch(index));
        if (!is(Stage.STEADY_STATE)) {
            duration = taken == 1 ? usual : (duration + usual) / 2;
        }
        spent += nanos;
        expected += estimate(index);
        durations.accept(usual);
    }

    void requeue(int index, boolean atHead) {
        pending++;
        taken -= atHead && taken > 0 ? 1 : 0;
        requeued.add(index);
        onLeader += index == TrialType.ON_LEADER ? 1 : 0;
    }

    /** A sample that is too small for a confidence interval needs only one precise trial. */
    boolean lacksPreciseTrials() {
        return precise + running + pending < (planned + elsewhere >= TrialQueue.SAMPLES_FOR_INTERVAL ? planned : 1);
    }

    /** Ends a trial that produced no result. */
    void cancel(int index) {
        running--;
        starts.remove(index);
        held.remove(index);
    }

    /** Returns the nanoseconds of the pending trials that are likely to run, beyond the first {@code skipped}. */
    long beyond(int skipped) {
        return Math.max(0, next(Math.min(pending, likely)) - next(skipped));
    }

    boolean is(Stage stage) {
        return type.stage() == stage;
    }

    boolean isFault() {
        return is(Stage.FAILOVER) || is(Stage.ASYMMETRIC);
    }

    boolean restartsNode() {
        return type.kind().nature().leader() == FaultNature.Leader.ENDS;
    }

    /** Between nearby nodes, write latency hardly depends on the leader. */
    boolean isExtra() {
        return is(Stage.WRITE_LATENCY) && trials.nodesAreNear();
    }
}
