package dev.longhaul.results.measure;

import java.util.List;

/**
 * The verdict on a cell.
 *
 * @param kind what it came to
 * @param deciding the finding that decided it
 * @param findings all that were considered, the objectives first
 */
public record Verdict(Kind kind, Finding deciding, List<Finding> findings) {
    /** From best to worst; the last says that nothing can be said. */
    public enum Kind {
        /** Nothing in the real trials speaks against it, and with a twin of at least four simulated days all objectives are met. */
        FITS,
        /** Nothing in the real trials speaks against it; no twin did either, was long enough, or agreed with them. */
        NOTHING_AGAINST,
        /** Keeps and finds a leader, and misses an objective. */
        AT_A_COST,
        /** Cannot keep or cannot find a leader, or takes no writes while some region's leader is lost. */
        UNFIT,
        /** A violation was seen. */
        UNSAFE,
        /** Too little was measured. */
        NOT_ENOUGH_DATA;

        /** Whether somebody can take it, if perhaps at a cost. */
        public boolean usable() {
            return this == FITS || this == NOTHING_AGAINST || this == AT_A_COST;
        }
    }

    /** How a finding turned out. */
    public enum Status {
        MET,
        MISSED,
        NOT_MEASURED
    }

    /** What a finding is about, with the unit of its value and limit. */
    public enum Metric {
        /** Violations of safety: same-term leaders, lost acknowledged writes, stale reads. A count; limit 0. */
        VIOLATIONS,
        /** Share of fault-free time without a leader, 0 to 1. */
        LEADERLESS_SHARE,
        /** Median time-to-leader over kills and cut-offs, ns. */
        TIME_TO_LEADER,
        /** Share of trials that found a leader, 0 to 1. */
        LEADER_FOUND,
        /**
         * Losses of a region's leader after which a client that could reach a majority got a write acknowledged, 0 to 1: the worst region.
         */
        WRITES_GO_ON,
        /**
         * Of a system in which nobody leads: trials that lost a node, or never served anybody, in which clients of each region that could reach
         * a majority got a write acknowledged, 0 to 1; of all, or of those that hit one region.
         */
        SERVED_AGAIN,
        /** Spurious elections a day; value and interval are per day. */
        SPURIOUS_PER_DAY,
        /** Time-to-first-write of the worst client region, p99 where n allows it, else the longest, ns. */
        TIME_TO_FIRST_WRITE,
        /** Median write latency over what round trips and a sync of a disk take, worst pair of the world; a factor. */
        WRITE_FACTOR,
        /** Fault-free time observed, ns. */
        QUIET_TIME,
        /** Services and regions of a Compose project whose failure stopped writes until the heal. A count; limit 0. */
        SINGLE_POINTS,
        /** Requests per second of the application's mix. The limit is a minimum. */
        THROUGHPUT,
        /** The p99 of the slowest operation from the slowest region, in nanoseconds. */
        OPERATION_LATENCY
    }

    /**
     * A figure held against a limit.
     *
     * @param value in the metric's unit; NaN when not measured
     * @param beyond the true value lies beyond it (censored)
     * @param interval 95 %, unknown where there is none
     * @param limit what it was held against
     * @param n trials, operations or events behind the value
     * @param about what it was taken over, for example a client region, {@link #SIMULATED} at its end; may be empty
     */
    public record Finding(Metric metric, Status status, double value, boolean beyond, Interval interval, double limit,
            long n, String about) {
        /** {@link #about()} of what the simulated twin found. */
        public static final String SIMULATED = "simulated";

        /** Whether the twin found it, not the real trials. */
        public boolean simulated() {
            return about.endsWith(SIMULATED);
        }
    }

    public Verdict {
        findings = List.copyOf(findings);
    }

    /** Whether the real trials were too few to say that it can be used or not, and the twin alone says it. */
    public boolean simulated() {
        return kind == Kind.UNFIT
                ? deciding.simulated()
                : findings.stream().anyMatch(f -> f.simulated()
                        && (f.metric() == Metric.LEADER_FOUND || f.metric() == Metric.QUIET_TIME));
    }
}
