package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.List;

/**
 * What a node's log shows between its win and its service.
 *
 * @param notBefore it did not serve before this time
 * @param by it served by this time; 0 if the log does not show that
 * @param failed whether a setup failed while the node was the leader
 */
record Setup(Result result, long notBefore, long by, boolean failed) {
    /** How a setup ended. */
    enum Result {
        SERVED,
        /** The node lost its role first. */
        LOST,
        /** Its log ends first. */
        OPEN
    }

    static Setup atOnce(Event win) {
        return served(win, false);
    }

    private static Setup served(Event event, boolean failed) {
        return new Setup(Result.SERVED, event.time(), event.time(), failed);
    }

    private static boolean endsTenure(Event event) {
        return event.is(Kind.QUORUM_LOST, Kind.FOLLOWER, Kind.START, Kind.BREAK, Kind.WON, Kind.CANDIDATE,
                Kind.TIMED_OUT);
    }

    /**
     * OpenBao and Vault serve after a post-unseal setup with the lock.
     *
     * @param last the end of the node's log
     */
    static Setup ofVault(Event win, List<Event> later, long last) {
        boolean raft = win.is(Kind.WON);
        boolean active = !raft;
        boolean failed = false;
        long notBefore = win.time();
        for (Event event : later) {
            if (active && event.is(Kind.SERVING)) {
                return served(event, failed);
            }
            if (endsTenure(event) || !raft && event.is(Kind.ACTIVE, Kind.UNSEALED)) {
                return new Setup(Result.LOST, notBefore, 0, failed);
            }
            notBefore = event.time();
            failed |= active && event.is(Kind.SETUP_FAILED);
            if (event.is(Kind.ACTIVE, Kind.SETUP_FAILED, Kind.STEPPED_DOWN, Kind.TRANSFER, Kind.STOPPING)) {
                active = event.is(Kind.ACTIVE);
            }
            if (!raft && !active) {
                return new Setup(Result.LOST, notBefore, 0, failed);
            }
        }
        return new Setup(Result.OPEN, last, 0, failed);
    }

    /** Consul logs only a failure. It then hands over, or tries again. */
    static Setup ofConsul(Event win, List<Event> later) {
        Event failure = null;
        for (Event event : later) {
            if (endsTenure(event)) {
                if (failure != null && event.time() - failure.time() <= RaftPeriods.TRANSFER) {
                    return new Setup(Result.LOST, failure.time(), 0, true);
                }
                break;
            }
            if (event.is(Kind.SETUP_FAILED)) {
                failure = event;
            }
        }
        return failure == null ? atOnce(win) : new Setup(Result.SERVED, failure.time(), 0, true);
    }

    /** PostgreSQL logs when it accepts writes. Without its lines, Patroni's loops bound the promotion. */
    static Setup ofPatroni(Event win, List<Event> later, NodeLog node) {
        long notBefore = win.time();
        for (Event event : later) {
            if (event.is(Kind.SERVING)) {
                return served(event, false);
            }
            if (event.is(Kind.RENEWED)) {
                return new Setup(Result.SERVED, notBefore, event.time(), false);
            }
            if (event.is(Kind.WON, Kind.SETUP)) {
                notBefore = event.time();
            } else if (!event.is(Kind.LEADER) || !node.ids.contains(event.peer())) {
                break;
            }
        }
        return new Setup(Result.SERVED, notBefore, 0, false);
    }
}
