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
     * Prepares a spare ahead of all queued ones. The quiet sections of the waiting cluster do not suspend it.
     *
     * @param served ends the wait early, when another spare has served the node
     * @return whether this call added a spare
     */
    boolean prepareNow(String cluster, SpareSource source, int node, BooleanSupplier served)
            throws InterruptedException {
        CompletableFuture<Boolean> added = new CompletableFuture<>();
        Runnable task = () -> added.completeAsync(() -> prepare(source, node), Runnable::run);
        gate.wantsSpare(cluster, true);
        queue.addFirst(task);
        try {
            while (!added.isDone() && !executor.isShutdown() && !served.getAsBoolean()) {
                Thread.sleep(POLL.toMillis());
            }
            return added.getNow(false);
        } finally {
            queue.remove(task);
            gate.wantsSpare(cluster, false);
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
