package dev.longhaul.raft;

/** How far a snapshot has come on its way to one follower. Parts are sent ahead of the answers, as entries are. */
final class SnapshotTransfer {
    /** Most parts without an answer; more would hold up the entries of other clients' writes. */
    private static final int MOST_IN_FLIGHT = 8;
    private static final int MAX_PATIENCE_DOUBLINGS = 5;

    private final Snapshot snapshot;
    private final int partBytes;
    private long acknowledged;
    private long next;
    private long lastNewsAt;
    private int losses;
    /** Up to there all is sent again already, since a part was missing. */
    private long repairedTo;
    /** The lowest offset that the follower has wanted since it last got on; of a late answer, or because it began anew. */
    private long lowest = Long.MAX_VALUE;

    SnapshotTransfer(Snapshot snapshot, int partBytes, long now) {
        this.snapshot = snapshot;
        this.partBytes = partBytes;
        this.lastNewsAt = now;
    }

    Snapshot snapshot() {
        return snapshot;
    }

    boolean maySend() {
        return next < snapshot.size() && next - acknowledged < (long) MOST_IN_FLIGHT * partBytes;
    }

    /** Offset of the part that is sent now. */
    long send() {
        long offset = next;
        next = Math.min(snapshot.size(), next + partBytes);
        return offset;
    }

    /**
     * The follower has all before {@code offset}. If that is no more than it had, it has missed a part, and says so for each after it: what is
     * under way is sent again once. A lower offset is of a late answer, unless nothing else comes.
     */
    void wanted(long offset, long now) {
        if (offset > acknowledged) {
            acknowledged = offset;
            next = Math.max(next, offset);
            lastNewsAt = now;
            losses = 0;
            lowest = Long.MAX_VALUE;
        } else if (offset < acknowledged) {
            lowest = Math.min(lowest, offset);
        } else if (acknowledged >= repairedTo) {
            repairedTo = next;
            next = acknowledged;
        }
    }

    /** The losses so far were those of a broken connection, and say nothing about the new one. */
    void forgetLosses() {
        losses = 0;
    }

    boolean isRepeated(long offset) {
        return offset == acknowledged;
    }

    boolean isWhole() {
        return acknowledged == snapshot.size();
    }

    /** Whether an answer has come of late. */
    boolean isAlive(long now, long patience) {
        return now - lastNewsAt < patience;
    }

    /** Whether the parts under way must be taken for lost, since nothing is answered; goes back to the first of them then. */
    boolean beginsAgain(long now, long patience) {
        if (isAlive(now, patience << losses)) {
            return false;
        }
        losses = Math.min(losses + 1, MAX_PATIENCE_DOUBLINGS);
        lastNewsAt = now;
        acknowledged = Math.min(acknowledged, lowest);
        lowest = Long.MAX_VALUE;
        next = acknowledged;
        repairedTo = 0;
        return true;
    }
}
