package dev.longhaul.chaos.cluster.real;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Keeps the start of one cluster's process from shaking another cluster's election: over all clusters of a run one process starts at a
 * time, and none while another cluster is in a <em>quiet section</em>, from a fault of a sensitive setting to the next recognised leader.
 *
 * <p>First come, first served, so that neither side starves; a section loses its protection when its time is over.
 */
public final class StartGate {
    /** What a machine is too late for is not waited for. */
    private static final long STILL_WITHIN = 50_000_000;

    private final Deque<Object> queue = new ArrayDeque<>();
    private final Map<String, Long> sections = new HashMap<>();
    /** Elections that only what can wait has to leave in peace, and when that ends at the latest. */
    private final Map<String, Long> elections = new HashMap<>();
    /** Clusters with a node that waits for a spare process, once for each: their own sections do not hold it up. */
    private final List<String> wanting = new ArrayList<>();
    private final LongSupplier clock;
    private String starting;
    /** Whether a process starts that nobody waits for yet. */
    private boolean spare;
    /** Whether it stands still. */
    private boolean still;
    private int permits;

    /** @param clock nanoseconds, monotonic */
    StartGate(LongSupplier clock) {
        this.clock = clock;
    }

    /** The right to start a process; given back by {@link Permit#close()}, which is idempotent. */
    final class Permit {
        private final boolean ofSpare;
        private boolean held = true;

        private Permit(boolean ofSpare) {
            this.ofSpare = ofSpare;
        }

        void close() {
            synchronized (StartGate.this) {
                if (held) {
                    held = false;
                    spare &= !ofSpare;
                    permits -= ofSpare ? 0 : 1;
                    starting = permits == 0 ? null : starting;
                    StartGate.this.notifyAll();
                }
            }
        }
    }

    /** Waits for the right to start a process of a cluster. */
    Permit start(String cluster) throws InterruptedException {
        return start(cluster, false, true);
    }

    /**
     * @param together whether it may start beside others of the same cluster: one that only answers when they do
     * @param awaitsSpare whether to wait for a spare process that is warming up; otherwise that process is suspended
     */
    synchronized Permit start(String cluster, boolean together, boolean awaitsSpare) throws InterruptedException {
        Object ticket = enqueue();
        try {
            while (!(together && cluster.equals(starting))
                    && (queue.peekFirst() != ticket || starting != null || spare && awaitsSpare
                            || othersQuiet(cluster) > 0)) {
                pause(queue.peekFirst() == ticket && starting == null ? othersQuiet(cluster) : 0);
            }
            starting = cluster;
            permits++;
            return new Permit(false);
        } finally {
            leave(ticket);
        }
    }

    /** Whether another cluster is in a quiet section. */
    synchronized boolean wouldDisturbOthers(String cluster) {
        return othersQuiet(cluster) > 0;
    }

    /** The right to start a process that nobody waits for yet, if all else lets it; in a quiet section it has to stand still. */
    synchronized Optional<Permit> startSpare() {
        if (spare || !queue.isEmpty() || isQuiet()) {
            return Optional.empty();
        }
        spare = true;
        still = false;
        return Optional.of(new Permit(true));
    }

    /** Whether a process that nobody waits for has to stand still. */
    synchronized boolean isQuiet() {
        return starting != null || holdsSpares(sections) || holdsSpares(elections);
    }

    /** Waits until {@link #isQuiet()} is no longer what it was, or something else happens here, or so many nanoseconds have passed. */
    synchronized void awaitChange(boolean wasQuiet, long nanos) throws InterruptedException {
        if (isQuiet() == wasQuiet) {
            pause(nanos);
        }
    }

    private boolean holdsSpares(Map<String, Long> ends) {
        long now = clock.getAsLong();
        return ends.entrySet().stream().anyMatch(end -> end.getValue() > now && !wanting.contains(end.getKey()));
    }

    /** A node of a cluster waits for a spare process from now on, or no longer. */
    synchronized void wantsSpare(String cluster, boolean now) {
        if (now) {
            wanting.add(cluster);
        } else {
            wanting.remove(cluster);
        }
        notifyAll();
    }

    /** Begins a section that holds back only processes that nobody waits for; {@link #loud} ends it. */
    synchronized void election(String cluster, long length) throws InterruptedException {
        elections.put(cluster, clock.getAsLong() + length);
        awaitStill();
    }

    /** The process that starts as a spare one stands still now, or no longer. */
    synchronized void still(boolean now) {
        still = now;
        notifyAll();
    }

    private void awaitStill() throws InterruptedException {
        notifyAll();
        long begun = System.nanoTime();
        while (spare && !still && System.nanoTime() - begun < STILL_WITHIN) {
            pause(STILL_WITHIN);
        }
    }

    /**
     * Begins a quiet section as soon as no process of another cluster is starting.
     *
     * @param length nanoseconds after which it no longer protects
     */
    synchronized void quiet(String cluster, long length) throws InterruptedException {
        Object ticket = enqueue();
        try {
            while (queue.peekFirst() != ticket || starting != null && !starting.equals(cluster)) {
                pause(0);
            }
            sections.put(cluster, clock.getAsLong() + length);
            awaitStill();
        } finally {
            leave(ticket);
        }
    }

    /** Ends a cluster's quiet section; nothing if it has none. */
    synchronized void loud(String cluster) {
        elections.remove(cluster);
        sections.remove(cluster);
        notifyAll();
    }

    private Object enqueue() {
        Object ticket = new Object();
        queue.addLast(ticket);
        return ticket;
    }

    private void leave(Object ticket) {
        queue.remove(ticket);
        notifyAll();
    }

    /** Nanoseconds until the last section of another cluster ends by itself; 0 if there is none. */
    private long othersQuiet(String cluster) {
        long now = clock.getAsLong();
        sections.values().removeIf(end -> end <= now);
        return sections.entrySet()
                .stream()
                .filter(section -> !section.getKey().equals(cluster))
                .mapToLong(section -> section.getValue() - now)
                .max()
                .orElse(0);
    }

    private void pause(long nanos) throws InterruptedException {
        wait(nanos / 1_000_000, (int) (nanos % 1_000_000));
    }
}
