package dev.longhaul.chaos.scenario;

import dev.longhaul.results.tolerance.Tolerance;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/**
 * Chooses the size of each next disturbance. It brackets the threshold, bisects the bracket, and then repeats within
 * and around it. A repeat that contradicts an end widens the interval, which thus grows over the range in which the
 * phase of the timers decides.
 *
 * @param first the size to start with
 */
record ThresholdSearch(long smallest, long first, long largest) {
    /** Bisection ends at this ratio of the bracket's ends. */
    private static final double NARROW = 1.2;
    /** A repeat lies up to this factor outside the interval. */
    private static final double NEAR = 1.15;
    /** An injection is a little longer or shorter than planned. */
    private static final double SLACK = 1.1;
    /** The search ends after this many equal results at one of its limits. */
    private static final int REPEATS_AT_LIMIT = 2;
    /** The search also ends if so many injections have left the ends within this ratio. */
    private static final int ENOUGH = 15;
    private static final double SHARP = 1.04;

    /** Returns the next size, or nothing if the threshold is sharp or lies outside the limits. */
    OptionalLong next(Tolerance seen, RandomGenerator random) {
        long low = seen.low();
        long high = seen.high();
        long smallestElection = seen.sizes(true).min().orElse(Tolerance.UNKNOWN);
        long largestTolerated = seen.sizes(false).max().orElse(0);
        boolean atTop = seen.sizes(false).filter(size -> SLACK * size >= largest).count() >= REPEATS_AT_LIMIT;
        boolean atBottom = seen.sizes(true).filter(size -> size <= SLACK * smallest).count() >= REPEATS_AT_LIMIT;
        if (seen.injections().isEmpty()) {
            return within(first);
        }
        if (smallestElection == Tolerance.UNKNOWN) {
            return atTop ? OptionalLong.empty() : within(2.0 * largestTolerated);
        }
        if (largestTolerated == 0) {
            return atBottom ? OptionalLong.empty() : within(smallestElection / 2.0);
        }
        if (high == Tolerance.UNKNOWN && !atTop) {
            return within(NARROW * NEAR * largestTolerated);
        }
        if (low == 0 && !atBottom) {
            return within(smallestElection / NARROW / NEAR);
        }
        if (low > 0 && smallestElection > NARROW * low) {
            return within(Math.sqrt((double) low * smallestElection));
        }
        if (high != Tolerance.UNKNOWN && high > NARROW * largestTolerated) {
            return within(Math.sqrt((double) high * largestTolerated));
        }
        if (seen.injections().size() >= ENOUGH && high < SHARP * low) {
            return OptionalLong.empty();
        }
        double factor = random.nextDouble(1, NEAR);
        long from = Math.max(low, smallest);
        long to = Math.min(high, largest);
        return within(switch (seen.injections().size() % 3) {
            case 0 -> from / factor;
            case 1 -> to * factor;
            default -> from + (to - from) * random.nextDouble();
        });
    }

    private OptionalLong within(double size) {
        return OptionalLong.of((long) Math.max(smallest, Math.min(largest, size)));
    }
}
