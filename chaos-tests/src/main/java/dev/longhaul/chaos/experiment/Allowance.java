package dev.longhaul.chaos.experiment;

/**
 * The time that one cluster may still use. All values are instants in nanoseconds since the run's origin, and
 * {@link Long#MAX_VALUE} means no limit.
 *
 * @param shareEnd the end of the cluster's share of the budget, which limits regular trials
 * @param spareEnd the end of the time that no regular trial of the run needs, which limits extra trials
 * @param hardEnd when the run aborts unfinished trials, which limits even required trials
 */
record Allowance(long now, long shareEnd, long spareEnd, long hardEnd, Latency latency) {
    Allowance(long now, long shareEnd, long spareEnd, long hardEnd) {
        this(now, shareEnd, spareEnd, hardEnd, Latency.ANY_TIME);
    }

    /** Returns an allowance in which every trial fits. */
    static Allowance unlimited(long now) {
        return new Allowance(now, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Returns the allowance of a cluster that must close as soon as its required trials have run. */
    Allowance requiredOnly() {
        return new Allowance(now, now, now, hardEnd, latency);
    }

    Allowance with(Latency when) {
        return new Allowance(now, shareEnd, spareEnd, hardEnd, when);
    }

    /** Returns whether work that takes {@code nanos} ends in time for its priority. */
    boolean fits(Priority priority, long nanos) {
        long end = switch (priority) {
            case REQUIRED -> hardEnd;
            case REGULAR -> shareEnd;
            case EXTRA -> spareEnd;
        };
        return nanos <= end - now;
    }

    /** When to measure write latency, for which all other clusters have to pause. */
    enum Latency {
        ANY_TIME,
        LATER,
        NOW
    }

    /** How much a report needs a trial. */
    enum Priority {
        /** A verdict is impossible without the trial. */
        REQUIRED,
        /** The trial enlarges a sample. */
        REGULAR,
        /** The trial would probably repeat a known result. */
        EXTRA
    }
}
