package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.Arrays;

/**
 * Thesis 4.2.3, where stickiness is on: within T_min of its leader's last message a follower grants no vote and no pre-vote to others, and their
 * requests do not raise its term; nor does a leader, or raise its own, that a majority answers. Where leaders have leases (thesis 6.4.1) it does so
 * whatever it learns meanwhile, and after a restart as if it had heard one then. By {@link ElectionTimer#LAST_CONTACT} a follower does so until it
 * holds to that leader no more.
 */
final class LeaderIsKept extends RaftInvariant {
    private static final int NOBODY = -1;
    private static final long LONG_AGO = Long.MIN_VALUE / 2;

    /** When a node last heard a leader, or, if that may have been in an earlier life, when it started. */
    private final long[] heardAt;
    private final int[] heard;
    private final int[] leader;
    private final long[] leaderTerm;
    private final QuorumKeepsLeader quorum;

    /** @param quorum to be told after this, for it must not know of the step yet */
    LeaderIsKept(int nodes, QuorumKeepsLeader quorum) {
        super("leader-is-kept", Part.ENTRIES, Part.OTHER_MESSAGE, Part.EVENTS);
        this.quorum = quorum;
        heardAt = new long[nodes];
        heard = new int[nodes];
        leader = new int[nodes];
        leaderTerm = new long[nodes];
        Arrays.fill(leader, NOBODY);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (!node.options().stickiness()) {
            return;
        }
        int id = node.id();
        if (input == null) {
            heard[id] = NOBODY;
            heardAt[id] = node.disk().hardState().currentTerm() > 0 ? node.localTime() : LONG_AGO;
        }
        if (input instanceof Input.Received received && holdsAgainst(node, received.envelope())) {
            keeps(node, received.envelope(), output);
        }
        for (Event.LeaderChanged changed : events(output, Event.LeaderChanged.class)) {
            leader[id] = changed.leader().isPresent() ? changed.leader().get().value() : NOBODY;
            leaderTerm[id] = changed.term();
        }
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntries append
                && append.term() == leaderTerm[id] && received.envelope().from().value() == leader[id]) {
            heardAt[id] = node.localTime();
            heard[id] = leader[id];
        }
    }

    /** The same of a message's sender; not if the leader itself wants it to lead. */
    private boolean holdsAgainst(Node node, Envelope envelope) {
        return holdsAgainst(node, envelope, node.options().leastElectionTimeout());
    }

    /** Whether it may hold against the sender: where the timeout is adaptive, it goes by one that this does not know. */
    boolean mayHoldAgainst(Node node, Envelope envelope) {
        return holdsAgainst(node, envelope, node.options().mostElectionTimeoutMin());
    }

    private boolean holdsAgainst(Node node, Envelope envelope, long timeout) {
        return !(envelope.message() instanceof Message.RequestVote request && request.transfer())
                && holdsAgainst(node, envelope.from(), timeout);
    }

    /** Whether a leader, itself perhaps, has this node's word against this candidate, as far as this has been told. */
    private boolean holdsAgainst(Node node, ServerId candidate, long timeout) {
        int id = node.id();
        if (!node.options().stickiness()) {
            return false;
        }
        if (node.options().lease() > 0 && heard[id] != candidate.value() && isOfLate(node, timeout)) {
            return true;
        }
        if (leader[id] == NOBODY || leader[id] == candidate.value()) {
            return false;
        }
        if (leader[id] == id) {
            return quorum.isAnswered(node, timeout);
        }
        return node.options().electionTimer() == ElectionTimer.LAST_CONTACT || isOfLate(node, timeout);
    }

    /** Whether this node votes for nobody but this leader now, or, after a restart, for nobody at all. */
    boolean isPromised(Node voter, int to) {
        return isOfLate(voter, voter.options().leastElectionTimeout())
                && (heard[voter.id()] == to || heard[voter.id()] == NOBODY);
    }

    private boolean isOfLate(Node node, long timeout) {
        return node.localTime() - heardAt[node.id()] < timeout;
    }

    private void keeps(Node node, Envelope envelope, Output output) {
        Message message = envelope.message();
        boolean asks = message instanceof Message.PreVote || message instanceof Message.RequestVote;
        if (asks && (grantsVoteOrPreVote(output.send()) || grantsVoteOrPreVote(output.sendAfterWrite())
                || raises(output))) {
            throw violated(node, "the node voted for node " + envelope.from() + " or raised its term while still in"
                    + " contact with leader " + leader[node.id()] + ": " + message);
        }
    }

    private static boolean raises(Output output) {
        return !events(output, Event.TermChanged.class).isEmpty();
    }

    @Override
    public void crashed(Node node) {
        leader[node.id()] = NOBODY;
    }
}
