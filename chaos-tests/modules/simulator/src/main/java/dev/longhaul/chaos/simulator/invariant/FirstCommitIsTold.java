package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Snapshot;
import java.util.List;

/** What failovers are measured by: once in a term a server tells that the first entry of it is committed, and which one that is, before it applies it. */
final class FirstCommitIsTold extends RaftInvariant {
    private final Commits commits;
    /** The last term in which each node told. */
    private final long[] told;

    FirstCommitIsTold(Commits commits, int nodes) {
        super("first-commit-is-told", Part.EVENTS, Part.WRITES, Part.APPLIES);
        this.commits = commits;
        told = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        Snapshot restored = restored(node, input, output);
        if (restored != null) {
            // which entry was the first is not known to who has the snapshot alone
            told[id] = Math.max(told[id], restored.lastIncludedTerm());
        }
        for (Event.FirstCommit first : events(output, Event.FirstCommit.class)) {
            hold(first.term() == commits.term(node, output) && first.term() > told[id]
                    && isFirst(node, output, first), node,
                    () -> "the node emitted an unexpected " + first + "; its previous FirstCommit was for term "
                            + told[id]);
            told[id] = first.term();
        }
        if (!output.apply().isEmpty()) {
            long last = output.apply().get(output.apply().size() - 1).term();
            if (last > told[id] && last >= commits.term(node, output)) {
                throw violated(node, "the node applied entries of term " + last
                        + " without emitting FirstCommit for that term");
            }
        }
    }

    private static boolean isFirst(Node node, Output output, Event.FirstCommit first) {
        return term(node, output, first.index()) == first.term()
                && (first.index() == 1 || term(node, output, first.index() - 1) < first.term());
    }

    /** Term of an entry of the log after the step; 0 where there is none. */
    private static long term(Node node, Output output, long index) {
        List<Entry> log = node.disk().log();
        if (output.write().isPresent()) {
            List<Entry> append = output.write().get().append();
            long before = append.isEmpty() ? log.size() : append.get(0).index() - 1;
            if (index > before && index - before <= append.size()) {
                return append.get((int) (index - before - 1)).term();
            }
        }
        return index < 1 || index > log.size() ? 0 : log.get((int) index - 1).term();
    }

    @Override
    public void crashed(Node node) {
        told[node.id()] = 0;
    }
}
