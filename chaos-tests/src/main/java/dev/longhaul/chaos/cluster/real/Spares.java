package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.place.ClusterPlace;
import dev.longhaul.chaos.cluster.place.Signals;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.SpareStart;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Has processes started and rehearsed before they are needed, beside whatever trials do: a killed node is back at once, and a JVM that is slow
 * at first is no part of a trial. One at a time, when nothing else starts; in quiet sections of {@link StartGate} it stands still.
 */
final class Spares implements AutoCloseable {
    private static final long LOOK_MILLIS = 15;
    private static final long LOOK = LOOK_MILLIS * 1_000_000;

    private final StartGate gate;
    private final Signals signals = new Signals();
    private final BlockingDeque<Runnable> queue = new LinkedBlockingDeque<>();
    private final ThreadPoolExecutor starter = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, queue,
            task -> {
                Thread thread = new Thread(task, "longhaul-spares");
                thread.setDaemon(true);
                return thread;
            }, new ThreadPoolExecutor.DiscardPolicy());

    private volatile boolean wanted;

    Spares(StartGate gate) {
        this.gate = gate;
    }

    /** From now on there are some; before, nothing is started that nobody needs. */
    void begin() {
        starter.prestartCoreThread();
        wanted = true;
    }

    boolean areWanted() {
        return wanted;
    }

    /** Has a process ready for the next life of a node; returns at once. */
    void prepare(ClusterPlace place, int node) {
        if (wanted) {
            starter.execute(() -> make(place, node));
        }
    }

    /**
     * Begins a life of a node by a spare process; where none is ready one is made before all others. That takes no longer than a start of the node
     * itself, which could not stand still and would hold up the trials of all other clusters.
     *
     * @param takeOver empty while none is ready
     * @return empty if there are none here
     */
    <T> Optional<T> await(String cluster, ClusterPlace place, int node, Supplier<Optional<T>> takeOver)
            throws InterruptedException {
        Optional<T> taken = takeOver.get();
        if (taken.isPresent() || !wanted || !place.hasSpares(node)) {
            return taken;
        }
        FutureTask<Void> made = new FutureTask<>(() -> make(place, node), null);
        gate.wantsSpare(cluster, true);
        queue.addFirst(made);
        try {
            for (boolean last = false; taken.isEmpty() && !last; taken = takeOver.get()) {
                Thread.sleep(LOOK_MILLIS);
                last = made.isDone() || starter.isShutdown();
            }
            return taken;
        } finally {
            queue.remove(made);
            gate.wantsSpare(cluster, false);
        }
    }

    private void make(ClusterPlace place, int node) {
        try {
            Optional<StartGate.Permit> permit = gate.startSpare();
            while (permit.isEmpty()) {
                gate.awaitChange(gate.isQuiet(), LOOK);
                permit = gate.startSpare();
            }
            try (StandingStill start = new StandingStill()) {
                place.prepareSpare(node, start);
            } finally {
                permit.get().close();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (ClusterFailure | EngineException none) {
            // the node is started when it is needed
        }
    }

    /** Lets a process that starts run only when no cluster has to be left in peace. */
    private final class StandingStill implements SpareStart, AutoCloseable {
        private long stopped;

        @Override
        public void goesOn(long pid) throws InterruptedException {
            boolean quiet = gate.isQuiet();
            if (quiet && stopped == 0) {
                signals.stop(pid);
                stopped = pid;
                gate.still(true);
            } else if (!quiet) {
                close();
            }
            gate.awaitChange(quiet, LOOK);
        }

        @Override
        public void close() {
            if (stopped != 0) {
                gate.still(false);
                signals.goOn(stopped);
                stopped = 0;
            }
        }
    }

    /** Has no more made. */
    @Override
    public void close() {
        starter.shutdownNow();
        signals.close();
    }
}
