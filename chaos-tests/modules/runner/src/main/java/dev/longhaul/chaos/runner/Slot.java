package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.plan.Block;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * One cluster's turn in the pool. It holds one of the host's permits while it works beside other clusters, and all of
 * them while it works alone.
 */
final class Slot implements AutoCloseable {
    final Block block;
    final Backlog backlog;
    /** The number of this cluster among those of its configuration, from 1. */
    final int number;
    /** When the cluster began to open, in nanoseconds since the run's origin. */
    final long granted;
    /** When its share of a chaos run ends, by the same clock. */
    final long until;

    private final Semaphore host;
    private final int workers;
    private int held;

    /**
     * Waits until a cluster may open.
     *
     * @param host a fair semaphore with one permit for each worker
     */
    Slot(Block block, Backlog backlog, LongSupplier clock, long until, Semaphore host, int workers) {
        this.block = block;
        this.backlog = backlog;
        this.number = backlog.nextCluster();
        this.until = until;
        this.host = host;
        this.workers = workers;
        await(false, () -> {});
        this.granted = clock.getAsLong();
    }

    /**
     * Waits until this cluster may work. A cluster that has asked to work alone goes first.
     *
     * @param idle makes the cluster idle, if it has to wait
     */
    void await(boolean alone, Runnable idle) {
        int needed = alone ? workers : 1;
        if (held == needed && (alone || !host.hasQueuedThreads())) {
            return;
        }
        idle.run();
        rest();
        held = ClusterFailure.whileDoing("waiting for other clusters", () -> {
            host.acquire(needed);
            return needed;
        });
    }

    /** Lets the other clusters resume. */
    void stopBeingAlone() {
        host.release(Math.max(0, held - 1));
        held = Math.min(held, 1);
    }

    /** Returns how many clusters may work at once. */
    int workers() {
        return workers;
    }

    boolean hasNeighbors() {
        return workers > 1;
    }

    /** Frees this cluster's permits until the next {@link #await}, for a wait that needs no CPU time. */
    void rest() {
        host.release(held);
        held = 0;
    }

    /** Returns whether another cluster of the run is working. */
    boolean sharesHost() {
        return held + host.availablePermits() < workers;
    }

    @Override
    public void close() {
        rest();
    }
}
