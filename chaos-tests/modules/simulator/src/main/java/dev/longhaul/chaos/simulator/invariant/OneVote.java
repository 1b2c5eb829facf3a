package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Message;

/** Section 5.2: a server votes for at most one candidate in a term, over all its lives; a candidate's own vote counts. */
final class OneVote extends RaftInvariant {
    private final long[] term;
    private final int[] candidate;

    OneVote(int nodes) {
        super("one-vote");
        term = new long[nodes];
        candidate = new int[nodes];
    }

    @Override
    public void left(Node node, Envelope envelope) {
        Message message = envelope.message();
        if (message instanceof Message.RequestVoteReply reply && reply.voteGranted()) {
            vote(node, reply.term(), envelope.to().value());
        } else if (message instanceof Message.RequestVote request) {
            vote(node, request.term(), node.id());
        }
    }

    private void vote(Node node, long in, int whom) {
        int id = node.id();
        if (in < term[id]) {
            throw violated(node, "the node voted in term " + in + " after voting in the later term " + term[id]);
        }
        if (in == term[id] && whom != candidate[id]) {
            throw violated(node,
                    "the node voted for node " + whom + " in term " + in + ", in which it had already voted for node "
                            + candidate[id]);
        }
        term[id] = in;
        candidate[id] = whom;
    }
}
