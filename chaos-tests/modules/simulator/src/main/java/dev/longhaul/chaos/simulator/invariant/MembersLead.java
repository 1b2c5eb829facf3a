package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.List;

/**
 * Thesis 4.2.2: neither a learner stands for election nor who is no member; a leader that is removed leads, or stands again, only until that is committed. A
 * witness may lead, but takes no commands.
 */
final class MembersLead extends RaftInvariant {
    MembersLead() {
        super("members-lead", Part.EVENTS, Part.WRITES, Part.APPLIES);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        boolean leads = node.leads();
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads = changed.role() == RoleName.LEADER;
            hold(changed.role() == RoleName.FOLLOWER || mayStand(node) || isWitness(node), node,
                    () -> "the node became " + changed.role().text() + ", which the membership "
                            + node.configuration() + " does not allow");
        }
        hold(!leads || !isWitness(node) || !(input instanceof Input.Propose) || output.write().isEmpty(), node,
                () -> "the node accepted a command although it is a witness");
        for (int i = 0; leads && i < output.apply().size(); i++) {
            Entry entry = output.apply().get(i);
            if (entry.kind() == Entry.Kind.CONFIGURATION) {
                Configuration committed = Configuration.of(entry.command());
                hold(mayLead(node, committed) || isWitness(node, committed) || !committed.equals(node.configuration()),
                        node,
                        () -> "the node remained leader after committing a membership in which it may not lead: "
                                + committed);
            }
        }
    }

    /** By the latest members, or by those before while the latest may not be committed. */
    private static boolean mayStand(Node node) {
        if (mayLead(node, node.configuration())) {
            return true;
        }
        List<Entry> log = node.disk().log();
        for (int i = log.size(); i > node.lastApplied(); i--) {
            if (log.get(i - 1).kind() == Entry.Kind.CONFIGURATION && mayLead(node, Voters.latest(node, log, i - 1))) {
                return true;
            }
        }
        return false;
    }

    /** By the latest members that give it a vote, while those after them may not be committed. */
    private static boolean isWitness(Node node) {
        ServerId id = new ServerId(node.id());
        Configuration members = node.configuration();
        List<Entry> log = node.disk().log();
        for (int i = log.size(); i > node.lastApplied() && !members.votes(id); i--) {
            if (log.get(i - 1).kind() == Entry.Kind.CONFIGURATION) {
                members = Voters.latest(node, log, i - 1);
            }
        }
        return isWitness(node, members);
    }

    private static boolean isWitness(Node node, Configuration configuration) {
        Configuration.Member own = configuration.members().get(new ServerId(node.id()));
        return own != null && own.kind() == Configuration.Kind.WITNESS;
    }

    private static boolean mayLead(Node node, Configuration configuration) {
        Configuration.Member own = configuration.members().get(new ServerId(node.id()));
        return own != null && own.kind() == Configuration.Kind.VOTER;
    }
}
