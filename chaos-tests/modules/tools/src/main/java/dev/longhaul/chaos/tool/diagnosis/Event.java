package dev.longhaul.chaos.tool.diagnosis;

/**
 * What one line says. Times are in nanoseconds.
 *
 * @param error one unit of the stamp's last digit
 * @param term 0 if the line has none
 * @param length 0 if the line has none
 * @param peer another node, or the leader; empty if the line names none
 */
record Event(Kind kind, long time, int error, long term, long length, String peer) {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;

    /** The meanings that logs.yaml can give a line. */
    enum Kind {
        START,
        TIMEOUT_SETTING,
        HEARTBEAT_SETTING,
        LEASE_SETTING,
        STOPPING,
        /** The node is no longer a member. */
        REMOVED,
        TRANSFER,
        /** The next election is the cluster's first. */
        BOOTSTRAP,
        TIMED_OUT,
        /** etcd asks for pre-votes. */
        CAMPAIGN,
        PRE_VOTE,
        CANDIDATE,
        WON,
        FOLLOWER,
        /** The node knows the peer as the leader. */
        LEADER,
        /** It no longer does. */
        LOST,
        /** The node names another member. With hashicorp/raft, only a leader does. */
        PEER,
        /** The leader has reached the peer. */
        CONTACT,
        /** A follower has been silent for this length. */
        NO_CONTACT,
        QUORUM_LOST,
        /** The product has noticed that its node is no longer the leader. */
        STEPPED_DOWN,
        /** A follower answered the leader with a higher term. */
        DEPOSED,
        /** The node handled another node's message, so it was running and reachable. */
        HEARD,
        /** The peer has asked for this node's vote in a term. */
        ASKED,
        /** Another node's process has ended. */
        PEER_DOWN,
        SLOW_SYNC,
        WRITE_FAILED,
        LATE_HEARTBEAT,
        /** OpenBao or Vault holds the lock of its storage. */
        ACTIVE,
        UNSEALED,
        /** The node is preparing to serve. */
        SETUP,
        SETUP_FAILED,
        /** Its setup is complete. A standby of OpenBao logs that too. */
        SERVING,
        /** Patroni's primary has renewed its lock. */
        RENEWED,
        DCS_ERROR,
        /** The length is the time since Patroni's previous line of any kind. */
        DCS_LOST,
        /** Patroni recovers a primary that did not shut down cleanly. */
        CRASHED,
        /** Patroni's failsafe_mode is on. */
        FAILSAFE,
        /** The next event does not continue the previous one, because the clock went back. */
        BREAK
    }

    boolean is(Kind... kinds) {
        for (Kind one : kinds) {
            if (one == kind) {
                return true;
            }
        }
        return false;
    }

    boolean repeats(Event other) {
        return kind == other.kind && term == other.term && length == other.length && peer.equals(other.peer);
    }
}
