package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Message;

/**
 * A running digest of a simulation: when each message left, from whom to whom, what kind, and all it says but for the entries' commands; each event. Two runs with the same
 * digest did the same.
 */
final class TraceDigest {
    private static final long STEP = 0x9E3779B97F4A7C15L;

    private long hash = STEP;

    long hash() {
        long z = hash;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    void sent(long time, Envelope envelope) {
        Message message = envelope.message();
        mix(time);
        mix((long) envelope.from().value() << 40 | (long) envelope.to().value() << 20 | kind(message));
        mix(message.term());
        if (message instanceof Message.AppendEntries append) {
            mix(append.prevLogIndex());
            mix(append.prevLogTerm());
            mix(append.leaderCommit());
            mix(append.entries().size());
        } else if (message instanceof Message.AppendEntriesReply reply) {
            mix(reply.matchIndex());
            mix(reply.conflictIndex());
            mix(reply.conflictTerm());
        } else if (message instanceof Message.RequestVote vote) {
            mix(vote.lastLogIndex());
            mix(vote.lastLogTerm());
        } else if (message instanceof Message.PreVote vote) {
            mix(vote.lastLogIndex());
            mix(vote.lastLogTerm());
        } else if (message instanceof Message.PreVoteReply reply) {
            mix(reply.requestTerm());
        } else if (message instanceof Message.InstallSnapshot part) {
            mix(part.chunk().snapshot().lastIncludedIndex());
            mix(part.chunk().offset());
        } else if (message instanceof Message.InstallSnapshotReply reply) {
            mix(reply.lastIncludedIndex());
            mix(reply.nextOffset());
        } else if (message instanceof Message.ReadIndexReply reply) {
            mix(reply.readIndex());
        } else if (message instanceof Message.Pace pace) {
            mix(pace.electionTimeoutMin());
        }
    }

    /** What it says of values is left out but for their versions. */
    void sent(long time, dev.longhaul.paxos.Envelope envelope) {
        mix(time);
        mix((long) envelope.from().value() << 40 | (long) envelope.to().value() << 20);
        mix(PaxosFrameSize.of(envelope.message()));
        if (envelope.message() instanceof dev.longhaul.paxos.Message.State state) {
            mix(state.key().hashCode());
            mix(state.held().instance());
            mix(state.held().value().changes());
            mix(state.held().promised().round());
            mix(state.held().accepted().ballot().round());
            mix(state.question());
            mix(state.answer());
        }
    }

    void event(long time, int node, Event event) {
        mix(time);
        mix(node);
        String text = text(event);
        for (int i = 0; i < text.length(); i++) {
            hash = hash * 31 + text.charAt(i);
        }
    }

    /**
     * The event's {@code toString()}, which is the same in every JVM, as a record's {@code hashCode()} need not be; put together here
     * because a record of Java 17 formats itself by a pattern, which takes longer than all else of an event.
     */
    static String text(Event event) {
        if (event instanceof Event.RoleChanged changed) {
            return "RoleChanged[role=" + changed.role() + ", term=" + changed.term() + "]";
        }
        if (event instanceof Event.LeaderChanged changed) {
            return "LeaderChanged[leader=" + changed.leader() + ", term=" + changed.term() + "]";
        }
        if (event instanceof Event.TermChanged changed) {
            return "TermChanged[term=" + changed.term() + "]";
        }
        if (event instanceof Event.FirstCommit commit) {
            return "FirstCommit[term=" + commit.term() + ", index=" + commit.index() + "]";
        }
        if (event instanceof Event.PreVoteRefused refused) {
            return "PreVoteRefused[candidate=" + refused.candidate() + ", term=" + refused.term() + "]";
        }
        throw new AssertionError(event);
    }

    void up(long time, int node) {
        mix(time);
        mix(~node);
    }

    private void mix(long value) {
        hash = (hash ^ value) * STEP;
        hash ^= hash >>> 29;
    }

    private static int kind(Message message) {
        if (message instanceof Message.AppendEntries append) {
            return append.entries().isEmpty() ? 1 : 2;
        }
        if (message instanceof Message.AppendEntriesReply reply) {
            return reply.success() ? 3 : 4;
        }
        if (message instanceof Message.RequestVote request) {
            return request.transfer() ? 14 : 5;
        }
        if (message instanceof Message.TimeoutNow) {
            return 13;
        }
        if (message instanceof Message.RequestVoteReply reply) {
            return reply.voteGranted() ? 6 : 7;
        }
        if (message instanceof Message.PreVote) {
            return 8;
        }
        if (message instanceof Message.PreVoteReply reply) {
            return reply.voteGranted() ? 9 : 10;
        }
        if (message instanceof Message.InstallSnapshot) {
            return 11;
        }
        if (message instanceof Message.InstallSnapshotReply) {
            return 12;
        }
        if (message instanceof Message.ReadIndex) {
            return 15;
        }
        if (message instanceof Message.ReadIndexReply) {
            return 16;
        }
        if (message instanceof Message.Pace) {
            return 17;
        }
        throw new AssertionError(message);
    }
}
