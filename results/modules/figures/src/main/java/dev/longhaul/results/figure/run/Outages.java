package dev.longhaul.results.figure.run;

/**
 * Stretches without a leader.
 *
 * @param longest ns; 0 where there was none
 * @param squares sum of the squares of their lengths, in square seconds
 */
public record Outages(long count, long longest, double squares) {
    /** None. */
    public static final Outages NONE = new Outages(0, 0, 0);
    private static final double SECOND = 1e9;

    /** One more of so many ns. */
    public Outages with(long nanos) {
        double seconds = nanos / SECOND;
        return new Outages(count + 1, Math.max(longest, nanos), squares + seconds * seconds);
    }
}
