package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;

/**
 * Section 8: a leader begins its term with an entry of its own, by which those of earlier terms are committed, and sends it to all at once: Figure 2
 * has it try the end of its log first with each.
 */
final class TermBeginsWithEntry extends RaftInvariant {
    TermBeginsWithEntry() {
        super("term-begins-with-entry", Part.EVENTS);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            if (changed.role() == RoleName.LEADER) {
                boolean begins = output.write().isPresent()
                        && output.write().get().append().stream().mapToLong(Entry::term).anyMatch(
                                term -> term == changed.term());
                hold(begins, node, () -> "the node became leader in term " + changed.term()
                        + " without appending an entry of that term");
                long last = node.disk().log().size();
                long sent = output.send().stream().filter(envelope -> envelope
                        .message() instanceof Message.AppendEntries append && append.prevLogIndex() == last
                        && !append.entries().isEmpty()).count();
                hold(sent == node.members() - 1, node,
                        () -> "the leader began term " + changed.term() + " with entry " + (last + 1)
                                + ", but sent that entry to " + sent + " of " + (node.members() - 1) + " followers");
            }
        }
    }
}
