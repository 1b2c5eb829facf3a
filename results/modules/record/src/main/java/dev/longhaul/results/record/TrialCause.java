package dev.longhaul.results.record;

/**
 * The type of a trial's {@link TrialRecord#reason() reason}. A discarded trial has the first cause that occurred,
 * unless it lacked CPU time, which can explain any other cause.
 */
public enum TrialCause {
    /** The trial is valid, and its outcome needs no further distinction. */
    NONE,
    /** The trial is valid, but a node was not ready in time after its restart. */
    NO_RESTART,
    /** The trial is valid, but some of the workload's requests expired in the queue of Longhaul's own client. */
    CLIENT_LIMITED,
    /** The trial is valid, but the waits of requests kept growing for as long as its fault lasted. */
    QUEUE_GREW,
    /** The same, but Longhaul's own requests or its saturated host may have been the cause. */
    OWN_LOAD,
    /** Other programs saturated the host's CPUs. */
    HOST_BUSY,
    /** The run's other clusters saturated the host's CPUs. */
    CROWDED,
    /** A latency probe got no response. */
    PROBE_FAILED,
    /** The cluster was not ready for the fault. */
    NOT_READY,
    /** The fault did not take effect. */
    FAULT_FAILED,
    /** The leader changed during a write latency measurement. */
    LEADER_CHANGED,
    /** The revocation or data transfer to be measured did not take place. */
    OPERATION_FAILED,
    /** The trial was discarded, and only its text says why. */
    OTHER,
    /** A node had stopped by itself before the fault, so the trial would not test a single failure. */
    NODE_DOWN,
    /** The run or the cluster ended during the trial. Only {@link WholeRecord} has such trials. */
    UNFINISHED,
    /** The same, after a failure of the harness or the descriptor, which may have caused the trial's outages. */
    ABORTED;

    /** Returns whether the trial reached its end, and has a line in {@code trials.ndjson}. */
    public boolean finished() {
        return this != UNFINISHED && this != ABORTED;
    }

    /** Returns whether the cause casts no doubt on the outages that the trial's clients saw. */
    public boolean leavesOutages() {
        return valid() || this == UNFINISHED || this == NODE_DOWN || this == LEADER_CHANGED;
    }

    /** Returns whether the trial was discarded because its nodes lacked CPU time. */
    public boolean starved() {
        return this == HOST_BUSY || this == CROWDED;
    }

    /** Returns whether a trial with this cause counts. */
    public boolean valid() {
        return this == NONE || this == NO_RESTART || this == CLIENT_LIMITED || this == QUEUE_GREW;
    }

    /** Returns the cause of a trial in which {@code next} occurred after this one. */
    public TrialCause then(TrialCause next) {
        return valid() ? next : this;
    }
}
