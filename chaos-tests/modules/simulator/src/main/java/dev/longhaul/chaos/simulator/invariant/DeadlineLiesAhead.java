package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;

/** The contract of {@link Output#deadline}: one that was reached is followed by a later one, or the driver would turn round at one moment for ever. */
final class DeadlineLiesAhead extends RaftInvariant {
    DeadlineLiesAhead() {
        super("deadline-lies-ahead", Part.TIME);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (input instanceof Input.DeadlineReached && output.deadline() <= node.localTime()) {
            throw violated(node, "the node woke at " + node.localTime() + " and set its next deadline to "
                    + output.deadline() + ", which is not in the future");
        }
    }
}
