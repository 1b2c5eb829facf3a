package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Operation;
import java.util.List;
import java.util.function.LongBinaryOperator;
import java.util.stream.LongStream;

/**
 * The longest that a client waited in one trial, from the fault on: the figure that a recovery time objective limits.
 *
 * @param least the estimate, ns
 * @param most the same, including the time in which Longhaul was late or its host overloaded, ns
 * @param over whether it was served in the end
 * @param lower what remains of {@code least} if the service was up whenever no probe showed otherwise, ns
 * @param upper what {@code most} grows to if it was down whenever no probe showed otherwise, ns
 */
public record Wait(long least, long most, boolean over, long lower, long upper) {
    public static final Wait ZERO = new Wait(0, 0, true);
    private static final Wait NONE = new Wait(-1, -1, true);
    /** What began so shortly before the end may just not have been answered yet. */
    public static final long IN_FLIGHT = 1_000_000_000;

    public Wait {
        lower = Math.min(lower, least);
        upper = Math.max(upper, most);
    }

    /** A wait that does not depend on the resolution of probes. */
    public Wait(long least, long most, boolean over) {
        this(least, most, over, least, most);
    }

    /**
     * From the begin, and from each later moment at which an operation was due, until one that was due then or later
     * was acknowledged.
     *
     * @param meant operations that were due between {@code from} and {@code to}, by that time; at least one
     * @param own what of a wait between two moments is the client's own
     */
    static Wait longest(List<Operation> meant, long from, long to, LongBinaryOperator own) {
        long served = Long.MAX_VALUE;
        Wait observed = NONE;
        Wait censored = NONE;
        for (int i = meant.size() - 1; i >= 0; i--) {
            Operation operation = meant.get(i);
            served = !operation.failed() && operation.end() <= to
                    ? Math.min(served, operation.end())
                    : served;
            long since = i == 0 ? from : operation.t();
            if (served < Long.MAX_VALUE) {
                observed = observed.orLonger(since, served, true, own);
            } else if (i == 0 || to - since >= IN_FLIGHT) {
                censored = censored.orLonger(since, to, false, own);
            }
        }
        return censored.least > observed.least ? censored : observed;
    }

    /** Returns the longer of two waits. It is a lower bound if either is. */
    public Wait orLonger(Wait other) {
        return new Wait(Math.max(least, other.least), Math.max(most, other.most), over && other.over,
                Math.max(lower, other.lower), Math.max(upper, other.upper));
    }

    /** Moves the start of the wait. An earlier start is an assumption, so it does not raise the lower bound. */
    Wait plus(long nanos) {
        return new Wait(Math.max(0, least + nanos), Math.max(0, most + nanos), over,
                Math.max(0, lower + Math.min(0, nanos)), upper + Math.min(0, nanos));
    }

    Wait within(long lowerBound, long upperBound) {
        return new Wait(least, most, over, lowerBound, upperBound);
    }

    Wait shortenedTo(long nanos) {
        return new Wait(Math.min(least, nanos), Math.min(most, nanos), over, lower, Math.min(upper, nanos));
    }

    /** Returns this wait as one that Longhaul itself may have caused. */
    public Wait doubtful() {
        return new Wait(0, most, over, 0, upper);
    }

    /** Returns this wait as if all of it were the product's. */
    public Wait atItsLongest() {
        return new Wait(most, most, over, lower, upper);
    }

    public Wait censoredIf(boolean unfinished) {
        return new Wait(least, most, over && !unfinished, lower, upper);
    }

    private Wait orLonger(long since, long until, boolean served, LongBinaryOperator own) {
        long all = until - since;
        return new Wait(Math.max(least, all - own.applyAsLong(since, until)), Math.max(most, all), served);
    }

    /** Whether it says more of the client than of the system. */
    public boolean untold() {
        return Lateness.hides(most, most - least);
    }

    /** The wait as a sample of one; empty where it is {@link #untold}. */
    public Sample sample() {
        LongStream time = LongStream.of(least);
        return untold() ? Sample.EMPTY : over ? Sample.of(time) : Sample.of(LongStream.empty(), time);
    }

    /** Returns the least that the wait lasted, as a sample of one. */
    public Sample lowerBound() {
        return new Wait(least, least, over).sample();
    }

    /** Returns the most that the wait was seen to last, as a sample of one. */
    public Sample upperBound() {
        return new Wait(most, most, over).sample();
    }

    /** How much longer the wait may have been, ns. */
    public long late() {
        return untold() ? 0 : most - least;
    }
}
