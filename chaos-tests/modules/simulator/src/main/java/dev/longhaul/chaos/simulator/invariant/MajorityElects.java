package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Section 5.2: a candidate leads as soon as a majority, its own vote included, has voted for it in its term; and whoever was promised the votes of a
 * majority stands (thesis 9.6). Not all are needed: some may be dead. So all are asked, and nobody leads without.
 */
final class MajorityElects extends RaftInvariant {
    private final RoleName[] role;
    /** The term that is stood for, or asked about. */
    private final long[] term;
    private final BitSet[] granted;

    MajorityElects(int nodes) {
        super("majority-elects", Part.OTHER_MESSAGE, Part.NEWS, Part.TIME, Part.EVENTS);
        role = new RoleName[nodes];
        term = new long[nodes];
        granted = new BitSet[nodes];
        for (int node = 0; node < nodes; node++) {
            role[node] = RoleName.FOLLOWER;
            granted[node] = new BitSet();
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        if (input instanceof Input.Received received) {
            count(id, received.envelope());
        } else if (input instanceof Input.Persisted && role[id] == RoleName.CANDIDATE
                && node.disk().durableState().equals(new HardState(term[id], Optional.of(new ServerId(id))))) {
            granted[id].set(id);
        }
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            hold(changed.role() != RoleName.LEADER || granted[id].cardinality() > node.members() / 2, node,
                    () -> "the node became leader in term " + changed.term() + " with votes only from "
                            + granted[id]);
            if (changed.role() == RoleName.CANDIDATE) {
                asksAll(node, output.sendAfterWrite(), Message.RequestVote.class);
            }
            role[id] = changed.role();
            term[id] = changed.role() == RoleName.PRE_CANDIDATE ? changed.term() + 1 : changed.term();
            granted[id].clear();
        }
        if (role[id] == RoleName.PRE_CANDIDATE && asks(output)) {
            asksAll(node, output.send(), Message.PreVote.class);
            granted[id].clear();
            granted[id].set(id);
        }
        boolean stands = role[id] == RoleName.PRE_CANDIDATE || role[id] == RoleName.CANDIDATE;
        if (stands && granted[id].cardinality() > node.members() / 2) {
            throw violated(node, "the node remained a " + role[id] + " for term " + term[id]
                    + " although it has a quorum of votes from " + granted[id]);
        }
    }

    /** It may ask anew, and does not tell a new role then. */
    private static boolean asks(Output output) {
        return !output.send().isEmpty() && output.send().get(0).message() instanceof Message.PreVote;
    }

    private void asksAll(Node node, List<Envelope> envelopes, Class<? extends Message> question) {
        BitSet asked = new BitSet();
        envelopes.stream().filter(envelope -> question.isInstance(envelope.message()))
                .forEach(envelope -> asked.set(envelope.to().value()));
        hold(asked.cardinality() == node.members() - 1, node, () -> "the node requested votes only from " + asked
                + ", not from all other nodes");
    }

    private void count(int id, Envelope envelope) {
        boolean grants = role[id] == RoleName.CANDIDATE
                && envelope.message() instanceof Message.RequestVoteReply vote && vote.voteGranted()
                && vote.term() == term[id]
                || role[id] == RoleName.PRE_CANDIDATE
                        && envelope.message() instanceof Message.PreVoteReply promise && promise.voteGranted()
                        && promise.requestTerm() == term[id];
        if (grants) {
            granted[id].set(envelope.from().value());
        }
    }

    @Override
    public void crashed(Node node) {
        role[node.id()] = RoleName.FOLLOWER;
    }
}
