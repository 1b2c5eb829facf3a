package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Section 8: a client's write is acknowledged when its entry is committed and applied there; a read sees every write that was acknowledged
 * to anybody before the read was asked for.
 */
final class AcknowledgedIsCommitted extends RaftInvariant {
    private final Commits commits;
    /** Per node: of each request under way, how many entries were acknowledged when it came. */
    private final List<Map<Long, Long>> asked = new ArrayList<>();
    private final long[] applied;
    private long acknowledged;

    AcknowledgedIsCommitted(Commits commits, int nodes) {
        super("acknowledged-is-committed", Part.REQUEST, Part.WRITES, Part.APPLIES, Part.REPLIES);
        this.commits = commits;
        applied = new long[nodes];
        for (int node = 0; node < nodes; node++) {
            asked.add(new HashMap<>());
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (input instanceof Input.Read read) {
            asked.get(node.id()).put(read.request().value(), acknowledged);
        }
        Snapshot restored = restored(node, input, output);
        if (restored != null) {
            applied[node.id()] = restored.lastIncludedIndex();
        }
        if (!output.apply().isEmpty()) {
            applied[node.id()] = output.apply().get(output.apply().size() - 1).index();
        }
        for (int i = 0; i < output.replies().size(); i++) {
            if (output.replies().get(i) instanceof Reply.Done done) {
                done(node, done);
            } else if (output.replies().get(i) instanceof Reply.MayRead read) {
                reads(node, asked.get(node.id()).remove(read.request().value()), read.kind());
            } else {
                asked.get(node.id()).remove(output.replies().get(i).request().value());
            }
        }
    }

    private void reads(Node node, long before, ReadKind kind) {
        if (applied[node.id()] < before) {
            throw violated(node, "the node served a " + kind + " read with only " + applied[node.id()]
                    + " entries applied, but " + before + " were acknowledged before the read began");
        }
    }

    private void done(Node node, Reply.Done done) {
        Long before = asked.get(node.id()).remove(done.request().value());
        if (before != null) {
            reads(node, before, ReadKind.LOG);
        }
        if (done.index() > commits.last()) {
            throw violated(node, "the node acknowledged entry " + done.index() + ", but only " + commits.last()
                    + " entries are committed");
        }
        if (done.index() > applied[node.id()]) {
            throw violated(node, "the node acknowledged entry " + done.index() + ", but has applied only "
                    + applied[node.id()] + " entries");
        }
        if (before == null) {
            acknowledged = Math.max(acknowledged, done.index());
        }
    }

    @Override
    public void crashed(Node node) {
        asked.get(node.id()).clear();
        applied[node.id()] = 0;
    }
}
