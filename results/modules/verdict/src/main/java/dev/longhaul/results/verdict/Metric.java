package dev.longhaul.results.verdict;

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
     * The share of leader failures after which a connected client could write, in the worst leader region; 0 to 1.
     */
    WRITES_GO_ON,
    /**
     * The share of a leaderless system's node failures after which every connected region could write; 0 to 1. It
     * covers all trials, or those that hit one region.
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
    /** Requests per second that a product served with its leader in the worst region. The limit is a minimum. */
    SERVED_LOAD,
    /** The time from the end of a burst until every region was served again, in nanoseconds. */
    BURST_RECOVERY,
    /** The p99 of the slowest operation from the slowest region, in nanoseconds. */
    OPERATION_LATENCY
}
