package dev.longhaul.regions;

import java.math.BigDecimal;
import java.util.Optional;

/** The doubts about RTTs that tables, logs and YAML share. RTTs are in milliseconds. */
final class RttDoubts {
    /** Two pings of one pair cross the same links. Noise explains a small factor, or a small difference. */
    private static final double MOST_FACTOR = 1.5;
    private static final double MOST_DIFFERENCE = 2;

    private RttDoubts() {
    }

    /** Returns the doubt if two RTTs of one pair differ so much that their mean describes neither. */
    static Optional<String> disagreement(RegionPair pair, double one, double other) {
        double low = Math.min(one, other);
        double high = Math.max(one, other);
        if (high <= MOST_FACTOR * low || high <= low + MOST_DIFFERENCE) {
            return Optional.empty();
        }
        return Optional.of("the RTT between " + pair.from() + " and " + pair.to() + " is ambiguous: it is given as "
                + text(low) + " ms and as " + text(high) + " ms.");
    }

    /** Returns the doubt about RTTs that name no unit, if the longest is so small that they may be seconds. */
    static Optional<String> unit(double longest) {
        if (longest <= 0 || longest >= 1) {
            return Optional.empty();
        }
        return Optional.of("the RTTs are ambiguous: the largest is only " + (float) longest
                + ", so they can be in milliseconds or in seconds.");
    }

    private static String text(double millis) {
        return new BigDecimal(Float.toString((float) millis)).stripTrailingZeros().toPlainString();
    }
}
