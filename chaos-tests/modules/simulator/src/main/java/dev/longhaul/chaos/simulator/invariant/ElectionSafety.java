package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import java.util.HashMap;
import java.util.Map;

/** Election Safety (Figure 3): at most one leader can be elected in a given term. */
final class ElectionSafety extends RaftInvariant {
    private final Map<Long, Integer> leaders = new HashMap<>();

    ElectionSafety() {
        super("election-safety", Part.EVENTS);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            if (changed.role() == RoleName.LEADER) {
                Integer before = leaders.putIfAbsent(changed.term(), node.id());
                hold(before == null, node, () -> "the node became leader in term " + changed.term()
                        + ", which already had node " + before + " as its leader");
            }
        }
    }
}
