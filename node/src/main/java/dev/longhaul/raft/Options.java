package dev.longhaul.raft;

import java.util.List;

/**
 * How a server behaves. All times in nanoseconds.
 *
 * @param electionTimeoutMin lower end of the randomised election timeout, T_min; more than {@code heartbeat}
 * @param electionTimeoutMax upper end, T_max; not less than {@code electionTimeoutMin}
 * @param heartbeat interval between a leader's heartbeats, positive; {@link ElectionTimer#LAST_CONTACT} limits it to a fifth of T_min
 * @param preVote ask before raising the term (thesis 9.6)
 * @param checkQuorum a leader steps down when T_min has passed since the receipt of the latest acknowledgements by which a majority,
 *        itself included, had answered; its election counts as the first (thesis 6.2). {@link ElectionTimer#LAST_CONTACT} halves that time
 * @param stickiness refuse votes and pre-votes for T_min after the last message of a leader (thesis 4.2.3)
 * @param maxAppendBytes most bytes of commands in one AppendEntries
 * @param maxInFlight most AppendEntries with entries that may be unacknowledged per follower
 * @param preferredLeaders a leader that is none of these makes way for one of them that is up to date
 * @param lease how long a leader may answer reads without asking, from the sending of what a majority has answered; 0: never. The same at every
 *        server, and less than T_min by more than clocks differ in speed; needs {@code stickiness}
 * @param electionTimer what sets a follower's timer anew
 * @param adaptive the election timeout follows the round trips that the leader measures; T_min and T_max hold until it has. See
 *        {@link ElectionTimeouts}
 */
public record Options(long electionTimeoutMin, long electionTimeoutMax, long heartbeat, boolean preVote,
        boolean checkQuorum,
        boolean stickiness, int maxAppendBytes, int maxInFlight, List<ServerId> preferredLeaders, long lease,
        ElectionTimer electionTimer, boolean adaptive) {

    /** Whoever is elected leads on, and has no lease. */
    public Options(long electionTimeoutMin, long electionTimeoutMax, long heartbeat, boolean preVote,
            boolean checkQuorum, boolean stickiness, int maxAppendBytes, int maxInFlight) {
        this(electionTimeoutMin, electionTimeoutMax, heartbeat, preVote, checkQuorum, stickiness, maxAppendBytes,
                maxInFlight, List.of(), 0, ElectionTimer.RESET, false);
    }

    public Options {
        preferredLeaders = List.copyOf(preferredLeaders);
        if (heartbeat <= 0) {
            throw new IllegalArgumentException("heartbeat " + heartbeat + " ns; it must be positive");
        }
        if (electionTimeoutMin <= heartbeat) {
            throw new IllegalArgumentException(
                    "election timeout " + electionTimeoutMin + " ns is not longer than the heartbeat "
                            + heartbeat + " ns; every follower would campaign between two heartbeats");
        }
        if (electionTimeoutMax < electionTimeoutMin) {
            throw new IllegalArgumentException(
                    "the maximum election timeout of " + electionTimeoutMax + " ns is less than the minimum of "
                            + electionTimeoutMin + " ns");
        }
        if (maxAppendBytes < 1 || maxInFlight < 1) {
            throw new IllegalArgumentException("maxAppendBytes and maxInFlight must be at least 1");
        }
        if (lease < 0 || lease >= electionTimeoutMin || lease > 0 && !stickiness) {
            throw new IllegalArgumentException("lease of " + lease + " ns; it must be shorter than the election timeout"
                    + " and needs stickiness");
        }
        if (adaptive && (lease > 0 || electionTimer != ElectionTimer.RESET)) {
            throw new IllegalArgumentException("adaptive election timeouts cannot be combined with leases,"
                    + " which need a fixed timeout, or"
                    + " with the last-contact election timer");
        }
        heartbeat = electionTimer.heartbeat(heartbeat, electionTimeoutMin);
    }

    /** The same with other preferred leaders. */
    public Options preferring(List<ServerId> leaders) {
        return new Options(electionTimeoutMin, electionTimeoutMax, heartbeat, preVote, checkQuorum, stickiness,
                maxAppendBytes, maxInFlight, leaders, lease, electionTimer, adaptive);
    }

    /** The same with leases of this length. */
    public Options leasing(long nanos) {
        return new Options(electionTimeoutMin, electionTimeoutMax, heartbeat, preVote, checkQuorum, stickiness,
                maxAppendBytes, maxInFlight, preferredLeaders, nanos, electionTimer, adaptive);
    }

    /** The same with another timer. */
    public Options timedBy(ElectionTimer timer) {
        return new Options(electionTimeoutMin, electionTimeoutMax, heartbeat, preVote, checkQuorum, stickiness,
                maxAppendBytes, maxInFlight, preferredLeaders, lease, timer, adaptive);
    }

    /** The same with an election timeout that follows the links. */
    public Options adapting() {
        return new Options(electionTimeoutMin, electionTimeoutMax, heartbeat, preVote, checkQuorum, stickiness,
                maxAppendBytes, maxInFlight, preferredLeaders, lease, electionTimer, true);
    }

    /** The shortest election timeout that a server with these options ever goes by. */
    public long leastElectionTimeout() {
        return adaptive ? ElectionTimeouts.least(this) : electionTimeoutMin;
    }

    /** The longest T_min. */
    public long mostElectionTimeoutMin() {
        return adaptive ? ElectionTimeouts.most(this) : electionTimeoutMin;
    }

    /** The longest T_max. */
    public long mostElectionTimeout() {
        return adaptive ? Math.max(electionTimeoutMax, 2 * ElectionTimeouts.most(this)) : electionTimeoutMax;
    }
}
