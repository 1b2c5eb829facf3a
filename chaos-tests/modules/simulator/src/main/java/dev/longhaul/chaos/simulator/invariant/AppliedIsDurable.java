package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import java.util.List;

/** Thesis 10.2.1: a state machine does not run ahead of its own durable log. */
final class AppliedIsDurable extends RaftInvariant {
    AppliedIsDurable() {
        super("applied-is-durable", Part.APPLIES);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        List<Entry> durable = node.disk().durableLog();
        for (int i = 0; i < output.apply().size(); i++) {
            Entry entry = output.apply().get(i);
            if (entry.index() > durable.size() || !durable.get((int) entry.index() - 1).equals(entry)) {
                throw violated(node, "the node applied " + entry + ", which is not in its durable log of "
                        + durable.size() + " entries");
            }
        }
    }
}
