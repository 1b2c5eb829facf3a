package dev.longhaul.results.record;

/**
 * An attempt to use something that was valid, from one region at its own node: what an application there does while somebody withdraws it elsewhere.
 *
 * @param t when it was sent, ns since the run's origin
 * @param thing what was used, unique in its cluster: {@code token-...} or {@code secret-...}
 * @param client region that used it, or withdrew it
 * @param node that was asked
 * @param end when the answer was there, or nobody waited for it any more
 */
public record Access(long t, String cluster, String trial, String thing, String client, int node, long end,
        Answer answer) implements RunLine {
    /** What the node said. */
    public enum Answer {
        /** The token was taken, or the secret's value of before was given out. */
        HONOURED,
        /** The token was refused, or the new value was given out. */
        REFUSED,
        /** No answer, or one that says neither. */
        NONE,
        /** This was no use: the token was revoked, or the secret's value replaced, and that was acknowledged at {@code end}. */
        WITHDRAWN
    }
}
