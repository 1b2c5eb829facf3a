package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The base of the built-in invariants: a name, the kinds of steps to check, and ways to read a step's output. */
abstract class RaftInvariant extends Invariant {
    private final String name;
    private final Set<Part> parts = EnumSet.noneOf(Part.class);

    /** @param parts the invariant checks each start of a node, and each step that has any of these parts */
    RaftInvariant(String name, Part... parts) {
        this.name = name;
        Collections.addAll(this.parts, parts);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final Set<Part> looksAt() {
        return EnumSet.copyOf(parts);
    }

    /** Returns the step's events of one type, in order. */
    static <E extends Event> List<E> events(Output output, Class<E> type) {
        if (output.events().isEmpty()) {
            // Most steps have no event, so they must not allocate.
            return Collections.emptyList();
        }
        List<E> events = new ArrayList<>();
        for (Event event : output.events()) {
            if (type.isInstance(event)) {
                events.add(type.cast(event));
            }
        }
        return events;
    }

    /** Returns the entries that the step appends to the log. */
    static List<Entry> appended(Output output) {
        return output.write().isPresent() ? output.write().get().append() : List.of();
    }

    /** Returns whether one of the messages grants a vote. */
    static boolean grantsVote(List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            if (envelopes.get(i).message() instanceof Message.RequestVoteReply reply && reply.voteGranted()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one of the messages grants a vote or a pre-vote. */
    static boolean grantsVoteOrPreVote(List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            if (envelopes.get(i).message() instanceof Message.PreVoteReply pre && pre.voteGranted()
                    || envelopes.get(i).message() instanceof Message.RequestVoteReply vote && vote.voteGranted()) {
                return true;
            }
        }
        return false;
    }
}
