package dev.longhaul.chaos.experiment;

import java.util.function.LongSupplier;

/**
 * The time that the trials of a run have, and how its worlds share the machine. In ns since the run's origin.
 *
 * @param deadline when they have to be done; {@link Long#MAX_VALUE}: whenever they are
 * @param rest how long a trial under way may go on after that
 */
record RunTime(long deadline, long rest, Turns turns, Spoilt spoilt) {
    /** On a machine that is never late, and without an end for what has begun. */
    static RunTime until(long deadline) {
        return new RunTime(deadline, Long.MAX_VALUE, Turns.always(), new Spoilt());
    }

    /** When whatever is under way is ended. */
    long end() {
        return deadline == Long.MAX_VALUE || rest == Long.MAX_VALUE ? Long.MAX_VALUE : deadline + rest;
    }

    /** Whether that has come. */
    boolean isOver(long now) {
        return now >= end();
    }

    /** Whether there is time for what takes so long from {@code now} on. */
    boolean has(long now, long length) {
        return deadline == Long.MAX_VALUE || now + length <= deadline;
    }

    /** Whether a cell may begin whose cluster takes so long to open. */
    boolean begins(long now, long opening) {
        return end() == Long.MAX_VALUE || has(now, opening);
    }

    /** The same as one cell sees it that has a share of it. */
    CellTime cell(LongSupplier share, LongSupplier spare) {
        LongSupplier never = () -> Long.MAX_VALUE;
        return deadline == Long.MAX_VALUE
                ? new CellTime(never, never, end(), turns, spoilt)
                : new CellTime(share, spare, end(), turns, spoilt);
    }
}
