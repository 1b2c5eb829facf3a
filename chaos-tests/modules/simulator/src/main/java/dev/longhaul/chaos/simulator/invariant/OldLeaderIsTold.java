package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;

/** Figure 2, AppendEntries step 1: a leader of the past is answered with the present term, or it would never learn that it is (etcd pull request 5468). */
final class OldLeaderIsTold extends RaftInvariant {
    private final long[] term;

    OldLeaderIsTold(int nodes) {
        super("old-leader-is-told", Part.ENTRIES, Part.EVENTS);
        term = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        if (input == null) {
            term[id] = node.disk().hardState().currentTerm();
        }
        for (Event.TermChanged changed : events(output, Event.TermChanged.class)) {
            term[id] = changed.term();
        }
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntries append && append.term() < term[id]
                && !told(output, term[id])) {
            throw violated(node, "the node did not report its term " + term[id] + " to the stale leader of term "
                    + append.term());
        }
    }

    private static boolean told(Output output, long term) {
        return output.sendAfterWrite().stream().anyMatch(
                envelope -> envelope.message() instanceof Message.AppendEntriesReply reply && reply.term() == term);
    }
}
