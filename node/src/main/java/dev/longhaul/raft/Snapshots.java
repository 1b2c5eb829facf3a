package dev.longhaul.raft;

/**
 * Section 7 and thesis 5: a snapshot stands for the beginning of the log, which may go then; a follower that still needs it is sent the
 * snapshot. The core knows where a snapshot ends and how long it is, never what is in it.
 */
final class Snapshots {
    private final ServerState state;
    private final Outbox out;
    private final Transitions transitions;
    private final Commitment commitment;
    private final PendingRequests requests;
    /** What is coming in, from the leader of which term, and how much of it is there. Two leaders' snapshots may differ in their bytes. */
    private Snapshot incoming = Snapshot.NONE;
    private long incomingTerm;
    private long received;
    private boolean overStreams;

    Snapshots(ServerState state, Outbox out, Transitions transitions, Commitment commitment, PendingRequests requests) {
        this.state = state;
        this.out = out;
        this.transitions = transitions;
        this.commitment = commitment;
        this.requests = requests;
    }

    /** See {@link RaftServer#assumeStreams}. */
    void assumeStreams() {
        overStreams = true;
    }

    /** See {@link Input.SnapshotTaken}. One of the leader's may have overtaken it. */
    void taken(Snapshot snapshot, long keepFrom) {
        long last = snapshot.lastIncludedIndex();
        if (last > state.lastApplied) {
            throw new IllegalArgumentException(
                    "the snapshot ends at entry " + last + ", but the last applied entry is " + state.lastApplied);
        }
        if (last <= state.snapshot.lastIncludedIndex()) {
            return;
        }
        state.snapshot = snapshot;
        long compacted = Math.min(last, keepFrom - 1);
        if (compacted > state.log.baseIndex()) {
            state.log.compactTo(compacted);
        }
    }

    /** Sends a follower the next parts of this server's latest snapshot. */
    void send(Progress follower) {
        SnapshotTransfer transfer = follower.transfer();
        if (transfer == null || !transfer.snapshot().equals(state.snapshot)) {
            transfer = new SnapshotTransfer(state.snapshot, state.options.maxAppendBytes(), state.now);
            follower.transfer(transfer);
        }
        while (transfer.maySend()) {
            SnapshotChunk part = new SnapshotChunk(transfer.snapshot(), transfer.send(), Bytes.EMPTY);
            out.send(follower.server(), new Message.InstallSnapshot(state.currentTerm, part));
        }
    }

    /** To be called with each heartbeat: messages may get lost without a sign. */
    void sendAgainIfLost(Progress follower) {
        if (follower.transfer() != null
                && follower.transfer().beginsAgain(state.now, 2 * state.options.electionTimeoutMax())) {
            send(follower);
        }
    }

    /** True when the follower has all that the snapshot stands for. */
    boolean isInstalled(Progress progress, Message.InstallSnapshotReply reply) {
        SnapshotTransfer transfer = progress.transfer();
        if (transfer == null || transfer.snapshot().lastIncludedIndex() != reply.lastIncludedIndex()) {
            return false;
        }
        if (!overStreams || !transfer.isRepeated(reply.nextOffset())) {
            transfer.wanted(reply.nextOffset(), state.now);
        }
        if (transfer.isWhole()) {
            progress.transfer(null);
            return true;
        }
        return false;
    }

    /**
     * Figure 13, at the follower. It resets no timer: heartbeats do that. A snapshot of what is committed here already is not needed, and would
     * take the state machine back (hashicorp/raft issue 697).
     */
    void installSnapshot(ServerId leader, Message.InstallSnapshot request) {
        if (state.isUnsure()) {
            return;
        }
        transitions.observeTerm(request.term());
        SnapshotChunk part = request.chunk();
        long nextOffset = 0;
        if (request.term() == state.currentTerm) {
            boolean known = part.snapshot().lastIncludedIndex() <= state.commitIndex;
            nextOffset = known ? part.snapshot().size() : take(request.term(), part);
        }
        out.sendAfterWrite(leader, new Message.InstallSnapshotReply(state.currentTerm,
                part.snapshot().lastIncludedIndex(), nextOffset));
    }

    /** Returns the offset from which more is wanted. */
    private long take(long term, SnapshotChunk part) {
        if (incomingTerm != term || !incoming.equals(part.snapshot())) {
            incoming = part.snapshot();
            incomingTerm = term;
            received = 0;
        }
        if (part.offset() == received) {
            out.store(part);
            received += part.data().length();
            if (part.isLast()) {
                install(incoming);
                incoming = Snapshot.NONE;
            }
        }
        return received;
    }

    /** Rules 6 to 8 of Figure 13: entries behind the snapshot stay only if the log has the very entry that it ends with. */
    private void install(Snapshot snapshot) {
        long last = snapshot.lastIncludedIndex();
        if (state.log.has(last, snapshot.lastIncludedTerm())) {
            state.log.compactTo(last);
        } else {
            state.durability.truncatedFrom(1);
            state.log.restart(snapshot);
            state.membership.restart(snapshot);
            state.membershipChanged();
        }
        state.snapshot = snapshot;
        commitment.installed(snapshot);
        requests.skipped(last);
    }
}
