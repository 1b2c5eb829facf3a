package dev.longhaul.chaos.cluster.real;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Lets one product's cluster at a time start processes, in the order of arrival. Two bursts of starts together would
 * saturate the CPUs, and discard the trials of all clusters.
 *
 * <p>A turn expires by itself, so a node that hangs holds up nobody. The built-in node needs no turn: its starts pass
 * the {@link StartGate}, which also keeps clusters from opening together.
 */
final class StartTurns {
    /** Nanoseconds. On two cores, the restart of a lost site takes up to 4 s. */
    private static final long CPU_TIME_OF_A_TURN = 8_000_000_000L;
    /** Nanoseconds. More cores do not speed up the start of one process. */
    private static final long MIN_TURN = 1_000_000_000L;
    /** Starts that cannot wait may follow each other without end, so a wait ends after this many nanoseconds. */
    static final long MAX_WAIT = 15_000_000_000L;
    private static final long POLL_MILLIS = 20;

    private final LongSupplier clock;
    private final long length;
    private final Deque<Object> queue = new ArrayDeque<>();
    /** When each cluster's turn ends. */
    private final Map<String, Long> turns = new HashMap<>();

    StartTurns(LongSupplier clock, int cores) {
        this.clock = clock;
        length = Math.max(MIN_TURN, CPU_TIME_OF_A_TURN / cores);
    }

    /** Waits for a cluster's turn. Its nodes share one turn. */
    synchronized void await(String cluster) throws InterruptedException {
        long deadline = clock.getAsLong() + MAX_WAIT;
        Object ticket = new Object();
        queue.addLast(ticket);
        try {
            while (!mayStart(cluster, ticket) && clock.getAsLong() < deadline) {
                wait(POLL_MILLIS);
            }
            take(cluster);
        } finally {
            queue.remove(ticket);
        }
    }

    private boolean mayStart(String cluster, Object ticket) {
        long now = clock.getAsLong();
        turns.values().removeIf(end -> end <= now);
        return turns.containsKey(cluster) || turns.isEmpty() && queue.peekFirst() == ticket;
    }

    /** Begins or renews a cluster's turn at once. A start that is being timed must not wait, but others wait for it. */
    synchronized void take(String cluster) {
        turns.put(cluster, clock.getAsLong() + length);
    }

    /** Ends a cluster's turn early. */
    synchronized void release(String cluster) {
        turns.remove(cluster);
    }
}
