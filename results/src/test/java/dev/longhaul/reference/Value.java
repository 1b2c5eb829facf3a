package dev.longhaul.reference;

/**
 * One measurement or count. It is a range only where the manual leaves a choice, such as after a stall of the host.
 *
 * @param censored whether the true value is only known to be at least {@code low}
 * @param mayBeCensored whether the manual at least allows that
 * @param omissible whether a figure may leave it out as too imprecise
 */
public record Value(long low, long high, boolean censored, boolean mayBeCensored, boolean omissible) {
    Value(long low, long high, boolean censored, boolean omissible) {
        this(low, high, censored, censored, omissible);
    }

    static Value exactly(long value) {
        return between(value, value);
    }

    static Value between(long low, long high) {
        return new Value(low, high, false, false);
    }

    static Value atLeast(long value) {
        return new Value(value, value, true, false);
    }

    Value omissibleIf(boolean imprecise) {
        return new Value(low, high, censored, mayBeCensored, omissible || imprecise);
    }

    Value mayBeCensoredIf(boolean unfinished) {
        return new Value(low, high, censored, mayBeCensored || unfinished, omissible);
    }

    Value max(Value other) {
        return new Value(Math.max(low, other.low), Math.max(high, other.high), censored || other.censored,
                mayBeCensored || other.mayBeCensored, omissible || other.omissible);
    }

    Value plus(Value other) {
        return between(low + other.low, high + other.high);
    }

    /** Returns the value, and fails unless the manual determines it. */
    public long exact() {
        if (low != high || censored) {
            throw new AssertionError("The manual does not determine " + this);
        }
        return low;
    }
}
