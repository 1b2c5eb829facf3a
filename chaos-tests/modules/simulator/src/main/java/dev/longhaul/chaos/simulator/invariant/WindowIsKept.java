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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Thesis 10.2.1 with the limits of {@link dev.longhaul.raft.Options}: a leader has no more messages with entries under way to a follower than it
 * may, one alone until the follower's log is known to match and after each step back; and as many entries in each as it may. Nor are there fewer
 * as long as entries wait, as far as can be told from what was answered. What is under way is sent again when an answer shows it to be lost, and only
 * then: one to a message that left a heartbeat later, or twice as long with each loss that no success has made up for.
 */
final class WindowIsKept extends RaftInvariant {
    /** What an entry weighs beside its command, bytes. */
    private static final int OVERHEAD = 32;
    private static final int MOST_DOUBLINGS = 5;

    /** What is under way to a follower. */
    private static final class Window {
        /** The last index of each message. */
        final Deque<Long> last = new ArrayDeque<>();
        /** When each left, by the leader's clock. */
        final Deque<Long> sentAt = new ArrayDeque<>();
        long match;
        boolean probing = true;
        /** The highest index that was sent. */
        long end;
        /** Nothing was refused or sent again since all was acknowledged: what is under way is known for sure. */
        boolean sure;
        /** Losses that no success has made up for; not known for sure once something was refused. */
        int losses;
        boolean refused;
        /** The answer of this step shows that the first message is lost. */
        boolean lost;

        void clear() {
            last.clear();
            sentAt.clear();
            sure = false;
        }
    }

    private final Window[][] windows;
    private final long[] leads;

    WindowIsKept(int nodes) {
        super("window-is-kept", Part.ANSWER, Part.EVENTS, Part.WRITES, Part.SENDS);
        windows = new Window[nodes][nodes];
        leads = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        if (leads[id] != 0 && input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntriesReply reply
                && reply.term() == leads[id]) {
            answered(windows[id][received.envelope().from().value()], reply, node.options().heartbeat());
        }
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER ? changed.term() : 0;
            for (int to = 0; to < windows[id].length; to++) {
                windows[id][to] = new Window();
            }
        }
        for (int i = 0; i < output.send().size(); i++) {
            Envelope envelope = output.send().get(i);
            if (envelope.message() instanceof Message.AppendEntries append && !append.entries().isEmpty()) {
                sent(node, envelope.to().value(), append, input);
                isFull(node, append, output);
            }
        }
        if (leads[id] != 0) {
            sentAll(node, output);
        }
    }

    private static void answered(Window window, Message.AppendEntriesReply reply, long heartbeat) {
        if (!reply.success()) {
            // an old one changes nothing; if it does, what follows is a step back or begins anew
            window.clear();
            window.refused = true;
            return;
        }
        if (reply.matchIndex() > window.match) {
            window.match = reply.matchIndex();
            window.probing = false;
            window.losses = Math.max(0, window.losses - 1);
            while (!window.last.isEmpty() && window.last.peekFirst() <= window.match) {
                window.last.removeFirst();
                window.sentAt.removeFirst();
            }
            window.sure |= window.match >= window.end;
        }
        window.lost = !window.refused && !window.last.isEmpty()
                && reply.sentAt() - window.sentAt.peekFirst() >= heartbeat << window.losses;
    }

    private void sent(Node node, int to, Message.AppendEntries append, Input input) {
        Window window = windows[node.id()][to];
        if (!window.last.isEmpty() && append.prevLogIndex() < window.last.peekLast()) {
            boolean answers = input instanceof Input.Received received && received.envelope().from().value() == to;
            if (!answers || !window.lost && !window.refused) {
                throw violated(node, "the leader needlessly resent entries from index " + (append.prevLogIndex() + 1)
                        + " to node " + to + " after " + input);
            }
            window.clear();
            window.probing = true;
            window.losses = Math.min(window.losses + 1, MOST_DOUBLINGS);
            window.lost = false;
        }
        window.last.addLast(append.prevLogIndex() + append.entries().size());
        window.sentAt.addLast(append.sentAt());
        window.end = Math.max(window.end, window.last.peekLast());
        int most = window.probing ? 1 : node.options().maxInFlight();
        if (window.last.size() > most) {
            throw violated(node, "the leader has " + window.last.size() + " messages in flight to node " + to
                    + ", but the limit is " + most);
        }
        if (append.entries().size() > 1 && bytes(append.entries()) > node.options().maxAppendBytes()) {
            throw violated(node, "the leader sent " + bytes(append.entries()) + " bytes of commands in one message, but"
                    + " the limit is " + node.options().maxAppendBytes());
        }
    }

    private void sentAll(Node node, Output output) {
        long end = node.disk().log().size() + appended(output).size();
        for (int to = 0; to < windows.length; to++) {
            Window window = windows[node.id()][to];
            if (window.lost) {
                throw violated(node, "the leader did not resend " + window.last.size() + " lost messages to node " + to
                        + "; the first of them ends at index " + window.last.peekFirst());
            }
            if (window.sure && window.end < end && window.last.size() < node.options().maxInFlight()) {
                throw violated(node, "the leader has sent node " + to + " entries only up to " + window.end + " of "
                        + end + ", with " + window.last.size() + " of " + node.options().maxInFlight()
                        + " allowed messages in flight");
            }
        }
    }

    /** Many small messages take as many round trips where few may be under way. */
    private void isFull(Node node, Message.AppendEntries append, Output output) {
        List<Entry> log = node.disk().log();
        List<Entry> added = appended(output);
        int next = (int) append.prevLogIndex() + append.entries().size();
        if (next >= log.size() + added.size()) {
            return;
        }
        Entry left = next < log.size() ? log.get(next) : added.get(next - log.size());
        long with = bytes(append.entries()) + left.command().length() + (append.entries().size() + 1L) * OVERHEAD;
        if (with <= node.options().maxAppendBytes()) {
            throw violated(node,
                    "the leader sent " + append.entries().size() + " entries and omitted the next one, although the"
                            + " message would then have only " + with + " of " + node.options().maxAppendBytes()
                            + " allowed bytes");
        }
    }

    private static long bytes(List<Entry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).command().length();
        }
        return bytes;
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = 0;
    }
}
