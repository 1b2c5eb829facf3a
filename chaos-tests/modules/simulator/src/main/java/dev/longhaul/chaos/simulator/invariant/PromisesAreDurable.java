package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.chaos.simulator.SimDisk;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Figure 2, "updated on stable storage before responding to RPCs": nothing is promised that a power cut could take back. */
final class PromisesAreDurable extends RaftInvariant {
    /** Of snapshots under way, by the entry that each ends with. */
    private final Map<Long, Long> sizes = new HashMap<>();

    PromisesAreDurable() {
        super("promises-are-durable", Part.OTHER_MESSAGE);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.InstallSnapshot install) {
            sizes.put(install.chunk().snapshot().lastIncludedIndex(), install.chunk().snapshot().size());
        }
    }

    @Override
    public void left(Node node, Envelope envelope) {
        Message message = envelope.message();
        if (message instanceof Message.AppendEntriesReply reply) {
            acknowledged(node, reply);
        } else if (message instanceof Message.RequestVoteReply reply) {
            if (reply.voteGranted()) {
                voted(node, reply.term(), envelope.to());
            }
        } else if (message instanceof Message.RequestVote request) {
            voted(node, request.term(), new ServerId(node.id()));
        } else if (message instanceof Message.InstallSnapshotReply reply) {
            installed(node, reply);
        }
    }

    /** What was acknowledged to a leader whose term is over may be gone already: the leader after it has taken it away. */
    private void acknowledged(Node node, Message.AppendEntriesReply reply) {
        SimDisk disk = node.disk();
        long term = disk.durableState().currentTerm();
        if (term < reply.term()) {
            throw violated(node, "the node responded in term " + reply.term() + ", but its durable term is " + term);
        }
        if (reply.success() && term == reply.term() && disk.durableLog().size() < reply.matchIndex()) {
            throw violated(node, "the node acknowledged " + reply.matchIndex() + " entries, but only "
                    + disk.durableLog().size() + " are durable");
        }
    }

    /** Whoever has all of a snapshot has all that it stands for. */
    private void installed(Node node, Message.InstallSnapshotReply reply) {
        boolean whole = reply.nextOffset() == sizes.getOrDefault(reply.lastIncludedIndex(), -1L);
        if (whole && node.disk().durableLog().size() < reply.lastIncludedIndex()) {
            throw violated(node, "the node sent " + reply + ", but only " + node.disk().durableLog().size()
                    + " entries are durable");
        }
    }

    private void voted(Node node, long term, ServerId whom) {
        HardState durable = node.disk().durableState();
        boolean kept = durable.currentTerm() > term
                || durable.currentTerm() == term && durable.votedFor().equals(Optional.of(whom));
        if (!kept) {
            throw violated(node, "the node voted for node " + whom + " in term " + term + ", but its durable state is "
                    + durable);
        }
        int entries = node.disk().durableLog().size();
        hold(entries >= node.disk().lost(), node, () -> "the node voted for node " + whom + " with a log of " + entries
                + " entries, but may have acknowledged " + node.disk().lost() + " before it lost its data");
    }
}
