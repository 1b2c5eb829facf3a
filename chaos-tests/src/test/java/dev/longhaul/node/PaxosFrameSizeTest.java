package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.simulator.PaxosFrameSize;
import dev.longhaul.paxos.Ballot;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.paxos.Progress;
import dev.longhaul.paxos.Proposal;
import dev.longhaul.paxos.Value;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The simulator counts the bytes that the real node sends; in this package, since the node shows its frames to nobody else. */
class PaxosFrameSizeTest {
    private static final Bytes KEY = Bytes.ofUtf8("key");
    private static final Ballot BALLOT = new Ballot(3, new ServerId(1));
    private static final SortedMap<ServerId, Long> NUMBERS = new TreeMap<>(
            Map.of(new ServerId(0), 1L, new ServerId(2), 5L));

    private static void assertSize(Message message) {
        ByteBuf out = Unpooled.buffer();
        FrameCodec.write(new Frame.Paxos(7, message), out);
        assertEquals(out.readableBytes(), PaxosFrameSize.of(message), message::toString);
    }

    @Test
    void isThatOfTheRealFrame() {
        Value value = new Value(Optional.of(Bytes.ofUtf8("some value")), 4, Optional.of(new ServerId(2)), NUMBERS);
        Held open = new Held(9, value, BALLOT, new Proposal(BALLOT, value));
        assertSize(new Message.State(KEY, Held.INITIAL, Optional.empty(), 0, 3));
        assertSize(new Message.State(KEY, open, Optional.of(new Progress(9, BALLOT, Ballot.NONE)), 5, 0));
        assertSize(new Message.Hand(KEY, 8, Bytes.ofUtf8("operation")));
        assertSize(new Message.Handed(KEY, 8, Optional.empty()));
        assertSize(new Message.Handed(KEY, 8, Optional.of(Bytes.ofUtf8("result"))));
        assertSize(new Message.Blank(1, 2));
        assertSize(new Message.Founded(NUMBERS));
    }
}
