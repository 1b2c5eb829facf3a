package dev.longhaul.chaos.client.application;

import java.util.ArrayDeque;
import java.util.Deque;

/** The longest time for which one operation did not succeed in one region. */
final class OperationGap {

    /** Attempts closer than this share an entry, which bounds the memory in an outage. */
    private static final long RESOLUTION = 10_000_000;

    private final long slow;
    /** The attempts that were sent after the latest one that was served. */
    private final Deque<Long> unserved = new ArrayDeque<>();
    private long lastServed;
    private long lastSent;
    private long longest;

    /** @param slow the nanoseconds after which a wait is an outage */
    OperationGap(long slow) {
        this.slow = slow;
    }

    void sent(long now) {
        lastSent = now;
        if (unserved.isEmpty() || now - unserved.getLast() >= RESOLUTION) {
            unserved.addLast(now);
        }
    }

    /** @param fault when the latest fault began, or 0 before the first */
    void served(long sent, long now, long fault) {
        if (!unserved.isEmpty() && unserved.getFirst() <= sent) {
            longest = longest(now, fault);
        }
        while (!unserved.isEmpty() && unserved.getFirst() <= sent) {
            unserved.removeFirst();
        }
        lastServed = Math.max(lastServed, sent);
    }

    boolean isStuck(long now) {
        return !unserved.isEmpty() && now - unserved.getFirst() > slow;
    }

    long lastSent() {
        return lastSent;
    }

    long longest(long now, long fault) {
        if (fault == 0 || unserved.isEmpty()) {
            return longest;
        }
        // A rare operation meets an outage late, but could have been due at its start.
        boolean sinceFault = isStuck(now) && lastServed < fault;
        return Math.max(longest, now - (sinceFault ? Math.min(fault, unserved.getFirst()) : unserved.getFirst()));
    }
}
