package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Reply;

/**
 * Thesis 6.4.1: whenever a leader reads by its lease, a majority, itself included, votes for nobody else at that moment, by the clocks of each; and it
 * has told nobody in its term to stand in its place. The moment is that of the question: what it allows may be read later, by whomever.
 */
final class LeaseIsPromised extends RaftInvariant {
    private final LeaderIsKept kept;
    private final boolean[] ordered;

    LeaseIsPromised(LeaderIsKept kept, int nodes) {
        super("lease-is-promised", Part.EVENTS, Part.SENDS, Part.REPLIES);
        this.kept = kept;
        ordered = new boolean[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (node.options().lease() == 0) {
            return;
        }
        for (int i = 0; i < output.replies().size(); i++) {
            if (output.replies().get(i) instanceof Reply.MayRead read && read.kind() == ReadKind.LEASE
                    && input instanceof Input.Read asked && asked.request().equals(read.request())) {
                judge(node);
            }
        }
        for (int i = 0; i < output.send().size(); i++) {
            ordered[node.id()] |= output.send().get(i).message() instanceof Message.TimeoutNow;
        }
        for (int i = 0; i < output.events().size(); i++) {
            ordered[node.id()] &= !(output.events().get(i) instanceof Event.RoleChanged);
        }
    }

    private void judge(Node node) {
        hold(!ordered[node.id()], node, () -> "the leader served a lease read after starting a leadership transfer");
        long promised = node.all().stream().filter(one -> one == node || kept.isPromised(one, node.id())).count();
        hold(promised > node.members() / 2, node,
                () -> "the leader served a lease read although only " + promised + " of " + node.members()
                        + " nodes honor its lease");
    }

    @Override
    public void crashed(Node node) {
        ordered[node.id()] = false;
    }
}
