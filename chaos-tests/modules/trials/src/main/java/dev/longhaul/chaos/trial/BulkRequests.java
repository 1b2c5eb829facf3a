package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** Sends numbered requests from several threads. The requests stay out of the history. */
final class BulkRequests {

    private static final long POLL = 20_000_000;
    private static final long RETRY_MILLIS = 200;

    /** One request, which must be safe to repeat. */
    interface Request {
        void send(long number) throws IOException, InterruptedException;
    }

    private BulkRequests() {
    }

    /**
     * Sends the requests from 0 to {@code count - 1}.
     *
     * @param patience for how many nanoseconds a request that fails is repeated
     * @throws IOException the last failure of a request that never succeeded
     */
    static void send(Cluster cluster, long count, int threads, long patience, Request request) throws IOException {
        AtomicLong next = new AtomicLong();
        ExecutorService pool = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, "longhaul-fill");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> running = new ArrayList<>();
            while (running.size() < threads) {
                running.add(pool.submit(() -> {
                    for (long number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                        repeat(request, number, patience);
                    }
                    return null;
                }));
            }
            while (!running.isEmpty()) {
                // Waiting through the cluster notices its failures and the end of the time budget.
                cluster.advanceTo(cluster.now() + POLL);
                for (Future<?> done : running.stream().filter(Future::isDone).toList()) {
                    running.remove(done);
                    rethrow(done);
                }
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private static void repeat(Request request, long number, long patience) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            try {
                request.send(number);
                return;
            } catch (IOException failed) {
                if (System.nanoTime() - begun >= patience) {
                    throw failed;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    private static void rethrow(Future<?> done) throws IOException {
        try {
            done.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException refused) {
                throw refused;
            }
            throw failed.getCause() instanceof RuntimeException own
                    ? own
                    : new ClusterFailure("cannot send a request of the fill: " + failed.getCause(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while sending the requests of the fill", interrupted);
        }
    }

    /** Some exceptions of the HTTP client have no message. */
    static String cause(IOException failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}
