package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import dev.longhaul.raft.Snapshot;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** What other threads ask of the event loop. */
sealed interface Work {
    /** About how many bytes are held by it while it waits. */
    default int size() {
        return 64;
    }

    /** A message of another node arrived. */
    record Received(Envelope envelope) implements Work {
        @Override
        public int size() {
            return MessageCodec.size(envelope.message());
        }
    }

    /** The same where the protocol is Paxos. */
    record ReceivedPaxos(dev.longhaul.paxos.Envelope envelope) implements Work {
        @Override
        public int size() {
            return PaxosCodec.size(envelope.message());
        }
    }

    /** A client, or another node for its client, wants something done. */
    record Call(ClientCall call) implements Work {
        @Override
        public int size() {
            return 64 + call.operation().size();
        }
    }

    /** What {@code from} says about an operation that was forwarded to it. */
    record Forwarded(ServerId from, long number, Outcome answer) implements Work {}

    /** A read of this node's own state, as old as it may be; past the log. */
    record StaleRead(Bytes key, Consumer<Result> sink) implements Work {}

    /** How does the core stand? */
    record Status(Consumer<ServerView> sink) implements Work {}

    /** The same where the protocol is Paxos. */
    record PaxosStatus(Consumer<dev.longhaul.paxos.ServerView> sink) implements Work {}

    /** A snapshot of this node's state machine is on the disk, or could not be written. */
    record SnapshotWritten(Snapshot snapshot, Throwable failure) implements Work {}

    /** Another node has opened a new connection to this one. */
    record Connected(ServerId from) implements Work {}

    /** A client wants a backup of this node's state machine. The snapshot thread calls one of the two consumers. */
    record Backup(Consumer<BackupFile> written, Consumer<String> failed) implements Work {}

    /** A client wants the log compacted now; {@code sink} is told the index that the snapshot will reach. */
    record Compact(LongConsumer sink) implements Work {}

    /** Somebody else is to lead: {@code target}, or whoever is most up to date; {@code sink} is told what came of it, if anything did. */
    record TransferLeadership(Optional<ServerId> target, Consumer<Reply> sink) implements Work {}

    /** A server is to be added, or with an empty {@code wanted} removed; {@code sink} is told what came of it, if anything did. */
    record ChangeMembership(ServerId server, Optional<Configuration.Member> wanted, Consumer<Reply> sink)
            implements
                Work {}

    /** The core's clock was changed: is it time for something? */
    record Look() implements Work {}

    /** The last thing the loop does. */
    record Stop() implements Work {}
}
