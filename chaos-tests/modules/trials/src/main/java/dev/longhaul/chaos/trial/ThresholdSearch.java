package dev.longhaul.chaos.trial;

import dev.longhaul.results.figure.tolerance.Tolerance;
import java.util.OptionalLong;

/**
 * Chooses the size of each next disturbance. It doubles or halves the size until it has seen both outcomes, and then
 * bisects. After that, it takes turns between the ends and the middle of the estimated interval.
 *
 * @param first the size to start with
 */
record ThresholdSearch(long smallest, long first, long largest) {
    /** Bisection ends after this many injections in all. */
    private static final int BISECTIONS = 5;
    /** The estimated chances of an election at which the search then injects in turn. */
    private static final double[] CHANCES = {0.5, 0.08, 0.92};
    /** An injection is a little longer or shorter than planned. */
    private static final double SLACK = 1.1;
    /** The search ends after this many equal results at one of its limits. */
    private static final int REPEATS_AT_LIMIT = 2;
    /** It also ends if so many injections have left the ends of the interval within this ratio. */
    private static final int ENOUGH = 21;
    private static final double SHARP = 1.17;

    /** Returns the next size, or nothing if the threshold is sharp or lies outside the limits. */
    OptionalLong next(Tolerance seen) {
        int count = seen.injections().size();
        if (count == 0) {
            return within(first);
        }
        if (seen.high() == Tolerance.UNKNOWN) {
            return seen.sizes(false).filter(this::isLargest).count() >= REPEATS_AT_LIMIT
                    ? OptionalLong.empty()
                    : within(2 * seen.low());
        }
        if (seen.low() == 0) {
            return seen.sizes(true).filter(size -> size <= SLACK * smallest).count() >= REPEATS_AT_LIMIT
                    ? OptionalLong.empty()
                    : within(seen.high() / 2);
        }
        return count >= ENOUGH && seen.high() < SHARP * seen.low()
                ? OptionalLong.empty()
                : within(seen.size(CHANCES[count < BISECTIONS ? 0 : count % CHANCES.length]).orElseThrow());
    }

    boolean isLargest(long size) {
        return SLACK * size >= largest;
    }

    private OptionalLong within(long size) {
        return OptionalLong.of(Math.max(smallest, Math.min(largest, size)));
    }
}
