package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import java.io.IOException;
import java.util.List;

/** Where the cells of a sweep are measured. Which figures come out does not depend on it. */
public interface CellRunner {
    /** Takes each cell when it is finished, from any thread. */
    interface Finished {
        void accept(SimulatedCell cell) throws IOException;
    }

    /** For people: who measures. */
    String text();

    /**
     * Measures cells of a plan, the first ones first.
     *
     * @throws IOException if a cell was not accepted
     * @throws InterruptedException if this thread is interrupted
     * @throws IllegalStateException if a cell could not be measured
     */
    void run(SweepPlan plan, List<Cell> cells, Finished finished) throws IOException, InterruptedException;
}
