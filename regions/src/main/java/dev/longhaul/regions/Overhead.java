package dev.longhaul.regions;

/**
 * What the two directed links of a pair add to its round trip themselves. A link server that has to hold bytes back adds more than one that
 * hands them on, and each direction with a delay adds its own share.
 *
 * @param bare nanoseconds where no delay is set, 0 to {@link #MOST}
 * @param delayed nanoseconds where both directions have one, 0 to {@link #MOST}
 */
public record Overhead(long bare, long delayed) {
    /** Nothing is added. */
    public static final Overhead NONE = new Overhead(0, 0);
    /** What can be taken off at most, nanoseconds. */
    public static final long MOST = 10_000_000;

    private static final long MILLI = 1_000_000;

    /** @throws IllegalArgumentException if a value is out of its range */
    public Overhead {
        if (bare < 0 || bare > MOST || delayed < 0 || delayed > MOST) {
            throw new IllegalArgumentException(
                    "the link overhead must be between 0 and 10 ms, but is " + bare + " and " + delayed + " ns");
        }
    }

    /** The same with or without a delay. */
    public static Overhead of(long nanos) {
        return new Overhead(nanos, nanos);
    }

    /**
     * Of a pair on whose links this delay is set.
     *
     * @param delay nanoseconds of both directions together, whole milliseconds: a single one only one direction can have
     */
    public long at(long delay) {
        if (delay == 0) {
            return bare;
        }
        return delay == MILLI ? (bare + delayed) / 2 : delayed;
    }
}
