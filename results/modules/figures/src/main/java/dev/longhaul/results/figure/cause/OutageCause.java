package dev.longhaul.results.figure.cause;

import java.util.Locale;

/** What kept clients waiting during one phase of an outage. */
public enum OutageCause {
    /** No quorum of voters was connected, or no instance of a process that the service needs was left. */
    LAYOUT,
    /** A quorum had no leader yet: it had not detected the failure, or had not finished its election. */
    ELECTION,
    /** Leaders were elected and stepped down at once, because the lease is too short for the RTT to a quorum. */
    LEASE,
    /** A leader stayed and served reads, but its commits waited for a replica that it could not reach. */
    REPLICA,
    /** There was a leader, but a site's clients had no path to it. */
    ROUTING,
    /** There was a leader and a path to it, but clients still took their old one. */
    STALE_ROUTE,
    /** Requests were served, but each waited longer than the one before. */
    OVERLOAD,
    /** An operator's step was due. */
    OPERATOR,
    /** The record fits no cause, or more than one. */
    UNKNOWN;

    /** Returns the name that files use, such as "stale_route". */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
