package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.RequestId;
import dev.longhaul.raft.RoleName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Section 8: a request is answered once: at once that nobody here leads; or, when its entry, which is one and holds its command, is applied, with
 * the index of that entry; or, when leadership is lost before the entry is committed, that nobody knows. A read may do
 * without an entry.
 */
final class RequestsAreAnswered extends RaftInvariant {
    /** Per node: whose entry is at which index. */
    private final List<TreeMap<Long, Long>> waiting = new ArrayList<>();
    private final boolean[] leads;
    /** Per node: reads that need no entry. */
    private final List<Set<Long>> reads = new ArrayList<>();
    /** Per node: who wants another leader. */
    private final List<Set<Long>> transfers = new ArrayList<>();

    RequestsAreAnswered(int nodes) {
        super("requests-are-answered", Part.REQUEST, Part.NEWS, Part.EVENTS, Part.REPLIES);
        leads = new boolean[nodes];
        for (int node = 0; node < nodes; node++) {
            waiting.add(new TreeMap<>());
            reads.add(new HashSet<>());
            transfers.add(new HashSet<>());
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        TreeMap<Long, Long> own = waiting.get(id);
        if (input instanceof Input.Propose propose) {
            taken(node, propose.request(), Entry.Kind.COMMAND, propose.command(), output);
        } else if (input instanceof Input.Read read) {
            if (read.kind() == ReadKind.LOG) {
                taken(node, read.request(), Entry.Kind.NO_OP, Bytes.EMPTY, output);
            } else {
                reads.get(id).add(read.request().value());
            }
        } else if (input instanceof Input.TransferLeadership wanted) {
            transfers.get(id).add(wanted.request().value());
        }
        for (int i = 0; i < output.replies().size(); i++) {
            answered(node, output.replies().get(i));
        }
        if (input instanceof Input.Applied applied && !own.isEmpty() && own.firstKey() <= applied.index()) {
            throw violated(node, "the node has applied entry " + applied.index() + " but has not answered the requests "
                    + own);
        }
        boolean led = leads[id];
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER;
        }
        if (led && !leads[id] && !own.isEmpty()) {
            hold(mayBeCommitted(node, own.lastKey()), node,
                    () -> "the node lost leadership without answering the requests " + own
                            + ", which cannot all be committed");
        }
    }

    /** What was committed stays so where members lose their disks. */
    private static boolean mayBeCommitted(Node node, long index) {
        if (index < 1 || index > node.disk().log().size()) {
            return false;
        }
        Entry entry = node.disk().log().get((int) index - 1);
        long holders = node.all().stream().map(one -> one.disk().durableLog())
                .filter(log -> log.size() >= index && log.get((int) index - 1).equals(entry)).count();
        return holders > node.members() / 2 || node.view().commitIndex() >= index;
    }

    private void taken(Node node, RequestId request, Entry.Kind kind, Bytes command, Output output) {
        List<Entry> appended = appended(output);
        if (appended.isEmpty()) {
            boolean answered = output.replies().stream().anyMatch(reply -> reply.request().equals(request)
                    && (reply instanceof Reply.NotLeader || kind == Entry.Kind.NO_OP));
            hold(answered, node, () -> "the node neither accepted nor rejected request " + request.value());
            waiting.get(node.id()).put(0L, request.value());
            return;
        }
        Entry entry = appended.get(0);
        if (appended.size() > 1 || entry.kind() != kind || !entry.command().equals(command)) {
            throw violated(node, "the node appended " + appended + " for request " + request.value()
                    + ", whose command is " + command);
        }
        waiting.get(node.id()).put(entry.index(), request.value());
    }

    private void answered(Node node, Reply reply) {
        TreeMap<Long, Long> own = waiting.get(node.id());
        long request = reply.request().value();
        if (transfers.get(node.id()).remove(request)) {
            return;
        }
        if (reads.get(node.id()).remove(request)) {
            hold(reply instanceof Reply.MayRead || reply instanceof Reply.NotLeader, node,
                    () -> "the node answered a read with the invalid reply " + reply);
            return;
        }
        boolean waited;
        if (reply instanceof Reply.Done done) {
            waited = own.remove(done.index(), request) || own.remove(0L, request);
        } else if (reply instanceof Reply.NotLeader) {
            waited = own.remove(0L, request);
        } else {
            waited = own.values().remove(request);
        }
        if (!waited) {
            throw violated(node, "the node sent " + reply + ", which matches no pending request (pending requests by"
                    + " log index: " + own + ")");
        }
    }

    @Override
    public void crashed(Node node) {
        waiting.get(node.id()).clear();
        reads.get(node.id()).clear();
        transfers.get(node.id()).clear();
        leads[node.id()] = false;
    }
}
