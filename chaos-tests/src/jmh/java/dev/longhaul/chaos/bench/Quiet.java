package dev.longhaul.chaos.bench;

import dev.longhaul.chaos.simulator.Simulation;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Months of a {@link QuietCluster} on several threads. */
final class Quiet {
    /** What months came to; the hash is that of all their traces. */
    record Result(long messages, long nanos, long hash) {}

    private Quiet() {
    }

    static Result run(int months, int threads) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        AtomicLong messages = new AtomicLong();
        AtomicLong hash = new AtomicLong();
        long begun = System.nanoTime();
        Thread[] all = new Thread[threads];
        for (int i = 0; i < threads; i++) {
            all[i] = new Thread(() -> {
                for (int month = next.getAndIncrement(); month < months; month = next.getAndIncrement()) {
                    Simulation simulation = QuietCluster.month(month);
                    simulation.trace();
                    simulation.runUntil(QuietCluster.MONTH);
                    messages.addAndGet(QuietCluster.messages(simulation));
                    hash.addAndGet(simulation.traceHash());
                }
            });
            all[i].start();
        }
        for (Thread thread : all) {
            thread.join();
        }
        return new Result(messages.get(), System.nanoTime() - begun, hash.get());
    }
}
