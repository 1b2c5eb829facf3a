package dev.longhaul.chaos.calibration;

/**
 * A planted behavior and its parameters. Times are in nanoseconds.
 *
 * @param length how long the behavior lasts, or the added latency
 * @param pause the time between two outages
 * @param writes how many writes a rollback drops
 */
record Plant(Behavior behavior, Symptom symptom, long length, long pause, int writes) {
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1000 * MILLISECOND;

    /** What happens to a request during an outage. */
    enum Symptom {
        /** A prompt response that says that nothing was written. */
        REFUSAL,
        /** A prompt error that leaves the outcome open. */
        ERROR,
        /** The request hangs, and is served when the outage ends. */
        STALL,
        /** The request hangs forever. */
        SILENCE
    }

    long latency() {
        return behavior == Behavior.FIXED_LATENCY ? length : 0;
    }
}
