package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;

/**
 * Section 5.1: whoever receives a message of a later term is in that term then. A request for a vote is ignored if a leader is held to (thesis
 * 4.2.3), and nobody is in the term of a pre-vote, or of an answer that grants one.
 */
final class LaterTermIsAdopted extends RaftInvariant {
    private final LeaderIsKept kept;
    private final long[] term;

    /** @param kept to be told after this, for it must not know of the step yet */
    LaterTermIsAdopted(LeaderIsKept kept, int nodes) {
        super("later-term-is-adopted", Part.ENTRIES, Part.ANSWER, Part.OTHER_MESSAGE, Part.EVENTS);
        this.kept = kept;
        term = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        if (input == null) {
            term[id] = node.disk().hardState().currentTerm();
        }
        for (Event.TermChanged changed : events(output, Event.TermChanged.class)) {
            term[id] = changed.term();
        }
        if (input instanceof Input.Received received) {
            Message message = received.envelope().message();
            boolean binds = message instanceof Message.AppendEntries || message instanceof Message.AppendEntriesReply
                    || message instanceof Message.RequestVoteReply || message instanceof Message.InstallSnapshot
                    || message instanceof Message.InstallSnapshotReply || message instanceof Message.ReadIndex
                    || message instanceof Message.ReadIndexReply
                    || message instanceof Message.PreVoteReply reply && !reply.voteGranted()
                    || message instanceof Message.RequestVote && !kept.mayHoldAgainst(node, received.envelope());
            if (binds && message.term() > term[id]) {
                throw violated(node, "the node stayed in term " + term[id] + " after receiving " + message
                        + ", which has a later term");
            }
        }
    }
}
