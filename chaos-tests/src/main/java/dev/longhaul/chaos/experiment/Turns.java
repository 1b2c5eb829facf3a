package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Which worlds of a run may do something just now: open a cluster, or run a trial. All of them on a machine that keeps up; on one that is late fewer,
 * in turn, while the clusters of the others rest. Each world has a thread of its own, and a turn belongs to a thread.
 */
final class Turns {
    /** Whether one more is tried depends on what came of the last change. */
    private static final long SETTLED = 30_000_000_000L;
    /** With more there is no room for another cluster, even if the timeouts are so long that it does not matter to them, ns. */
    private static final long PUNCTUAL = 3_000_000;

    private int ceiling;
    private final LongFunction<Lag> lagSince;
    private final LongSupplier clock;
    private final Consumer<String> told;
    private final Deque<Thread> waiting = new ArrayDeque<>();
    private final Set<Thread> holders = new HashSet<>();
    private int left;
    private int most;
    private long changed;

    /**
     * @param worlds how many there are
     * @param most how many of them may do something at once, to begin with
     * @param lagSince how late the machine was since a moment of the clock
     * @param clock {@link System#nanoTime()}
     * @param told a line for each change
     */
    Turns(int worlds, int most, LongFunction<Lag> lagSince, LongSupplier clock, Consumer<String> told) {
        this.ceiling = worlds;
        this.left = worlds;
        this.most = Math.min(worlds, most);
        this.lagSince = lagSince;
        this.clock = clock;
        this.told = told;
        this.changed = clock.getAsLong();
    }

    /** Nobody ever waits: in virtual time, and at an installation. */
    static Turns always() {
        return new Turns(Integer.MAX_VALUE, Integer.MAX_VALUE, since -> Lag.NONE, () -> 0, line -> {});
    }

    /** Never lets more than {@code limit} topologies work at once, however punctual the links are. */
    synchronized Turns atMost(int limit) {
        ceiling = Math.min(ceiling, limit);
        most = Math.min(most, limit);
        return this;
    }

    /** Waits until it is this thread's turn, first come, first served; nothing if it is. */
    synchronized void take() {
        Thread own = Thread.currentThread();
        if (holders.contains(own)) {
            return;
        }
        waiting.addLast(own);
        try {
            while (waiting.peekFirst() != own || holders.size() >= most) {
                wait();
            }
            holders.add(own);
        } catch (InterruptedException stop) {
            own.interrupt();
            throw new ClusterFailure("interrupted while waiting for other topologies", stop);
        } finally {
            waiting.remove(own);
            notifyAll();
        }
    }

    /** It is another's turn; nothing if it was not this thread's. */
    synchronized void pass() {
        if (holders.remove(Thread.currentThread())) {
            notifyAll();
        }
    }

    /** This thread's world is done. */
    synchronized void leave() {
        pass();
        left--;
    }

    /** How many times as long everything takes because worlds have to wait for each other. */
    synchronized double stretch() {
        return Math.max(1, (double) left / most);
    }

    /** Whether somebody has to wait. */
    synchronized boolean scarce() {
        return left > most;
    }

    /**
     * After a trial: lets fewer worlds do something at once where the machine was too late for it, or more where that was long ago.
     *
     * @param begun when it began, by the clock
     * @return what the machine did to it
     */
    synchronized Strain after(Timeouts timeouts, long begun) {
        Lag lag = lagSince.apply(begun);
        boolean alone = Math.min(most, left) <= 1 && holders.size() <= 1;
        if (lag.blurs(timeouts)) {
            if (!alone && holders.size() <= most) {
                change(Math.min(most, left) - 1, lag);
            }
            return alone ? Strain.TOO_MUCH : Strain.LESS_NEXT_TIME;
        }
        if (lag.often() < PUNCTUAL && most < Math.min(ceiling, left) && clock.getAsLong() - changed > SETTLED) {
            change(most + 1, lag);
        }
        return Strain.NONE;
    }

    private void change(int next, Lag lag) {
        most = Math.max(1, next);
        changed = clock.getAsLong();
        told.accept("Link latency is up to " + lag.told() + " above target. Now testing "
                + (most == 1 ? "one topology" : most + " topologies") + " at a time.");
        notifyAll();
    }

    /** Whether links have been so late of late that whatever looked at them may have failed for that. */
    boolean isLate() {
        return lagSince.apply(clock.getAsLong() - SETTLED).often() > PUNCTUAL;
    }

    /** What the machine did to a trial. */
    enum Strain {
        /** It kept up. */
        NONE,
        /** It was late, and fewer trials run beside the next one. */
        LESS_NEXT_TIME,
        /** It was late though nothing else of the run was at work. */
        TOO_MUCH
    }
}
