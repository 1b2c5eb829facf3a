package dev.longhaul.chaos.calibration;

import java.util.SplittableRandom;

/**
 * The size from which a disturbance makes the {@link CalibrationStore} fail over. Each disturbance draws its own from
 * a range, as the phase of a real timer does.
 *
 * @param failover for how many nanoseconds an election stops the store
 * @param ofFollowers whether a follower causes the election, instead of the leader
 */
record PlantedThreshold(long from, long to, long failover, boolean ofFollowers, SplittableRandom random) {
    long draw() {
        return random.nextLong(from, to + 1);
    }

    /** Half of the disturbances of this size cause an election. */
    long median() {
        return (from + to) / 2;
    }
}
