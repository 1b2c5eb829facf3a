package dev.longhaul.chaos.tool.diagnosis;

import java.util.List;

/**
 * A period without a working leader. Times are in nanoseconds since 1970.
 *
 * @param start when it had certainly begun
 * @param oldLeader empty if the logs do not name it
 * @param missing the nodes whose logs are needed for its cause or its end
 * @param setup the part of its length in which a node had won, but did not serve
 * @param parts its elections, if it has several or outlasts its only one
 */
public record Period(long start, Bounds length, End end, String oldLeader, List<String> missing, Finding finding,
        long setup, List<Period> parts) {
    /** A period that ends with its election. */
    Period(long start, Bounds length, End end, String oldLeader, List<String> missing, Finding finding) {
        this(start, length, end, oldLeader, missing, finding, 0, List.of());
    }

    /** Returns each loss of a leader within this period, with its own cause. */
    public List<Period> elections() {
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /** What the logs show of its end. */
    public enum Outcome {
        ELECTED,
        /** The cluster still has no leader when the logs end. */
        ONGOING,
        /** The logs show neither a successor nor that there was none. */
        UNSEEN
    }

    /**
     * How a period ended.
     *
     * @param time of the election; 0 without one
     * @param term 0 without an election, and for a lock
     */
    public record End(Outcome outcome, long time, long term) {
        static final End ONGOING = new End(Outcome.ONGOING, 0, 0);
        static final End UNSEEN = new End(Outcome.UNSEEN, 0, 0);

        static End elected(long time, long term) {
            return new End(Outcome.ELECTED, time, term);
        }
    }

    public Cause cause() {
        return finding.cause();
    }

    public boolean is(Outcome outcome) {
        return end.outcome == outcome;
    }

    /** The election, or else the start. */
    public long time() {
        return is(Outcome.ELECTED) ? end.time : start;
    }
}
