package dev.longhaul.regions;

import java.io.Serializable;

/**
 * Slow episodes of a directed link: a Poisson process in time, never one per message, so that the traffic of a system
 * does not change how often its links are slow. An episode multiplies the one-way delay by a factor drawn log-uniformly
 * and lasts an exponentially distributed time; of episodes that overlap the largest factor holds.
 *
 * @param perHour mean number of beginnings per hour and directed link, 0 to 3600
 * @param meanNanos mean duration
 * @param leastFactor smallest factor, at least 1
 * @param mostFactor largest factor, at most 100
 */
public record Episodes(double perHour, long meanNanos, double leastFactor, double mostFactor) implements Serializable {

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
    }
}
