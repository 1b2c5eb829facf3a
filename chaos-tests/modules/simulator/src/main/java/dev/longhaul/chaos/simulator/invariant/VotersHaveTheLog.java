package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.List;

/** Thesis 4.2.1: a server counts in majorities only when it has got the log, at least up to the last change of members before. */
final class VotersHaveTheLog extends RaftInvariant {
    VotersHaveTheLog() {
        super("voters-have-the-log", Part.WRITES);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        List<Entry> added = appended(output);
        for (int i = 0; node.leads() && i < added.size(); i++) {
            if (added.get(i).kind() == Entry.Kind.CONFIGURATION) {
                changed(node, Configuration.of(added.get(i).command()));
            }
        }
    }

    private void changed(Node node, Configuration next) {
        List<Entry> log = node.disk().log();
        Configuration before = Voters.latest(node, log, log.size());
        long due = log.size();
        while (due > 0 && log.get((int) due - 1).kind() != Entry.Kind.CONFIGURATION) {
            due--;
        }
        for (ServerId server : next.members().keySet()) {
            int has = node.all().get(server.value()).disk().durableLog().size();
            long wanted = due;
            hold(!next.votes(server) || before.votes(server) || before.members().containsKey(server) && has >= wanted,
                    node, () -> "the leader made n" + server + " a voter when that node had " + has + " of the "
                            + wanted + " required entries");
        }
    }
}
