package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Rounds;
import dev.longhaul.chaos.scenario.TrialType;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.Trials;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The counters of one trial type in a {@link TrialQueue}, which guards them. */
final class Lane {
    final TrialType type;
    private final Trials trials;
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
    /** Whether trials were skipped, so that no further ones can run either. */
    boolean abandoned;
    /** The expected nanoseconds of the next trial. */
    long duration;

    Lane(TrialType type, CellPlan plan, Trials trials) {
        this.first = plan.share().first().getOrDefault(type.kind(), 0);
        this.elsewhere = plan.share().whole().get(type.kind()) - plan.count(type.kind());
        this.type = type;
        this.planned = is(Stage.SCHEDULE) && plan.rounds().endless() ? Rounds.ENDLESS : plan.count(type.kind());
        this.pending = planned;
        // Endless schedules claim a large and equal amount of time in every configuration.
        this.likely = trials.likely(type.kind(), Short.MAX_VALUE);
        this.duration = is(Stage.STEADY_STATE) ? Trials.LEAST_QUIET : type.estimate(trials);
        this.trials = trials;
    }

    /** Returns the expected nanoseconds of the next {@code count} trials. */
    long next(int count) {
        return is(Stage.RECOVERY)
                ? IntStream.range(first + taken, first + taken + count).mapToLong(trials::estimateRecovery).sum()
                : count * duration;
    }

    /** Returns the index of the next trial, unless it measures write latency. */
    int nextIndex() {
        if (isFault()) {
            return first + valid + running;
        }
        return requeued.isEmpty() ? first + taken : requeued.first();
    }

    boolean is(Stage stage) {
        return type.stage() == stage;
    }

    boolean isFault() {
        return is(Stage.FAILOVER) || is(Stage.ASYMMETRIC);
    }
}
