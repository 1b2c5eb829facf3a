package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.runtime.Signals;
import dev.longhaul.chaos.cluster.runtime.SpareSource;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.SpareStart;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Prepares the spare processes of all {@link WarmPool}s of a run, one at a time on a background thread. A process that
 * is warming up is suspended whenever the {@link StartGate} protects an election or the start of a node.
 */
final class SpareStarter implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(15);

    private final StartGate gate;
    private final Signals signals = new Signals();
    /** Waiting nodes get the spares in order. A node that kept losing a race for them would hold up its cluster. */
    private final Semaphore turn = new Semaphore(1, true);
    private final BlockingDeque<Runnable> queue = new LinkedBlockingDeque<>();
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, queue, task -> {
        Thread thread = new Thread(task, "longhaul-spares");
        thread.setDaemon(true);
        return thread;
    }, new ThreadPoolExecutor.DiscardPolicy());

    SpareStarter(StartGate gate) {
        this.gate = gate;
        executor.prestartCoreThread();
    }

    /** Queues the preparation of a spare, and returns at once. */
    void prepareLater(SpareSource source, int node) {
        executor.execute(() -> prepare(source, node));
    }

    /**
     * Prepares a spare ahead of all queued ones, once the nodes that asked earlier have theirs. The quiet sections of
     * the waiting cluster do not suspend it.
     *
     * @param served claims a spare for the node, and returns whether it has one
     * @return whether the node has a spare, or this call added one
     */
    boolean prepareNow(String cluster, SpareSource source, int node, BooleanSupplier served)
            throws InterruptedException {
        gate.wantsSpare(cluster, true);
        try {
            turn.acquire();
            try {
                return served.getAsBoolean() || prepareFirst(source, node, served);
            } finally {
                turn.release();
            }
        } finally {
            gate.wantsSpare(cluster, false);
        }
    }

    private boolean prepareFirst(SpareSource source, int node, BooleanSupplier served) throws InterruptedException {
        CompletableFuture<Boolean> added = new CompletableFuture<>();
        Runnable task = () -> added.completeAsync(() -> prepare(source, node), Runnable::run);
        queue.addFirst(task);
        try {
            while (!added.isDone() && !executor.isShutdown() && !served.getAsBoolean()) {
                Thread.sleep(POLL.toMillis());
            }
            return served.getAsBoolean() || added.getNow(false);
        } finally {
            queue.remove(task);
        }
    }

    private boolean prepare(SpareSource source, int node) {
        try {
            Optional<StartGate.Permit> permit = gate.startSpare();
            while (permit.isEmpty()) {
                gate.awaitChange(gate.isQuiet(), POLL.toNanos());
                permit = gate.startSpare();
            }
            try (Suspender suspender = new Suspender()) {
                return source.prepare(node, suspender);
            } finally {
                permit.get().close();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ClusterFailure | EngineException noSpare) {
            // The node starts cold, which reports the cause if it persists.
            return false;
        }
    }

    /** Suspends a process that is warming up for as long as the gate is quiet. */
    private final class Suspender implements SpareStart, AutoCloseable {
        private long suspended;

        @Override
        public void goesOn(long pid) throws InterruptedException {
            boolean quiet = gate.isQuiet();
            if (quiet && suspended == 0) {
                signals.stop(pid);
                suspended = pid;
                gate.still(true);
            } else if (!quiet) {
                close();
            }
            gate.awaitChange(quiet, POLL.toNanos());
        }

        @Override
        public void close() {
            if (suspended != 0) {
                gate.still(false);
                signals.goOn(suspended);
                suspended = 0;
            }
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        signals.close();
    }
}
