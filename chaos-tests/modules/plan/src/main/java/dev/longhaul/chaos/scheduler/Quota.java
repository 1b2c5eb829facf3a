package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.scheduler.Result.Fact;

/**
 * How many cores the clusters may keep busy now.
 *
 * @param most what the host offers
 * @param lowered when an overload last lowered it, in nanoseconds since the run's origin
 */
record Quota(double cores, double most, long lowered) {
    private static final double AFTER_DISCARD = 0.85;
    /** The measured costs soon account for the overload, so about five valid trials undo the cut. */
    private static final double AFTER_VALID_TRIAL = 1.03;

    /** Returns the quota after a trial that ran in this period. Trials that met the same overload lower it once. */
    Quota after(Result.Trial trial, long from, long to) {
        if (from < lowered) {
            return this;
        }
        if (trial.cause().starved() && trial.has(Fact.SHARED_HOST)) {
            return new Quota(cores * AFTER_DISCARD, most, to);
        }
        return trial.cause().valid() ? new Quota(Math.min(most, cores * AFTER_VALID_TRIAL), most, lowered) : this;
    }
}
