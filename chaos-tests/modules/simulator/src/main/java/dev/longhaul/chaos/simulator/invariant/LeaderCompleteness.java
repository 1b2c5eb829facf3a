package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import java.util.List;

/** Leader Completeness (Figure 3): what was committed in a term is in the logs of the leaders of all higher terms. */
final class LeaderCompleteness extends RaftInvariant {
    private final Commits commits;

    LeaderCompleteness(Commits commits) {
        super("leader-completeness", Part.EVENTS);
        this.commits = commits;
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            if (changed.role() == RoleName.LEADER) {
                complete(node, changed.term());
            }
        }
    }

    private void complete(Node node, long term) {
        List<Entry> log = node.disk().log();
        for (long index = commits.last(); index >= 1; index--) {
            Commits.Commit commit = commits.at(index);
            if (commit.term() < term
                    && (log.size() < index || !log.get((int) index - 1).equals(commit.entry()))) {
                throw violated(node, "the node became leader in term " + term + " without " + commit.entry()
                        + ", which was committed in term " + commit.term());
            }
        }
    }
}
