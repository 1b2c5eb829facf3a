package dev.longhaul.results.safety.linearizability;

import java.util.concurrent.atomic.AtomicLong;

/** What is left of the limits of one check; shared by its threads. */
final class SearchBudget {
    /** Why a search ended with no answer. */
    enum End {
        /** Out of time, or of steps. */
        TIME,
        MEMORY,
        /** Another key is illegal already. */
        SETTLED
    }

    /** A fraction of a second. Neither limit of an explanation depends on the host, so neither does its text. */
    private static final long EXPLANATION_STEPS = 200_000;
    private static final long EXPLANATION_BYTES = 32 << 20;
    private static final long FOREVER = Long.MAX_VALUE / 2;

    private final long deadline;
    private final AtomicLong steps;
    private final AtomicLong free;
    private volatile boolean settled;

    SearchBudget(Limits limits) {
        this(nanos(limits), FOREVER, limits.bytes());
    }

    private SearchBudget(long nanos, long steps, long bytes) {
        this.deadline = System.nanoTime() + nanos;
        this.steps = new AtomicLong(steps);
        this.free = new AtomicLong(bytes);
    }

    /** For a search that only explains a verdict. It counts steps instead of time. */
    static SearchBudget forExplanation() {
        return new SearchBudget(FOREVER, EXPLANATION_STEPS, EXPLANATION_BYTES);
    }

    private static long nanos(Limits limits) {
        try {
            return Math.min(limits.time().toNanos(), FOREVER);
        } catch (ArithmeticException centuries) {
            return FOREVER;
        }
    }

    /** Counts steps that a search has taken, and returns {@link #end}. */
    End spend(int taken) {
        steps.addAndGet(-taken);
        return end();
    }

    /** Takes memory, if there is so much. */
    boolean reserve(long bytes) {
        if (free.addAndGet(-bytes) >= 0) {
            return true;
        }
        free.addAndGet(bytes);
        return false;
    }

    void release(long bytes) {
        free.addAndGet(bytes);
    }

    /** The answer is found: all searches end. */
    void settle() {
        settled = true;
    }

    /** Why to end now, null to go on. */
    End end() {
        if (settled) {
            return End.SETTLED;
        }
        return steps.get() <= 0 || System.nanoTime() - deadline >= 0 ? End.TIME : null;
    }
}
