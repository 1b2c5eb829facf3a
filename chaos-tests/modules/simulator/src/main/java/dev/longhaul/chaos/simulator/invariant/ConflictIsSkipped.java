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
import java.util.Arrays;
import java.util.List;

/**
 * End of section 5.3: a follower that refuses entries names the end of its log, if that is too short, or else the term of its entry that conflicts
 * and the first index of that term, but none that is committed. The leader steps back to behind its own last entry of that term, or, having none, to
 * the index named; but in a probe behind the last try at least, and never below what has matched. It does so at once when its last try is refused.
 */
final class ConflictIsSkipped extends RaftInvariant {
    private final Commits commits;
    /** The term that each node leads, else 0. */
    private final long[] leads;
    /** Of each follower: what it has acknowledged, and behind which index the last message began, and at which it ended. */
    private final long[][] match;
    private final long[][] tried;
    private final long[][] end;
    /** When the last message with entries left, by the leader's clock. */
    private final long[][] triedAt;

    ConflictIsSkipped(Commits commits, int nodes) {
        super("conflict-is-skipped", Part.ENTRIES, Part.ANSWER, Part.EVENTS, Part.SENDS);
        this.commits = commits;
        leads = new long[nodes];
        match = new long[nodes][nodes];
        tried = new long[nodes][nodes];
        end = new long[nodes][nodes];
        triedAt = new long[nodes][nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER ? changed.term() : 0;
            Arrays.fill(match[id], 0);
            Arrays.fill(end[id], node.disk().log().size());
            Arrays.fill(triedAt[id], -1);
        }
        Envelope received = input instanceof Input.Received one ? one.envelope() : null;
        if (received != null && received.message() instanceof Message.AppendEntries append) {
            refuses(node, append, output);
        }
        if (leads[id] == 0) {
            return;
        }
        Message.AppendEntriesReply refusal = null;
        if (received != null && received.message() instanceof Message.AppendEntriesReply reply
                && reply.term() == leads[id]) {
            if (reply.success()) {
                int from = received.from().value();
                match[id][from] = Math.max(match[id][from], reply.matchIndex());
            } else {
                refusal = reply;
            }
        }
        for (int i = 0; i < output.send().size(); i++) {
            Envelope envelope = output.send().get(i);
            if (envelope.message() instanceof Message.AppendEntries append && !append.entries().isEmpty()) {
                int to = envelope.to().value();
                if (refusal != null && append.prevLogIndex() < end[id][to]) {
                    stepsBack(node, to, append, refusal);
                }
                refusal = null;
                triedAt[id][to] = append.sentAt();
                tried[id][to] = append.prevLogIndex();
                end[id][to] = append.prevLogIndex() + append.entries().size();
            }
        }
        if (refusal != null) {
            int from = received.from().value();
            // what was refused may have been sent, or have arrived, again and fitted then
            if (refusal.sentAt() == triedAt[id][from] && match[id][from] < end[id][from]) {
                throw violated(node, "the leader did not retry node " + from + " at another index after the rejection "
                        + refusal);
            }
        }
    }

    private void stepsBack(Node node, int to, Message.AppendEntries next, Message.AppendEntriesReply refusal) {
        int id = node.id();
        long named = refusal.conflictIndex();
        List<Entry> log = node.disk().log();
        for (int index = log.size(); refusal.conflictTerm() > 0 && index > 0
                && log.get(index - 1).term() >= refusal.conflictTerm(); index--) {
            if (log.get(index - 1).term() == refusal.conflictTerm()) {
                named = index + 1;
                break;
            }
        }
        long index = next.prevLogIndex() + 1;
        long matched = match[id][to] + 1;
        boolean fits = index == Math.max(matched, Math.min(named, tried[id][to]))
                || index == Math.max(matched, Math.min(named, end[id][to] + 1));
        hold(fits, node,
                () -> "the leader retried at index " + index + " after the rejection " + refusal + " (match index "
                        + match[id][to] + ", previous attempt at index " + (tried[id][to] + 1) + ")");
    }

    private void refuses(Node node, Message.AppendEntries append, Output output) {
        for (int i = 0; i < output.sendAfterWrite().size(); i++) {
            if (output.sendAfterWrite().get(i).message() instanceof Message.AppendEntriesReply reply
                    && !reply.success() && reply.term() == append.term()
                    && !fits(node.disk().log(), append.prevLogIndex(), reply)) {
                throw violated(node, "the node rejected " + append + " with " + reply
                        + ", which is inconsistent with its log of " + node.disk().log().size() + " entries");
            }
        }
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = 0;
    }

    private boolean fits(List<Entry> log, long prevLogIndex, Message.AppendEntriesReply reply) {
        if (prevLogIndex > log.size()) {
            return reply.conflictIndex() == log.size() + 1 && reply.conflictTerm() == 0;
        }
        long term = log.get((int) prevLogIndex - 1).term();
        long index = reply.conflictIndex();
        if (reply.conflictTerm() != term || index < 1 || index > prevLogIndex
                || log.get((int) index - 1).term() != term) {
            return false;
        }
        boolean first = index == 1 || log.get((int) index - 2).term() < term;
        return first || index <= commits.last() + 1;
    }
}
