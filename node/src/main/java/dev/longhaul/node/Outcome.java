package dev.longhaul.node;

import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import java.util.Optional;

/** What a client's operation came to. */
sealed interface Outcome {
    /** Committed and applied at {@code index}, with this result. */
    record Completed(long index, Result result) implements Outcome {}

    /** What was read without an entry of its own, and how. */
    record Read(Result result, ReadKind kind) implements Outcome {}

    /** Nothing was done: the node asked is not the leader; {@code leader} is, as far as it knows. */
    record NotLeader(Optional<ServerId> leader) implements Outcome {}

    /** The operation may take effect, now or later, or never: nobody here can tell. */
    record Unknown(Reason reason) implements Outcome {}

    /** Nothing was done: too many operations are waiting. */
    record Busy() implements Outcome {
        static final Busy INSTANCE = new Busy();
    }

    /** Nothing was done: the memory has no room for it. */
    record Full() implements Outcome {
        static final Full INSTANCE = new Full();
    }

    /** Nothing was done: a member is of an older version, and does not know what was asked for. */
    record Outdated() implements Outcome {
        static final Outdated INSTANCE = new Outdated();
    }

    /** What is told to clients alone, never to another node. */
    sealed interface Own extends Outcome {}

    /** What was read, after a majority had been asked whether there is anything newer. */
    record Current(Result result) implements Own {}

    /** Nothing was done: the node takes no part, as {@code waits_for} in its status says. */
    record Abstains() implements Own {
        static final Abstains INSTANCE = new Abstains();
    }

    /** Nothing was done: the protocol of this cluster has no sessions. */
    record NoSessions() implements Own {
        static final NoSessions INSTANCE = new NoSessions();
    }

    /** Why the outcome is unknown. */
    enum Reason {
        /** Leadership was lost after the entry was appended. */
        LEADERSHIP_LOST("leadership was lost while the operation was in progress"),
        /** The client's time was over first. */
        TIMED_OUT("the request timed out"),
        /** Another node finished the operation, and its result went by. */
        RESULT_LOST("another node may have completed the operation");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }
}
