package dev.longhaul.chaos.runner.simulation;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Runs simulations in parallel on daemon threads.
 *
 * @param name the name of each thread
 * @param failure turns the exception of a failed task into the error message
 */
public record Workers(String name, int threads, Function<Throwable, String> failure) {
    /** Receives the result of each task on the caller's thread. */
    public interface Sink<R, E extends Exception> {
        void accept(R result) throws E;
    }

    /**
     * Runs the tasks and passes their results to the sink in the order of the tasks. If this method throws, it
     * interrupts the tasks that are still running and starts no others.
     *
     * @throws IllegalStateException if a task failed, with the task's exception as its cause
     */
    public <R, E extends Exception> void run(List<Callable<R>> tasks, Sink<R, E> sink) throws E, InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
        try {
            for (Future<R> result : tasks.stream().map(pool::submit).toList()) {
                sink.accept(result.get());
            }
        } catch (ExecutionException failed) {
            throw new IllegalStateException(failure.apply(failed.getCause()), failed.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
