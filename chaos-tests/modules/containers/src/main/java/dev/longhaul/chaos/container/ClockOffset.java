package dev.longhaul.chaos.container;

import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * Bounds on {@link System#nanoTime()} minus a wall clock, in nanoseconds. The wall clock may be that of a VM, which can
 * be seconds away from this machine's. A reading taken between a request and its reply bounds the offset on both sides
 * (Cristian's algorithm).
 */
public record ClockOffset(long low, long high) {
    /** The coarsest of the clocks counts microseconds. */
    private static final long RESOLUTION = 1_000;
    private static final int LOCAL_READINGS = 20;

    /** The bounds from one reading of the wall clock that was taken between two local times. */
    public static ClockOffset between(long requested, long wall, long replied) {
        return new ClockOffset(requested - wall - RESOLUTION, replied - wall + RESOLUTION);
    }

    /** The offset of this machine's own wall clock. */
    public static ClockOffset local() {
        return measure(LOCAL_READINGS, () -> nanos(Instant.now()));
    }

    /** Reads a wall clock several times. */
    static ClockOffset measure(int readings, LongSupplier wall) {
        ClockOffset bounds = new ClockOffset(Long.MIN_VALUE, Long.MAX_VALUE);
        for (int reading = 0; reading < readings; reading++) {
            bounds = between(System.nanoTime(), wall.getAsLong(), System.nanoTime()).narrowedBy(bounds);
        }
        return bounds;
    }

    static long nanos(Instant time) {
        return time.getEpochSecond() * 1_000_000_000L + time.getNano();
    }

    /** The intersection of both bounds. If they contradict each other, the clock was stepped, and these bounds hold. */
    public ClockOffset narrowedBy(ClockOffset other) {
        return other.low > high || other.high < low
                ? this
                : new ClockOffset(Math.max(low, other.low), Math.min(high, other.high));
    }

    /** The best estimate. */
    public long offset() {
        return low + (high - low) / 2;
    }

    /** The largest distance between the estimate and the true offset. */
    public long error() {
        return high - offset();
    }
}
