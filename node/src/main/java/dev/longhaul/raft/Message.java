package dev.longhaul.raft;

import java.util.List;

/**
 * What servers tell each other. Every message is one-way; a reply is a message of its own. {@code term} is the sender's currentTerm
 * unless said otherwise.
 */
public sealed interface Message {
    long term();

    /** Would you vote for me in {@code term}, which is one above mine? Changes nothing at the receiver (thesis 9.6). */
    record PreVote(long term, long lastLogIndex, long lastLogTerm) implements Message {}

    /**
     * Answer to a pre-vote.
     *
     * @param term the term of the request when granted, else the voter's currentTerm (etcd pull request 8288)
     * @param requestTerm the term of the request, so that a late answer is told apart from a current one
     */
    record PreVoteReply(long term, long requestTerm, boolean voteGranted) implements Message {}

    /**
     * RequestVote RPC of Figure 2; the candidate is the sender.
     *
     * @param transfer the candidate stands because the leader told it to: nobody needs to hold to that leader (thesis 4.2.3)
     */
    record RequestVote(long term, long lastLogIndex, long lastLogTerm, boolean transfer) implements Message {
        /** Of a candidate that stands by itself. */
        public RequestVote(long term, long lastLogIndex, long lastLogTerm) {
            this(term, lastLogIndex, lastLogTerm, false);
        }
    }

    /** Result of RequestVote. */
    record RequestVoteReply(long term, boolean voteGranted) implements Message {}

    /**
     * AppendEntries RPC of Figure 2; the leader is the sender. Without entries it is a heartbeat.
     *
     * @param sentAt the leader's own clock at sending, echoed by the reply, so that the leader can tell which acknowledgement it is;
     *        meaningless to anybody else
     */
    record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit,
            long sentAt)
            implements
                Message {
        /** @throws IllegalArgumentException if the entries do not follow prevLogIndex one by one, in terms that rise up to this one */
        public AppendEntries {
            long index = prevLogIndex;
            long lastTerm = prevLogTerm;
            for (Entry entry : entries) {
                if (entry.index() != ++index || entry.term() < lastTerm || entry.term() > term) {
                    throw new IllegalArgumentException(
                            "expected entry " + index + " with a term from " + lastTerm + " to " + term
                                    + ", but found entry " + entry.index() + " of term " + entry.term());
                }
                lastTerm = entry.term();
            }
            if (prevLogIndex < 0 || prevLogTerm < 0) {
                throw new IllegalArgumentException(
                        "prevLogIndex " + prevLogIndex + ", prevLogTerm " + prevLogTerm + ": neither may be negative");
            }
        }
    }

    /**
     * Result of AppendEntries.
     *
     * @param success the log matched at prevLogIndex
     * @param matchIndex on success: last index known to match the leader's log and durable here; else 0
     * @param conflictIndex on refusal: where the leader should try next (paper, end of section 5.3); else 0
     * @param conflictTerm on refusal: term of the conflicting entry, 0 if the log is too short; else 0
     * @param sentAt echo of the request's
     */
    record AppendEntriesReply(long term, boolean success, long matchIndex, long conflictIndex, long conflictTerm,
            long sentAt)
            implements
                Message {}

    /**
     * InstallSnapshot RPC (paper, Figure 13): a part of the leader's snapshot, for a follower that needs entries which the leader has no more.
     * It goes beside heartbeats, and is none.
     *
     * @param chunk leaves the core without data: the driver puts in {@link Options#maxAppendBytes} of the snapshot from the offset on, or what
     *        there is
     */
    record InstallSnapshot(long term, SnapshotChunk chunk) implements Message {}

    /**
     * Result of InstallSnapshot.
     *
     * @param lastIncludedIndex of the snapshot that it is about
     * @param nextOffset where to go on; at the snapshot's size: the follower has all that it stands for
     */
    record InstallSnapshotReply(long term, long lastIncludedIndex, long nextOffset) implements Message {}

    /**
     * Up to where must I have applied the log to read (thesis 6.4)? To the leader.
     *
     * @param number tells it from other questions of the sender
     */
    record ReadIndex(long term, long number) implements Message {}

    /**
     * Answer to {@link ReadIndex}.
     *
     * @param readIndex all that was committed when the question was asked ends there
     */
    record ReadIndexReply(long term, long number, long readIndex) implements Message {}

    /** Stand for election now: the leader, which sends this, hands its leadership on (thesis 3.10). */
    record TimeoutNow(long term) implements Message {}

    /**
     * From the leader, which has measured its links: wait at least so long for me, in nanoseconds, and hold to me meanwhile. It says nothing about the
     * leader's life, and only servers whose timeouts are adaptive listen.
     */
    record Pace(long term, long electionTimeoutMin) implements Message {}
}
