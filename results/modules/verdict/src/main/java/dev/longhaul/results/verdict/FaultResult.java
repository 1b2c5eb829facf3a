package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.record.TrialKind;

/**
 * What the trials of one fault showed. A retest compares two of these.
 *
 * @param trialKind the kind of trial that injected it
 * @param missed the trials that missed the RTO or the RPO, or whose outage lasted until the heal
 * @param met the trials that surely did none of that
 * @param downtime the longest outage, in nanoseconds
 * @param lowerBound whether that outage had not ended
 * @param lostWrites 0 unless the RPO was missed
 */
public record FaultResult(TestedFault fault, TrialKind trialKind, int missed, int met, long downtime,
        boolean lowerBound, long lostWrites) {
    /** One or two clean trials are often chance: the same cluster may recover in 7 s or in 15 s. */
    public static final int MIN_RETESTS = 3;

    /** Returns how many trials must meet the objectives before a miss is fixed. */
    public int retestsNeeded() {
        return Math.max(MIN_RETESTS, missed + met);
    }

    FaultResult plus(FaultResult other) {
        FaultResult longer = other.downtime > downtime ? other : this;
        return new FaultResult(fault, trialKind, missed + other.missed, met + other.met, longer.downtime,
                longer.lowerBound, lostWrites + other.lostWrites);
    }
}
