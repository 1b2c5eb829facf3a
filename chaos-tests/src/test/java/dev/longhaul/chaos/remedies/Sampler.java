package dev.longhaul.chaos.remedies;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Starts each check once a second in each region, whether or not earlier checks have ended. */
final class Sampler implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, List<Future<Sample>>> samples = new LinkedHashMap<>();
    private final Future<?> ticks;

    /** Something that an application tries in the region of a node. */
    interface Check {
        boolean succeeds(int region) throws Exception;
    }

    /** A check that started in this second of the sampling, counted from 1. */
    record Sample(int second, boolean ok, double duration) {}

    Sampler(Map<String, Check> checks, List<Integer> regions, int seconds) {
        long start = System.nanoTime();
        ticks = threads.submit(() -> {
            for (int second = 1; second <= seconds; second++) {
                TimeUnit.NANOSECONDS.sleep(start + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
                for (Map.Entry<String, Check> check : checks.entrySet()) {
                    for (int region : regions) {
                        samples.computeIfAbsent(check.getKey(), first -> new ArrayList<>())
                                .add(start(check.getValue(), region, second));
                    }
                }
            }
            return null;
        });
    }

    private Future<Sample> start(Check check, int region, int second) {
        return threads.submit(() -> {
            long start = System.nanoTime();
            boolean ok;
            try {
                ok = check.succeeds(region);
            } catch (InterruptedException abandoned) {
                ok = false;
            }
            return new Sample(second, ok, (System.nanoTime() - start) / 1e9);
        });
    }

    /** Waits for the last second. A check that is still open after the grace period has failed. */
    Map<String, List<Sample>> finish(int graceSeconds) throws InterruptedException, ExecutionException {
        ticks.get();
        threads.shutdown();
        threads.awaitTermination(graceSeconds, TimeUnit.SECONDS);
        close();
        Map<String, List<Sample>> results = new LinkedHashMap<>();
        for (Map.Entry<String, List<Future<Sample>>> check : samples.entrySet()) {
            for (Future<Sample> sample : check.getValue()) {
                results.computeIfAbsent(check.getKey(), first -> new ArrayList<>()).add(sample.get());
            }
        }
        return results;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
