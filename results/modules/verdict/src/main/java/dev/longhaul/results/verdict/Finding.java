package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Interval;

/**
 * A figure, compared with the limit of a {@link Criterion}.
 *
 * @param value in the metric's unit; NaN if it was not measured
 * @param beyond whether the value is only a lower bound
 * @param interval the 95% CI, if there is one
 * @param n the trials, operations or events behind the value
 * @param about what it covers, such as a client region; ends with {@link #SIMULATED} if the simulation found it
 */
public record Finding(Metric metric, Outcome status, double value, boolean beyond, Interval interval, double limit,
        long n, String about) {
    public static final String SIMULATED = "simulated";

    /** The result of the comparison. */
    public enum Outcome {
        MET,
        MISSED,
        NOT_MEASURED
    }

    public boolean met() {
        return status == Outcome.MET;
    }

    /** Returns whether the simulation found it, and not the real trials. */
    public boolean simulated() {
        return about.endsWith(SIMULATED);
    }
}
