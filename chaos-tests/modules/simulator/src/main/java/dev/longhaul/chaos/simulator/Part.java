package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;

/** What there may be to a core's step: one thing that came, and what comes of it. */
public enum Part {
    /** A leader's heartbeat or entries came. */
    ENTRIES,
    /** The answer to such came. */
    ANSWER,
    /** Another message came. */
    OTHER_MESSAGE,
    /** A client or whoever runs the cluster asked for something. */
    REQUEST,
    /** Something is durable or applied. */
    NEWS,
    /** It is time for something. */
    TIME,
    /** It tells of a role, a term, a leader, a first commit or a refusal. */
    EVENTS,
    /** It writes. */
    WRITES,
    /** It applies entries. */
    APPLIES,
    /** It sends messages. */
    SENDS,
    /** It answers clients. */
    REPLIES;

    private static final int ALL = (1 << values().length) - 1;
    /** What steps have in which heartbeats are received, answered and sent. */
    private static final int RECEIVED = ENTRIES.bit() | SENDS.bit();
    private static final int ANSWERED = ANSWER.bit();
    private static final int SENT = TIME.bit() | SENDS.bit();
    static final int HEARTBEATS = RECEIVED | ANSWERED | SENT;

    int bit() {
        return 1 << ordinal();
    }

    /** Those of a step as bits; of the start of a life, which has no input, all. */
    static int of(Input input, Output output) {
        if (input == null) {
            return ALL;
        }
        int parts = came(input).bit();
        parts |= output.events().isEmpty() ? 0 : EVENTS.bit();
        parts |= output.write().isEmpty() ? 0 : WRITES.bit();
        parts |= output.apply().isEmpty() ? 0 : APPLIES.bit();
        parts |= output.send().isEmpty() && output.sendAfterWrite().isEmpty() ? 0 : SENDS.bit();
        return parts | (output.replies().isEmpty() ? 0 : REPLIES.bit());
    }

    /** Whether a step has a part in the exchange of heartbeats, and nothing else. */
    static boolean isHeartbeat(int step, Node node) {
        return step == RECEIVED || step == ANSWERED || step == SENT && node.leads();
    }

    private static Part came(Input input) {
        if (input instanceof Input.Received received) {
            Message message = received.envelope().message();
            return message instanceof Message.AppendEntriesReply
                    ? ANSWER
                    : message instanceof Message.AppendEntries ? ENTRIES : OTHER_MESSAGE;
        }
        return input instanceof Input.Persisted || input instanceof Input.Applied
                ? NEWS
                : input instanceof Input.DeadlineReached ? TIME : REQUEST;
    }
}
