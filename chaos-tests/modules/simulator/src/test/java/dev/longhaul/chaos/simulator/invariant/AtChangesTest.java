package dev.longhaul.chaos.simulator.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Watchers;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AtChangesTest {
    private final List<Object> told = new ArrayList<>();
    private final Invariant changes = new AtChanges(new Invariant() {
        @Override
        public String name() {
            return "listener";
        }

        @Override
        public void stepped(Node node, Input input, Output output) {
            told.add(output);
        }

        @Override
        public void left(Node node, Envelope envelope) {
            told.add(envelope.message());
        }
    });

    private static Output output(Optional<Write> write, List<Entry> apply, List<Event> events) {
        return new Output(write, List.of(), List.of(), apply, List.of(), events, 0);
    }

    @Test
    void stepsThatWriteApplyOrTellAreTold() {
        Output writes = output(Optional.of(new Write(1, Optional.empty(), OptionalLong.empty(), List.of())), List.of(),
                List.of());
        Output applies = output(Optional.empty(), List.of(new Entry(1, 1, Entry.Kind.NO_OP, Bytes.EMPTY)), List.of());
        Output tells = output(Optional.empty(), List.of(), List.of(new Event.TermChanged(1)));
        Output quiet = output(Optional.empty(), List.of(), List.of());
        Watchers watchers = new Watchers(List.of(changes));
        List.of(writes, quiet, applies, quiet, tells)
                .forEach(output -> watchers.stepped(null, Input.DeadlineReached.INSTANCE, output));
        assertEquals(List.of(writes, applies, tells), told);
    }

    @Test
    void messagesAboutVotesAreToldAndHeartbeatsAreNot() {
        Message asks = new Message.RequestVote(1, 0, 0);
        Message votes = new Message.RequestVoteReply(1, true);
        Message heartbeat = new Message.AppendEntries(1, 0, 0, List.of(), 0, 0);
        Message answer = new Message.AppendEntriesReply(1, true, 0, 0, 0, 0);
        List.of(asks, heartbeat, votes, answer).forEach(
                message -> changes.left(null, new Envelope(new ServerId(0), new ServerId(1), message)));
        assertEquals(List.of(asks, votes), told);
    }
}
