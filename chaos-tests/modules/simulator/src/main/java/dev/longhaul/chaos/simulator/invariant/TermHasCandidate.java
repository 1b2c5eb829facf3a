package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;

/** Section 5.1: only a candidate begins a term; with pre-votes (thesis 9.6) nothing else raises anybody's. */
final class TermHasCandidate extends RaftInvariant {
    private long highest;

    TermHasCandidate() {
        super("term-has-candidate", Part.EVENTS);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            if (changed.role() == RoleName.CANDIDATE) {
                highest = Math.max(highest, changed.term());
            }
        }
        for (Event.TermChanged changed : events(output, Event.TermChanged.class)) {
            boolean again = node.disk().hardState().currentTerm() == changed.term();
            hold(changed.term() <= highest || stands(output, changed.term()) || again, node,
                    () -> "the node moved to term " + changed.term() + ", which never had a candidate; the highest"
                            + " term with a candidate is " + highest);
        }
    }

    /** A candidate of a term it was in before by itself tells no new role. */
    private boolean stands(Output output, long term) {
        boolean asks = output.sendAfterWrite().stream()
                .anyMatch(envelope -> envelope.message() instanceof dev.longhaul.raft.Message.RequestVote request
                        && request.term() == term);
        highest = asks ? Math.max(highest, term) : highest;
        return asks;
    }
}
