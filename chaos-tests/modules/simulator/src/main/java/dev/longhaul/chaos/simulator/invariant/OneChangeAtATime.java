package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Thesis 4.1: a leader changes one voter at a time, when the change before is committed, and an entry of its own term: so any two configurations that
 * follow each other share a server in each of their majorities. A server goes by the latest in its log.
 */
final class OneChangeAtATime extends RaftInvariant {
    OneChangeAtATime() {
        super("one-change-at-a-time", Part.values());
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        List<Entry> log = node.disk().log();
        List<Entry> added = appended(output);
        boolean same = output.write().isEmpty() || output.write().get().truncateFrom().isEmpty()
                && output.write().get().snapshot().isEmpty();
        if (same && added.isEmpty() && node.disk().snapshot().lastIncludedIndex() <= log.size()) {
            hold(node.configuration().equals(Voters.latest(node, log, log.size())), node,
                    () -> "the node uses the membership " + node.configuration()
                            + ", which is not the latest one in its log");
        }
        for (Entry entry : added) {
            if (entry.kind() == Entry.Kind.CONFIGURATION && node.leads()) {
                changed(node, log, entry);
            }
        }
    }

    private void changed(Node node, List<Entry> log, Entry entry) {
        Configuration before = Voters.latest(node, log, log.size());
        Set<ServerId> differ = new TreeSet<>(voters(before));
        Set<ServerId> after = voters(Configuration.of(entry.command()));
        differ.removeAll(after);
        after.removeAll(voters(before));
        hold(differ.size() + after.size() <= 1, node, () -> "the leader added " + after + " and removed " + differ
                + " in a single membership change");
        boolean ownTerm = false;
        for (int i = log.size() - 1; i >= 0; i--) {
            Entry one = log.get(i);
            ownTerm |= one.term() == entry.term() && Voters.hold(before, node, one);
            if (one.kind() == Entry.Kind.CONFIGURATION) {
                hold(Voters.hold(before, node, one), node,
                        () -> "the leader changed the membership before the previous change, at index " + one.index()
                                + ", was committed");
                break;
            }
        }
        hold(ownTerm || hasOwnTerm(before, node, log, entry.term()), node,
                () -> "the leader changed the membership before committing an entry of its own term");
    }

    private static boolean hasOwnTerm(Configuration before, Node node, List<Entry> log, long term) {
        for (int i = log.size() - 1; i >= 0 && log.get(i).term() == term; i--) {
            if (Voters.hold(before, node, log.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static Set<ServerId> voters(Configuration configuration) {
        Set<ServerId> voters = new TreeSet<>(configuration.members().keySet());
        voters.removeIf(server -> !configuration.votes(server));
        return voters;
    }
}
