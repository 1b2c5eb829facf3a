package dev.longhaul.chaos.simulator;

import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.paxos.Value;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.SortedMap;

/** How many bytes a message of Paxos takes on a stream of the real node: length, checksum, kind of the frame, cluster, kind of the message, fields. */
public final class PaxosFrameSize {
    private static final int FRAME = 4 + 4 + 1 + 8 + 1;
    private static final int BALLOT = 8 + 4;

    private PaxosFrameSize() {
    }

    public static long of(Message message) {
        if (message instanceof Message.State state) {
            return FRAME + of(state.key()) + of(state.held()) + 1 + (state.seen().isPresent() ? 8 + 2 * BALLOT : 0)
                    + 2 * 8;
        }
        if (message instanceof Message.Hand hand) {
            return FRAME + of(hand.key()) + 8 + of(hand.operation());
        }
        if (message instanceof Message.Handed handed) {
            return FRAME + of(handed.key()) + 8 + 1 + handed.result().map(PaxosFrameSize::of).orElse(0L);
        }
        if (message instanceof Message.Blank) {
            return FRAME + 2 * 8;
        }
        if (message instanceof Message.Founded founded) {
            return FRAME + of(founded.founders());
        }
        throw new AssertionError("unhandled " + message);
    }

    private static long of(Held held) {
        return 8 + of(held.value()) + 2 * BALLOT + (held.accepted().isNone() ? 0 : of(held.accepted().value()));
    }

    private static long of(Value value) {
        return 1 + value.data().map(PaxosFrameSize::of).orElse(0L) + 8 + 4 + of(value.done());
    }

    private static long of(SortedMap<ServerId, Long> numbers) {
        return 4 + (4 + 8L) * numbers.size();
    }

    private static long of(Bytes bytes) {
        return 4 + (long) bytes.length();
    }
}
