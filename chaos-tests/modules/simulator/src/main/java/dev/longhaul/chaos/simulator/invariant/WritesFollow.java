package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Write;

/** What a server writes fits what it wrote before: entries follow the log that is on its disk without a gap, in terms that do not fall. */
final class WritesFollow extends RaftInvariant {
    WritesFollow() {
        super("writes-follow", Part.WRITES);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (output.write().isEmpty() || output.write().get().append().isEmpty()) {
            return;
        }
        Write write = output.write().get();
        long last = write.truncateFrom().isPresent()
                ? write.truncateFrom().getAsLong() - 1
                : node.disk().log().size();
        long term = last == 0 ? 0 : node.disk().log().get((int) last - 1).term();
        for (var entry : write.append()) {
            if (entry.index() != ++last || entry.term() < term) {
                throw violated(node,
                        "the node wrote " + entry + ", but the next entry must have index " + last + " and term " + term
                                + " or later");
            }
            term = entry.term();
        }
    }
}
