package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.List;

/** Section 5.3 with thesis 3.8: what is applied anywhere is durable on a majority. */
final class CommittedOnQuorum extends RaftInvariant {
    private long known;

    CommittedOnQuorum() {
        super("committed-on-quorum", Part.APPLIES);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (int i = 0; i < output.apply().size(); i++) {
            Entry entry = output.apply().get(i);
            if (entry.index() > known) {
                known = entry.index();
                durable(node, entry);
            }
        }
    }

    private void durable(Node node, Entry entry) {
        Configuration members = node.initialConfiguration();
        int holders = 0;
        for (Node one : node.all()) {
            List<Entry> log = one.disk().durableLog();
            if (members.votes(new ServerId(one.id())) && log.size() >= entry.index()
                    && log.get((int) entry.index() - 1).equals(entry)) {
                holders++;
            }
        }
        if (holders <= members.voters() / 2) {
            throw violated(node, "the node applied " + entry + ", which is durable on only " + holders + " of "
                    + members.voters() + " nodes");
        }
    }
}
