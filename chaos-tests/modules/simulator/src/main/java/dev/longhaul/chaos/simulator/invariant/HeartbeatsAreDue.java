package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Section 5.2: a leader sends every follower a heartbeat each interval, from its election on, and no more: a late one does not shift those after it,
 * and what it missed is not made up for.
 */
final class HeartbeatsAreDue extends RaftInvariant {
    private static final long NEVER = Long.MAX_VALUE;

    /** When the next ones are due at each node, by its clock; {@link #NEVER} at one that does not lead. */
    private final long[] due;
    private final BitSet sent = new BitSet();

    HeartbeatsAreDue(int nodes) {
        super("heartbeats-are-due", Part.values());
        due = new long[nodes];
        Arrays.fill(due, NEVER);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        long interval = node.options().heartbeat();
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            due[id] = changed.role() == RoleName.LEADER ? node.localTime() + interval : NEVER;
        }
        boolean now = node.localTime() >= due[id];
        if (now || !output.send().isEmpty()) {
            count(node, output.send());
            if (sent.cardinality() != (now ? node.members() - 1 : 0)) {
                throw violated(node, "the leader sent heartbeats to " + sent + " at " + node.localTime()
                        + ", but heartbeats to all followers are due at " + due[id]);
            }
        }
        if (now) {
            long next = due[id] + interval;
            due[id] = next > node.localTime() ? next : node.localTime() + interval;
        }
        if (output.deadline() > due[id]) {
            throw violated(node, "the leader set its next deadline to " + output.deadline()
                    + ", but its heartbeats are due at " + due[id]);
        }
    }

    /** A round that reads need (thesis 6.4) goes beside the others, and bears a later time than whatever was sent before. */
    private static boolean isForReads(Node node, Message.AppendEntries append) {
        return append.sentAt() > node.localTime();
    }

    private void count(Node node, List<Envelope> envelopes) {
        sent.clear();
        for (int i = 0; i < envelopes.size(); i++) {
            if (envelopes.get(i).message() instanceof Message.AppendEntries append && append.entries().isEmpty()
                    && !isForReads(node, append)) {
                int to = envelopes.get(i).to().value();
                if (sent.get(to)) {
                    throw violated(node, "the leader sent node " + to + " two heartbeats at once");
                }
                sent.set(to);
            }
        }
    }

    @Override
    public void crashed(Node node) {
        due[node.id()] = NEVER;
    }
}
