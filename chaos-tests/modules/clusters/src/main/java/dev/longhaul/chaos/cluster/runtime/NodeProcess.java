package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.ClockOffset;
import java.time.Duration;
import java.util.function.Consumer;

/** The process of one life of a node, wherever it runs. Moments are {@link System#nanoTime} of the harness. */
public interface NodeProcess {
    /** For people, for example {@code process 4711}. */
    String name();

    /** Whether it runs; a paused one does. */
    boolean alive();

    /** The process id that it has for itself; -1 where that is not known. */
    long pid();

    /** Passes on each line that it prints, from the first; returns after the last. */
    void lines(Consumer<String> told) throws InterruptedException;

    /** Measures the offset of the wall clock that stamps its log. */
    default ClockOffset wallClock() {
        return ClockOffset.local();
    }

    /** What its end was, for example {@code status 137}; only after its end. */
    String end();

    /** Whether {@link #kill()} takes effect at once, so that the moment of the call is the moment of death. */
    boolean killsAtOnce();

    /** Sends SIGKILL, or has it sent; returns at once. */
    void kill();

    /** Sends the stop signal, kills the process after the grace period, and returns when it has exited. */
    default void stop(Duration grace) throws InterruptedException {
        throw new ClusterFailure(name() + " cannot be stopped cleanly");
    }

    /**
     * After {@link #kill()}: waits for the end.
     *
     * @throws ClusterFailure if it does not come
     */
    Death awaitDeath() throws InterruptedException;

    /** At the end of its cluster: has the node stop, and the process wait to be one of the next cluster; returns at once, false if it cannot. */
    default boolean retire() {
        return false;
    }

    /** Whether that is done. */
    default boolean rests() {
        return false;
    }

    /** Stops it so that it runs no more until {@link #resume()}; whether that is proven. */
    boolean pause();

    /** Lets it run again. */
    void resume();

    /**
     * A death, and how exactly its moment is known.
     *
     * @param lastAlive it lived then: just before kill(2), or when it last answered
     * @param dead it counts as dead from here: the same moment for kill(2), else the first proof of its death
     * @param seen when its end was seen
     */
    record Death(long lastAlive, long dead, long seen) {}
}
