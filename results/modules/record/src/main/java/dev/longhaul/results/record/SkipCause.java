package dev.longhaul.results.record;

/** The type of the reason why planned trials were {@link RunHeader.LeftOut skipped}. */
public enum SkipCause {
    /** The host was overloaded. */
    HOST_BUSY,
    /** The trials did not fit into the time budget. */
    NO_TIME,
    /** The time budget ran out during an earlier trial. */
    ABORTED,
    /** The configuration could no longer be recommended, so the time went to the others. */
    RULED_OUT,
    /** Only the text says why. */
    OTHER
}
