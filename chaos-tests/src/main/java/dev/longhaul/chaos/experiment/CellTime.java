package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.Plan.CellPlan;
import java.util.function.LongSupplier;

/**
 * The time that one cell has. All in ns since the run's origin.
 *
 * @param share until when it may go on without taking time from the cells after it; less where worlds begin to wait for each other
 * @param spare until when it may do its {@link CellPlan#extras} without taking lost leaders from those
 * @param end no trial begins that is expected to be under way then
 * @param turns of its world
 * @param spoilt where the machine has been too late already
 */
record CellTime(LongSupplier share, LongSupplier spare, long end, Turns turns, Spoilt spoilt) {
    /** Nobody waits, and what has to run runs however long it takes. */
    static CellTime until(long deadline) {
        return new CellTime(() -> deadline, () -> deadline, Long.MAX_VALUE, Turns.always(), new Spoilt());
    }

    /** Whether what takes so long from {@code now} on leaves the cells after it their time. */
    boolean fits(long now, long length) {
        return isDoneBy(share.getAsLong(), now, length);
    }

    /** The same of something that is an extra. */
    boolean spares(long now, long length) {
        return isDoneBy(spare.getAsLong(), now, length);
    }

    private boolean isDoneBy(long limit, long now, long length) {
        return limit == Long.MAX_VALUE || now + (long) (length * turns.stretch()) <= limit;
    }

    /** Whether what takes so long from {@code now} on is over before the run has to be. */
    boolean ends(long now, long length) {
        return end == Long.MAX_VALUE || now + length <= end;
    }
}
