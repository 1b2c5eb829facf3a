package dev.longhaul.chaos.tool.diagnosis;

/**
 * What the logs prove about a length, in nanoseconds.
 *
 * @param shortest 0 if they give no lower bound
 * @param longest 0 if they give no upper bound
 */
public record Bounds(long shortest, long longest) {
    public static final Bounds NONE = new Bounds(0, 0);

    static Bounds atLeast(long shortest) {
        return new Bounds(Math.max(0, shortest), 0);
    }

    /** Clocks that differ a little can make either bound negative. */
    static Bounds between(long shortest, long longest) {
        return new Bounds(Math.max(0, shortest), Math.max(Event.MILLI, Math.max(shortest, longest)));
    }

    public boolean isBounded() {
        return longest > 0;
    }

    public Bounds plus(Bounds other) {
        return new Bounds(shortest + other.shortest, isBounded() && other.isBounded() ? longest + other.longest : 0);
    }

    /** The range that contains both. */
    public Bounds or(Bounds other) {
        return new Bounds(Math.min(shortest, other.shortest),
                isBounded() && other.isBounded() ? Math.max(longest, other.longest) : 0);
    }
}
