package dev.longhaul.chaos.sweep;

import dev.longhaul.chaos.twin.Twin;
import dev.longhaul.results.record.Cell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Threads of this process, one cell a thread at a time.
 *
 * @param threads how many
 */
record CellThreads(int threads) implements CellRunner {
    @Override
    public String text() {
        return SweepRun.counted(threads, "thread");
    }

    @Override
    public void run(SweepPlan plan, List<Cell> cells, Finished finished) throws IOException, InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(threads, task -> {
            Thread thread = new Thread(task, "longhaul-sweep");
            thread.setDaemon(true);
            return thread;
        });
        try {
            List<Future<?>> all = new ArrayList<>();
            for (Cell cell : cells) {
                all.add(pool.submit((Callable<?>) () -> {
                    finished.accept(Twin.measure(plan.world(cell), cell, plan.extent(), plan.seed()));
                    return cell;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException disk) {
                throw disk;
            }
            throw new IllegalStateException("The simulation of a configuration failed: " + failed.getCause(),
                    failed.getCause());
        } finally {
            pool.shutdownNow();
        }
    }
}
