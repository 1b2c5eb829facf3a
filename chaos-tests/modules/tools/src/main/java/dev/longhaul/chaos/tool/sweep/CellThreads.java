package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.results.record.Cell;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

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
        List<Callable<Cell>> tasks = cells.stream().<Callable<Cell>>map(cell -> () -> {
            // Each worker saves its own result, so that a slow configuration does not hold back the others.
            finished.accept(Twin.measure(plan.world(cell), cell, plan.extent(), plan.seed()));
            return cell;
        }).toList();
        try {
            new Workers("longhaul-sweep", threads, cause -> "The simulation of a configuration failed: " + cause)
                    .run(tasks, saved -> {});
        } catch (IllegalStateException failed) {
            if (failed.getCause() instanceof IOException disk) {
                throw disk;
            }
            throw failed;
        }
    }
}
