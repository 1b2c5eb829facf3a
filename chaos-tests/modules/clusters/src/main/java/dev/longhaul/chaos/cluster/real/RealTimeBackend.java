package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.RunNotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The clock of a run in real time, and its clusters.
 *
 * @param <C> what these are
 */
public abstract class RealTimeBackend<C extends RealTimeCluster> implements Backend {
    private final AtomicInteger clusters = new AtomicInteger();
    private final List<C> open = new ArrayList<>();
    private final RunNotes notes = new RunNotes();
    private volatile long origin = System.nanoTime();

    /** {@link System#nanoTime()} at the run's origin. */
    public final long origin() {
        return origin;
    }

    /** What it keeps beside its lines. */
    public final RunNotes notes() {
        return notes;
    }

    @Override
    public final void keepIn(Path directory) {
        notes.keepIn(directory);
    }

    @Override
    public final long now() {
        return System.nanoTime() - origin;
    }

    @Override
    public final void goOn(long time, int taken) {
        origin = System.nanoTime() - time;
        clusters.set(taken);
    }

    @Override
    public final long deadline(long budget) {
        return now() + budget;
    }

    @Override
    public final boolean sideBySide() {
        return true;
    }

    @Override
    public final long events() {
        return 0;
    }

    /** Begins the names of loads, and their keys: empty where nobody else writes. */
    protected String mark() {
        return "";
    }

    /** The next cluster's name: c1, c2, ... */
    public final String nextCluster() {
        return "c" + clusters.incrementAndGet();
    }

    protected synchronized void opened(C cluster) {
        open.add(cluster);
    }

    final synchronized void closed(RealTimeCluster cluster) {
        open.remove(cluster);
    }

    protected final synchronized List<C> stillOpen() {
        return List.copyOf(open);
    }
}
