package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Reply;
import java.util.Arrays;
import java.util.List;

/**
 * Thesis 3.10: a leader tells only a server that has all of its log to stand in its place, and takes no command from when it was told to hand its
 * leadership on; and only who was told to so in its present term asks for votes against a leader that is heard (thesis 4.2.3).
 */
final class TransferIsOrdered extends RaftInvariant {
    private static final long NEVER = Long.MIN_VALUE;

    /** By when a node has handed on its leadership, or goes on; by its clock. */
    private final long[] until;

    TransferIsOrdered(int nodes) {
        super("transfer-is-ordered", Part.REQUEST, Part.SENDS);
        until = new long[nodes];
        Arrays.fill(until, NEVER);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (int i = 0; i < output.sendAfterWrite().size(); i++) {
            if (output.sendAfterWrite().get(i).message() instanceof Message.RequestVote request && request.transfer()) {
                hold(input instanceof Input.Received received
                        && received.envelope().message() instanceof Message.TimeoutNow order
                        && order.term() == request.term() - 1, node,
                        () -> "the node requested votes for term " + request.term() + " as a leadership transfer after "
                                + input + ", without a matching TimeoutNow");
            }
        }
        for (int i = 0; i < output.send().size(); i++) {
            if (output.send().get(i).message() instanceof Message.TimeoutNow) {
                ordered(node, output.send().get(i), output);
            }
        }
        if (input instanceof Input.TransferLeadership) {
            boolean begun = output.replies().stream()
                    .noneMatch(reply -> reply instanceof Reply.NotLeader || reply instanceof Reply.Refused);
            until[node.id()] = begun ? node.localTime() + node.options().electionTimeoutMax() : until[node.id()];
        } else if (input instanceof Input.Propose && output.write().isPresent()) {
            hold(output.write().get().append().isEmpty() || node.localTime() >= until[node.id()], node,
                    () -> "the leader accepted a command during a leadership transfer");
        } else if (!node.leads()) {
            until[node.id()] = NEVER;
        }
    }

    private void ordered(Node node, Envelope order, Output output) {
        List<Entry> own = node.disk().log();
        Node target = node.all().get(order.to().value());
        boolean behind = target.disk().hardState().currentTerm() == order.message().term()
                && target.disk().log().size() < own.size();
        hold(!behind && (output.write().isEmpty() || output.write().get().append().isEmpty()), node,
                () -> "the leader sent TimeoutNow to node " + target.id() + ", which has only "
                        + target.disk().log().size() + " of " + own.size() + " entries");
    }

    @Override
    public void crashed(Node node) {
        until[node.id()] = NEVER;
    }
}
