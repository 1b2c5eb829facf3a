package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.TrialType;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.Trials;
import java.util.stream.IntStream;

/** The counters of one trial type in a {@link TrialQueue}, which guards them. */
final class Lane {
    final TrialType type;
    private final Trials trials;
    int planned;
    /** How many trials are likely to run. If no election can succeed, the first one shows it. */
    final int likely;
    int pending;
    int taken;
    int running;
    int valid;
    int precise;
    int repeats;
    /** Whether trials were skipped, so that no further ones can run either. */
    boolean abandoned;
    /** The expected nanoseconds of the next trial. */
    long duration;

    Lane(TrialType type, int planned, Trials trials) {
        this.type = type;
        this.planned = planned;
        this.pending = planned;
        // Endless schedules claim a large and equal amount of time in every configuration.
        this.likely = trials.likely(type.kind(), Short.MAX_VALUE);
        this.duration = is(Stage.STEADY_STATE) ? Trials.LEAST_QUIET : type.estimate(trials);
        this.trials = trials;
    }

    /** Returns the expected nanoseconds of the next {@code count} trials. */
    long next(int count) {
        return is(Stage.RECOVERY)
                ? IntStream.range(taken, taken + count).mapToLong(trials::estimateRecovery).sum()
                : count * duration;
    }

    boolean is(Stage stage) {
        return type.stage() == stage;
    }

    boolean isFault() {
        return is(Stage.FAILOVER) || is(Stage.ASYMMETRIC);
    }
}
