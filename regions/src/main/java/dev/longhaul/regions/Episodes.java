package dev.longhaul.regions;

import java.io.Serializable;

/**
 * Slow episodes of a directed link: a Poisson process in time, never one per message, so that the traffic of a system
 * does not change how often its links are slow. An episode multiplies the one-way delay by a factor drawn log-uniformly
 * and lasts an exponentially distributed time; of episodes that overlap the largest factor holds.
 * Alternatively, an episode adds a delay that does not depend on the link's, drawn from a bounded Pareto distribution.
 *
 * @param perHour mean number of beginnings per hour and directed link, 0 to 3600
 * @param meanNanos mean duration
 * @param leastFactor smallest factor, at least 1
 * @param mostFactor largest factor, at most 100
 * @param leastAdded smallest added delay in nanoseconds; 0 if episodes multiply the delay
 * @param mostAdded largest added delay in nanoseconds; 0 if episodes multiply the delay
 */
public record Episodes(double perHour, long meanNanos, double leastFactor, double mostFactor, long leastAdded,
        long mostAdded) implements Serializable {

    /** The share of added delays above x falls as x to the power of minus this, as in docs/accuracy.md. */
    private static final double TAIL = 1.5;

    /** No episodes. */
    public static final Episodes NONE = new Episodes(0, 1, 1, 1);

    /** @throws IllegalArgumentException if a value is out of its range */
    public Episodes {
        if (!(perHour >= 0 && perHour <= 3600)) {
            throw new IllegalArgumentException("episodes per hour must be between 0 and 3600, but is " + perHour);
        }
        if (meanNanos <= 0) {
            throw new IllegalArgumentException("the mean duration of an episode must be greater than 0");
        }
        if (!(leastFactor >= 1 && leastFactor <= mostFactor && mostFactor <= 100)) {
            throw new IllegalArgumentException("episode factors must be between 1 and 100, with the smaller one first");
        }
        if (leastAdded < 0 || leastAdded > mostAdded || mostAdded > 0 && (leastAdded == 0 || mostFactor > 1)) {
            throw new IllegalArgumentException(
                    "added delays must be greater than 0, with the smaller one first, and cannot have a factor");
        }
    }

    /** Episodes that multiply the delay. */
    public Episodes(double perHour, long meanNanos, double leastFactor, double mostFactor) {
        this(perHour, meanNanos, leastFactor, mostFactor, 0, 0);
    }

    /** The factor at a quantile from 0 to 1. */
    double factor(double quantile) {
        return leastFactor * StrictMath.pow(mostFactor / leastFactor, quantile);
    }

    /** The added delay in nanoseconds at a quantile from 0 to 1. */
    double added(double quantile) {
        if (mostAdded == 0) {
            return 0;
        }
        double beyond = StrictMath.pow((double) leastAdded / mostAdded, TAIL);
        return leastAdded * StrictMath.pow(1 - quantile * (1 - beyond), -1 / TAIL);
    }

    /** Omits added delays if there are none, because a sweep's directory is named after this text. */
    @Override
    public String toString() {
        return "Episodes[perHour=" + perHour + ", meanNanos=" + meanNanos + ", leastFactor=" + leastFactor
                + ", mostFactor=" + mostFactor
                + (mostAdded == 0 ? "" : ", leastAdded=" + leastAdded + ", mostAdded=" + mostAdded) + "]";
    }
}
