package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;

/** A node says nothing that a power cut could make untrue. */
final class ToldIsDurable extends PaxosInvariant {
    @Override
    public String name() {
        return "told-is-durable";
    }

    @Override
    public void told(PaxosNode node, Message.State message) {
        Held durable = node.disk().durable(message.key());
        hold(Growth.covers(durable, message.held()), node, () -> "the node sent the state " + message.held()
                + ", but its durable state is only " + durable);
    }
}
