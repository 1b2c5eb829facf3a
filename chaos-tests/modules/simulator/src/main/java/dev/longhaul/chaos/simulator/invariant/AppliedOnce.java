package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.chaos.simulator.SessionCommands;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Sessions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Thesis 6.3: a command of a session that is in the log again, since its client got no answer, changes nothing at any node. */
final class AppliedOnce extends RaftInvariant {
    private record Command(long session, long number) {}

    /** The first entry of each command. */
    private final Map<Command, Long> first = new HashMap<>();
    /** Per node: entries that it applied in the step before, and that must have changed nothing. */
    private final List<List<Long>> again = new ArrayList<>();

    AppliedOnce(int nodes) {
        super("applied-once", Part.values());
        for (int node = 0; node < nodes; node++) {
            again.add(new ArrayList<>());
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        List<Long> own = again.get(node.id());
        for (long index : own) {
            hold(!node.isChangedBy(index), node,
                    () -> "the node applied the command at index " + index + " a second time");
        }
        own.clear();
        if (output.apply().isEmpty()) {
            return;
        }
        for (Entry entry : output.apply()) {
            SessionCommands.of(entry).map(AppliedOnce::command).ifPresent(command -> {
                if (first.computeIfAbsent(command, any -> entry.index()) < entry.index()) {
                    own.add(entry.index());
                }
            });
        }
    }

    private static Command command(Sessions.Once once) {
        return new Command(once.session(), once.number());
    }

    @Override
    public void crashed(Node node) {
        again.get(node.id()).clear();
    }
}
