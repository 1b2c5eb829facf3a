package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Snapshot;

/** Figure 2: currentTerm rises over all lives; in one life commitIndex and lastApplied only rise, and entries are applied one after the other. */
final class Monotonic extends RaftInvariant {
    private final long[] term;
    private final long[] commit;
    private final long[] applied;

    Monotonic(int nodes) {
        super("monotonic", Part.EVENTS, Part.WRITES, Part.APPLIES);
        term = new long[nodes];
        commit = new long[nodes];
        applied = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        for (Event.TermChanged changed : events(output, Event.TermChanged.class)) {
            hold(changed.term() > term[id], node,
                    () -> "the node's term changed from " + term[id] + " to " + changed.term()
                            + " instead of increasing");
            term[id] = changed.term();
        }
        Snapshot restored = restored(node, input, output);
        if (restored != null) {
            hold(restored.lastIncludedIndex() >= applied[id], node,
                    () -> "the node restored a snapshot that ends at entry " + restored.lastIncludedIndex()
                            + " after it had applied entry " + applied[id]);
            applied[id] = restored.lastIncludedIndex();
        }
        for (int i = 0; i < output.apply().size(); i++) {
            Entry entry = output.apply().get(i);
            if (entry.index() != applied[id] + 1) {
                throw violated(node, "the node applied " + entry + " out of order, after entry " + applied[id]);
            }
            applied[id] = entry.index();
        }
    }

    @Override
    public void left(Node node, Envelope envelope) {
        if (envelope.message() instanceof Message.AppendEntries append) {
            if (append.leaderCommit() < commit[node.id()]) {
                throw violated(node, "the leader sent commit index " + append.leaderCommit()
                        + " after it had sent commit index " + commit[node.id()]);
            }
            commit[node.id()] = append.leaderCommit();
        }
    }

    @Override
    public void crashed(Node node) {
        commit[node.id()] = 0;
        applied[node.id()] = 0;
        // a term that was never synced may be forgotten; what was promised in it is checked by others
        term[node.id()] = Math.min(term[node.id()], node.disk().durableState().currentTerm());
    }
}
