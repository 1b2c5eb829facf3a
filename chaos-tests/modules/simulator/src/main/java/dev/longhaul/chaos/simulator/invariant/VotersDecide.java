package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.HashSet;
import java.util.Set;

/**
 * Thesis 4.1 and 4.2: where members change, whoever leads was elected by a majority of the voters that it knows, and what it says is committed is
 * durable on one. Neither learners count nor a leader that is a member no more.
 */
final class VotersDecide extends RaftInvariant {
    /** A vote that was given: by whom, to whom, in which term. */
    private record Vote(ServerId from, ServerId to, long term) {}

    private final Set<Vote> votes = new HashSet<>();
    private final long[] told;

    VotersDecide(int nodes) {
        super("voters-decide", Part.EVENTS);
        told = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        ServerId own = new ServerId(node.id());
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            if (changed.role() == RoleName.LEADER) {
                told[node.id()] = 0;
                hold(Voters.majority(node.configuration(),
                        voter -> voter.equals(own) || votes.contains(new Vote(voter, own, changed.term()))), node,
                        () -> "the node became leader in term " + changed.term() + " without votes from a quorum of "
                                + node.configuration());
            }
        }
    }

    @Override
    public void left(Node node, Envelope envelope) {
        if (envelope.message() instanceof Message.RequestVoteReply reply && reply.voteGranted()) {
            votes.add(new Vote(envelope.from(), envelope.to(), reply.term()));
        } else if (envelope.message() instanceof Message.AppendEntries append
                && append.leaderCommit() > told[node.id()]
                && append.leaderCommit() <= node.disk().log().size()) {
            told[node.id()] = append.leaderCommit();
            Entry entry = node.disk().log().get((int) append.leaderCommit() - 1);
            hold(entry.term() != append.term() || Voters.hold(node.configuration(), node, entry)
                    || Voters.hold(Voters.latest(node, node.disk().log(), (int) append.leaderCommit()), node, entry),
                    node, () -> "the leader reported " + entry + " as committed, but no quorum of "
                            + node.configuration() + " has stored it");
        }
    }

    @Override
    public void crashed(Node node) {
        told[node.id()] = 0;
    }
}
