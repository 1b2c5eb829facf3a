package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import java.util.BitSet;

/**
 * Thesis 9.6: where PreVote is on, whoever stands for a term was promised the votes of a majority for that term, or was told to stand by its leader;
 * where it is off, nobody asks.
 */
final class AskedFirst extends RaftInvariant {
    private final long[] asked;
    private final BitSet[] willing;

    AskedFirst(int nodes) {
        super("asked-first", Part.OTHER_MESSAGE, Part.EVENTS);
        asked = new long[nodes];
        willing = new BitSet[nodes];
        for (int node = 0; node < nodes; node++) {
            willing[node] = new BitSet();
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (!node.options().preVote()) {
            for (int i = 0; i < output.events().size(); i++) {
                hold(!(output.events().get(i) instanceof Event.RoleChanged changed)
                        || changed.role() != RoleName.PRE_CANDIDATE, node,
                        () -> "the node requested pre-votes although PreVote is off");
            }
            return;
        }
        int id = node.id();
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.PreVoteReply reply && reply.voteGranted()) {
            askedFor(id, reply.requestTerm());
            if (asked[id] == reply.requestTerm()) {
                willing[id].set(received.envelope().from().value());
            }
        }
        for (Event.TermChanged changed : events(output, Event.TermChanged.class)) {
            if (stands(output, changed.term())) {
                askedFor(id, changed.term());
                willing[id].set(id);
                boolean told = input instanceof Input.Received order
                        && order.envelope().message() instanceof Message.TimeoutNow;
                hold(told || willing[id].cardinality() > node.members() / 2, node,
                        () -> "the node started an election for term " + changed.term() + " with pre-votes only from "
                                + willing[id]);
            }
        }
    }

    private void askedFor(int id, long term) {
        if (term > asked[id]) {
            asked[id] = term;
            willing[id].clear();
        }
    }

    private static boolean stands(Output output, long term) {
        return output.events().stream().anyMatch(event -> event instanceof Event.RoleChanged changed
                && changed.term() == term && changed.role() == RoleName.CANDIDATE);
    }

    @Override
    public void crashed(Node node) {
        asked[node.id()] = 0;
        willing[node.id()].clear();
    }
}
