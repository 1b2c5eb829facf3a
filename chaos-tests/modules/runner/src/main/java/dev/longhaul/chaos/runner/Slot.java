package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One cluster's turn on the host. It holds its share of the workers while it works beside other clusters, and all of
 * them while it works alone.
 */
final class Slot implements AutoCloseable {

    final Block block;
    final Backlog backlog;
    /** The number of this cluster among those of its configuration, from 1. */
    final int number;
    /** When the cluster began to open, in nanoseconds since the run's origin. */
    final long granted;
    final Terms terms;

    private final WorkerPool pool;
    private int held;
    private volatile Supplier<String> activity = () -> "the cluster to start";

    /**
     * What the plan allows the cluster.
     *
     * @param weight its share of the workers
     * @param until when its share of a chaos run ends, in nanoseconds since the run's origin
     * @param mayStart false if the cluster must close before a trial, for the deadline or for another configuration
     */
    record Terms(int weight, long until, Predicate<Step> mayStart) {}

    /** Waits until a cluster may open. */
    Slot(Block block, Backlog backlog, LongSupplier clock, Terms terms, WorkerPool pool) {
        this.block = block;
        this.backlog = backlog;
        this.number = backlog.nextCluster();
        this.terms = terms;
        this.pool = pool;
        await(backlog.priority(block), false, () -> {});
        this.granted = clock.getAsLong();
    }

    /** Returns the trial that should run next; empty if the cluster must close. */
    Optional<Step> peek() {
        return backlog.peek(block).filter(terms.mayStart());
    }

    /**
     * Waits until this cluster may work.
     *
     * @param idle makes the cluster idle, if it has to wait
     */
    void await(int priority, boolean alone, Runnable idle) {
        int needed = alone ? pool.size() : terms.weight();
        if (held == needed && !pool.isOutranked(priority, needed)) {
            return;
        }
        idle.run();
        rest();
        Supplier<String> before = activity;
        activity = () -> "";
        held = ClusterFailure.whileDoing("waiting for other clusters", () -> {
            pool.acquire(priority, needed);
            return needed;
        });
        activity = before;
    }

    /** Lets the other clusters resume. */
    void stopBeingAlone() {
        pool.release(Math.max(0, held - terms.weight()));
        held = Math.min(held, terms.weight());
    }

    /** Returns how many clusters like this one may work at once. */
    int workers() {
        return pool.size() / terms.weight();
    }

    boolean hasNeighbors() {
        return pool.size() > 1;
    }

    /** Frees this cluster's workers until the next {@link #await}, for a wait that needs no CPU time. */
    void rest() {
        pool.release(held);
        held = 0;
    }

    /** Returns whether another cluster of the run is working. */
    boolean sharesHost() {
        return held + pool.free() < pool.size();
    }

    void follow(Cluster cluster) {
        activity = () -> cluster.activity().text(cluster.now());
    }

    /** Returns what the cluster is waiting for; empty while it only waits for its turn. Any thread may ask. */
    String activity() {
        return activity.get();
    }

    @Override
    public void close() {
        rest();
    }
}
