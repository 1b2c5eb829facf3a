package dev.longhaul.chaos.client;

import java.util.OptionalLong;

/**
 * A node's complete answer.
 *
 * @param kind what became of what was asked
 * @param term the node's term, 0 if it does not say
 * @param leader whom it names as leader, {@link Belief#NOBODY} if nobody, {@link Belief#SOMEBODY} if it is not known which node that is
 * @param version read or written, or that for which it was refused, 0 for none
 * @param body what a read found, or the sum of what was added
 * @param httpStatus of a product's response; 0 if there is none
 * @param retryAfter the nanoseconds for which the response asks the client to wait
 */
public record Answer(Kind kind, long term, int leader, long version, String body, int httpStatus,
        OptionalLong retryAfter) {
    /** What became of what was asked. */
    public enum Kind {
        /** Done, or found. */
        DONE,
        /** There is no such key. */
        ABSENT,
        /** Not done, for what the key holds: another version, or no number. */
        CONFLICT,
        /** Certainly not done, whoever leads. */
        REFUSED,
        /** Certainly not done: the node does not lead, or does not know who does. To be asked of another. */
        NOT_LEADER,
        /** It may have been done, or be done yet. */
        UNKNOWN
    }

    /** An answer without an HTTP status. */
    public Answer(Kind kind, long term, int leader, long version, String body) {
        this(kind, term, leader, version, body, 0, OptionalLong.empty());
    }

    /** Returns this answer as that of an HTTP response. */
    public Answer ofHttp(int status, OptionalLong wait) {
        return new Answer(kind, term, leader, version, body, status, wait);
    }

    /** That of nobody. */
    public static final Answer NONE = new Answer(Kind.UNKNOWN, 0, Belief.NOBODY, 0, "");

    /** Whether the key itself was asked, and did or refused what was wanted. */
    public boolean ofTheKey() {
        return kind == Kind.DONE || kind == Kind.ABSENT || kind == Kind.CONFLICT;
    }

    public boolean done() {
        return kind == Kind.DONE;
    }
}
