package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Reply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Section 8: a client is told that nothing was done only if its command is in no log; it may ask another server then. */
final class RefusedIsNotDone extends RaftInvariant {
    private final List<Set<Long>> appended = new ArrayList<>();

    RefusedIsNotDone(int nodes) {
        super("refused-is-not-done", Part.REQUEST, Part.REPLIES);
        for (int node = 0; node < nodes; node++) {
            appended.add(new HashSet<>());
        }
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        Set<Long> own = appended.get(node.id());
        if (input instanceof Input.Propose propose && output.write().isPresent()
                && !output.write().get().append().isEmpty()) {
            own.add(propose.request().value());
        }
        for (int i = 0; i < output.replies().size(); i++) {
            Reply reply = output.replies().get(i);
            boolean was = own.remove(reply.request().value());
            if (was && reply instanceof Reply.NotLeader) {
                throw violated(node, "the node rejected request " + reply.request().value()
                        + " although it had appended the request to its log");
            }
        }
    }

    @Override
    public void crashed(Node node) {
        appended.get(node.id()).clear();
    }
}
