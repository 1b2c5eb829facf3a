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
import dev.longhaul.raft.Snapshot;
import java.util.Arrays;
import java.util.List;

/**
 * Section 5.3: a leader commits an entry of its term as soon as it is durable on a majority, and says so in all it sends from then on; a follower
 * commits what it hears so, as far as its log is known to match. Both apply at once what is committed and durable there.
 */
final class CommitIsPrompt extends RaftInvariant {
    /** The term that a node leads, else 0. */
    private final long[] leads;
    /** What each follower acknowledged to the leader. */
    private final long[][] match;
    private final long[] committed;
    private final long[] applied;
    private final long[] scratch;

    CommitIsPrompt(int nodes) {
        super("commit-is-prompt", Part.ENTRIES, Part.ANSWER, Part.NEWS, Part.EVENTS, Part.WRITES, Part.APPLIES,
                Part.SENDS);
        leads = new long[nodes];
        match = new long[nodes][nodes];
        committed = new long[nodes];
        applied = new long[nodes];
        scratch = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER ? changed.term() : 0;
            Arrays.fill(match[id], 0);
        }
        Snapshot restored = restored(node, input, output);
        if (restored != null) {
            committed[id] = Math.max(committed[id], restored.lastIncludedIndex());
            applied[id] = restored.lastIncludedIndex();
        }
        if (input instanceof Input.Received received) {
            learn(id, received.envelope(), output);
        }
        if (leads[id] != 0) {
            count(node);
            tells(node, output.send());
        }
        if (!output.apply().isEmpty()) {
            applied[id] = output.apply().get(output.apply().size() - 1).index();
        }
        if (applied[id] < committed[id] && !truncates(output) && applied[id] < durable(node)) {
            throw violated(node, "the node has applied only " + applied[id] + " of " + committed[id]
                    + " committed entries, although " + durable(node) + " are durable on its disk");
        }
    }

    /** What is on the disk is another log than the one in memory then. */
    private static boolean truncates(Output output) {
        return output.write().isPresent() && output.write().get().truncateFrom().isPresent();
    }

    private void learn(int id, Envelope envelope, Output output) {
        if (envelope.message() instanceof Message.AppendEntriesReply reply) {
            if (reply.success() && reply.term() == leads[id]) {
                int from = envelope.from().value();
                match[id][from] = Math.max(match[id][from], reply.matchIndex());
            }
        } else if (envelope.message() instanceof Message.AppendEntries append) {
            for (int i = 0; i < output.sendAfterWrite().size(); i++) {
                if (output.sendAfterWrite().get(i).message() instanceof Message.AppendEntriesReply reply
                        && reply.success()) {
                    committed[id] = Math.max(committed[id], Math.min(append.leaderCommit(), reply.matchIndex()));
                }
            }
        }
    }

    private void count(Node node) {
        int id = node.id();
        List<Entry> log = node.disk().log();
        if (committed[id] >= log.size()) {
            return;
        }
        match[id][id] = node.disk().durableLog().size();
        System.arraycopy(match[id], 0, scratch, 0, scratch.length);
        Arrays.sort(scratch);
        long index = scratch[(scratch.length - 1) / 2];
        if (index > committed[id] && index <= log.size() && log.get((int) index - 1).term() == leads[id]) {
            committed[id] = index;
        }
    }

    private void tells(Node node, List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            if (envelopes.get(i).message() instanceof Message.AppendEntries append
                    && append.leaderCommit() < committed[node.id()]) {
                throw violated(node, "the leader sent commit index " + append.leaderCommit()
                        + ", but a quorum has stored " + committed[node.id()] + " entries");
            }
        }
    }

    /** How many of the committed entries the disk surely has: where it holds the same at an index, it holds the same before it. */
    private long durable(Node node) {
        List<Entry> durable = node.disk().durableLog();
        List<Entry> log = node.disk().log();
        int last = (int) Math.min(Math.min(durable.size(), log.size()), committed[node.id()]);
        return last > 0 && durable.get(last - 1).equals(log.get(last - 1)) ? last : 0;
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = 0;
        committed[node.id()] = 0;
        applied[node.id()] = 0;
    }
}
