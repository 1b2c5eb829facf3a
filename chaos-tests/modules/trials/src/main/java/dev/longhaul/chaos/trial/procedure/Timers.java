package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.text.yaml.ProfileException;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/** Waits on the trial's thread, and meanwhile runs what is due, so that a slow step does not prolong a fault. */
final class Timers {

    private static final long POLL = 20_000_000;

    private record Timer(long at, Runnable task) {}

    private final Cluster cluster;
    private final PriorityQueue<Timer> pending = new PriorityQueue<>(Comparator.comparingLong(Timer::at));

    Timers(Cluster cluster) {
        this.cluster = cluster;
    }

    void after(long nanos, Runnable task) {
        pending.add(new Timer(cluster.now() + nanos, task));
    }

    /** Returns whether the goal was reached within this time. */
    boolean await(long nanos, BooleanSupplier goal) {
        long begun = cluster.now();
        while (true) {
            while (!pending.isEmpty() && pending.peek().at() <= cluster.now()) {
                pending.remove().task().run();
            }
            boolean reached = goal.getAsBoolean();
            long left = nanos - (cluster.now() - begun);
            if (reached || left <= 0) {
                return reached;
            }
            cluster.advanceTo(cluster.now() + Math.min(POLL, left));
        }
    }

    void sleep(long nanos) {
        await(nanos, () -> false);
    }

    void drain() {
        await(Long.MAX_VALUE, pending::isEmpty);
    }

    /** Runs a call that blocks and has its own time limit. Its failure is a mistake of the step. */
    <T> T call(Callable<T> blocking) {
        FutureTask<T> task = new FutureTask<>(blocking);
        Thread thread = new Thread(task, "longhaul-step");
        thread.setDaemon(true);
        thread.start();
        try {
            await(Long.MAX_VALUE, task::isDone);
            return task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof ClusterFailure || failed.getCause() instanceof ProfileException) {
                throw StepFailure.mistake(failed.getCause().getMessage());
            }
            throw new IllegalStateException(failed.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted during an operator step", interrupted);
        } finally {
            task.cancel(true);
        }
    }
}
