package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.Snapshot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Figure 2, matchIndex "initialized to 0, increases monotonically": it is the highest that the follower has acknowledged in this term, whatever
 * arrives late; seen from outside in the prevLogIndex of a leader's heartbeats. Nor does a follower take back what it has verified in a term.
 */
final class MatchIsMonotonic extends RaftInvariant {
    /** The term that a node leads, else 0. */
    private final long[] leads;
    private final long[][] match;
    /** Up to where a node's log agrees with that of the leader of a term. */
    private final long[] verified;
    private final long[] verifiedTerm;
    /** Of snapshots under way, by the entry that each ends with: what is answered to the last part. */
    private final Map<Long, Long> sizes = new HashMap<>();

    MatchIsMonotonic(int nodes) {
        super("match-is-monotonic", Part.ENTRIES, Part.ANSWER, Part.OTHER_MESSAGE, Part.EVENTS, Part.SENDS);
        leads = new long[nodes];
        match = new long[nodes][nodes];
        verified = new long[nodes];
        verifiedTerm = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER ? changed.term() : 0;
            Arrays.fill(match[id], 0);
        }
        if (leads[id] == 0) {
            if (input instanceof Input.Received received
                    && received.envelope().message() instanceof Message.AppendEntries append) {
                acknowledges(node, append, output);
            }
            return;
        }
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntriesReply reply
                && reply.term() == leads[id] && reply.success()) {
            int from = received.envelope().from().value();
            match[id][from] = Math.max(match[id][from], reply.matchIndex());
        } else if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.InstallSnapshotReply reply
                && reply.term() == leads[id]
                && reply.nextOffset() == sizes.getOrDefault(reply.lastIncludedIndex(), -1L)) {
            int from = received.envelope().from().value();
            match[id][from] = Math.max(match[id][from], reply.lastIncludedIndex());
        }
        for (int i = 0; i < output.send().size(); i++) {
            Envelope envelope = output.send().get(i);
            int to = envelope.to().value();
            if (envelope.message() instanceof Message.InstallSnapshot install) {
                Snapshot sent = install.chunk().snapshot();
                sizes.put(sent.lastIncludedIndex(), sent.size());
            }
            // the beginning of the log stands for what a snapshot does
            boolean compacted = node.disk().snapshot().lastIncludedIndex() > match[id][to];
            if (envelope.message() instanceof Message.AppendEntries append && append.entries().isEmpty()
                    && append.prevLogIndex() != match[id][to] && (append.prevLogIndex() != 0 || !compacted)) {
                throw violated(node, "the leader assumed match index " + append.prevLogIndex() + " for node " + to
                        + ", which has acknowledged " + match[id][to] + " entries in this term");
            }
        }
    }

    private void acknowledges(Node node, Message.AppendEntries append, Output output) {
        int id = node.id();
        for (int i = 0; i < output.sendAfterWrite().size(); i++) {
            if (output.sendAfterWrite().get(i).message() instanceof Message.AppendEntriesReply reply
                    && reply.success()) {
                long index = append.prevLogIndex() + append.entries().size();
                verified[id] = verifiedTerm[id] == append.term() ? Math.max(verified[id], index) : index;
                verifiedTerm[id] = append.term();
                if (reply.matchIndex() != verified[id]) {
                    throw violated(node, "the node acknowledged " + reply.matchIndex() + " entries in term "
                            + append.term() + ", but has verified " + verified[id]);
                }
            }
        }
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = 0;
        verifiedTerm[node.id()] = 0;
    }
}
