package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;

/** Section 7: a snapshot says what the entries make that it stands for; and so does a state machine that began with one. */
final class SnapshotEqualsLog extends RaftInvariant {
    /** Nodes whose state machine begins with a snapshot in the step before their next. */
    private final boolean[] restored;

    SnapshotEqualsLog(int nodes) {
        super("snapshot-equals-log", Part.values());
        restored = new boolean[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        if (restored[id]) {
            restored[id] = false;
            hold(node.holdsWhatItsLogSays(), node,
                    () -> "the node restored a snapshot whose state differs from the log");
        }
        if (input instanceof Input.SnapshotTaken) {
            hold(node.snapshotSaysWhatItsLogSays(), node,
                    () -> "the node took a snapshot whose state differs from the log");
        }
        restored[id] = restored(node, input, output) != null;
    }

    @Override
    public void crashed(Node node) {
        restored[node.id()] = false;
    }
}
