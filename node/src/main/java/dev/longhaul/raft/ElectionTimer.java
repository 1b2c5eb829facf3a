package dev.longhaul.raft;

import java.util.List;
import java.util.stream.Stream;

/** What sets the election timer of a follower anew. It draws each time from T_min to T_max. */
public enum ElectionTimer {
    /** Section 5.2: each message of the leader, and each vote that it gives. So it stands T_min to T_max after the last of them. */
    RESET,
    /**
     * Nothing but its own end, as in hashicorp/raft ({@code runFollower} and {@code requestPreVote} in its {@code raft.go}): the follower looks then
     * whether the last contact is T_min ago, and goes on if not. So it stands T_min to T_min + T_max after that contact. Where it holds to its
     * leader (stickiness) it does so until then, however long ago it heard it.
     *
     * <p>The leader follows hashicorp/raft too: see {@link #quorumTimeout} and {@link #heartbeat}.
     */
    LAST_CONTACT;

    /** hashicorp/raft waits a tenth to a fifth of T_min between two heartbeats. */
    private static final int LEAST_HEARTBEATS = 5;

    /**
     * Returns how long a leader keeps its role without replies from a quorum. With {@link #LAST_CONTACT}, this is
     * hashicorp/raft's {@code LeaderLeaseTimeout}. It has nothing to do with the lease for reads.
     */
    public long quorumTimeout(long electionTimeoutMin) {
        return this == RESET ? electionTimeoutMin : electionTimeoutMin / 2;
    }

    /** Returns the heartbeat interval in effect. The usual half of T_min would let every leader lease expire. */
    long heartbeat(long wanted, long electionTimeoutMin) {
        return this == RESET ? wanted : Math.min(wanted, Math.max(1, electionTimeoutMin / LEAST_HEARTBEATS));
    }

    /** As settings have it. */
    public String text() {
        return this == RESET ? "reset" : "last-contact";
    }

    /** All of them, as settings have them. */
    public static List<String> texts() {
        return Stream.of(values()).map(ElectionTimer::text).toList();
    }

    /** The one that settings call so. */
    public static ElectionTimer named(String text) {
        return values()[texts().indexOf(text)];
    }
}
