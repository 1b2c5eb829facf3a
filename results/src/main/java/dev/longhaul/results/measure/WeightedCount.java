package dev.longhaul.results.measure;

import org.apiguardian.api.API;

/**
 * A sum of observed events with different weights, such as the yearly downtime of the disturbances in a recording.
 *
 * @param squares the sum of the squared weights
 * @param largest the greatest weight that an event can have, including one that was not observed
 */
@API(status = API.Status.INTERNAL)
public record WeightedCount(double sum, double squares, double largest) {
    public static final WeightedCount ZERO = new WeightedCount(0, 0, 0);

    /** Adds events that have a sampling error. A count of 0 still raises the upper bound. */
    public WeightedCount plus(double count, double weight) {
        return new WeightedCount(sum + count * weight, squares + count * weight * weight, Math.max(largest, weight));
    }

    /** Returns the 95% confidence interval of the sum, if the events are Poisson. */
    public Interval interval() {
        return largest == 0 ? new Interval(0, 0) : Statistics.weightedPoisson(sum, squares, largest, Double.MAX_VALUE);
    }
}
