package dev.longhaul.raft;

import java.util.Optional;

/** All that can happen to a server. */
public sealed interface Input {
    /** A message arrived. */
    record Received(Envelope envelope) implements Input {}

    /**
     * The deadline of the last output may have been reached; harmless when it has not. After a delay, hand over first what waited: a
     * leader's message among it prevents an election.
     */
    record DeadlineReached() implements Input {
        public static final DeadlineReached INSTANCE = new DeadlineReached();
    }

    /** The write with this sequence, and all before it, are durable. */
    record Persisted(long sequence) implements Input {}

    /** The state machine has applied all entries up to {@code index}. */
    record Applied(long index) implements Input {}

    /**
     * A snapshot of this server's own state machine is durable (thesis 5.1): what it stands for is not needed here any more.
     *
     * @param keepFrom first entry that storage still has, at most one after the snapshot's last: kept here too, for followers that are a little
     *        behind
     */
    record SnapshotTaken(Snapshot snapshot, long keepFrom) implements Input {}

    /** A client wants {@code command} in the log. */
    record Propose(RequestId request, Bytes command) implements Input {}

    /** A client wants a linearizable read. */
    record Read(RequestId request, ReadKind kind) implements Input {}

    /**
     * Thesis 4: a server is to be added, to become another kind of member, or to be removed. Answered by {@link Reply.Done} when that is
     * committed, or by {@link Reply.Refused}.
     *
     * @param wanted empty: removed. One that is to vote gets the log first
     */
    record ChangeMembership(RequestId request, ServerId server, Optional<Configuration.Member> wanted)
            implements
                Input {}

    /**
     * Thesis 3.10: somebody else is to lead. Answered by {@link Reply.NotLeader} when that is so, or by {@link Reply.Refused}.
     *
     * @param target who; empty: whoever is most up to date
     */
    record TransferLeadership(RequestId request, Optional<ServerId> target) implements Input {}
}
