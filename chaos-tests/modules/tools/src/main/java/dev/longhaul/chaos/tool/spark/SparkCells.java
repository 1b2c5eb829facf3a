package dev.longhaul.chaos.tool.spark;

import dev.longhaul.chaos.runner.simulation.Stretch;
import dev.longhaul.chaos.tool.sweep.CellRunner;
import dev.longhaul.chaos.tool.sweep.SentPlan;
import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.results.figure.run.JoinedCell;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Cells on the executors of Spark, large ones in several tasks. */
public final class SparkCells implements CellRunner {
    /** What comes back of a stretch that does not stand alone. */
    private static final String WHOLE = "";
    private static final int ALL = SentPlan.ALL;

    private final SparkTasks spark;

    public SparkCells(SparkTasks spark) {
        this.spark = spark;
    }

    /**
     * A cell or a part of it.
     *
     * @param cell its number in the plan
     * @param stretch its number in the cell, or {@link SentPlan#ALL}
     */
    private record Task(int cell, int stretch) implements Serializable {}

    @Override
    public String text() {
        return "Spark at " + spark.master();
    }

    @Override
    public void run(SweepPlan plan, List<Cell> cells, Finished finished) throws IOException, InterruptedException {
        SparkTasks.Shared<SentPlan> sent = spark.share(SentPlan.of(plan));
        Map<Cell, Integer> numbers = new HashMap<>();
        plan.cells().forEach(cell -> numbers.put(cell, numbers.size()));
        int stretches = Stretch.of(plan.extent()).size();
        List<Task> whole = new ArrayList<>();
        if (stretches == 1) {
            cells.forEach(cell -> whole.add(new Task(numbers.get(cell), ALL)));
        } else {
            List<Task> tasks = new ArrayList<>();
            for (Cell cell : cells) {
                for (int stretch = 0; stretch < stretches; stretch++) {
                    tasks.add(new Task(numbers.get(cell), stretch));
                }
            }
            Map<Integer, String[]> parts = new HashMap<>();
            run(sent, tasks, (number, line) -> {
                Task task = tasks.get(number);
                String[] there = parts.computeIfAbsent(task.cell(), cell -> new String[stretches]);
                there[task.stretch()] = line;
                List<String> lines = Arrays.asList(there);
                if (!lines.contains(null)) {
                    parts.remove(task.cell());
                    if (lines.contains(WHOLE)) {
                        whole.add(new Task(task.cell(), ALL));
                    } else {
                        finished.accept(joined(lines));
                    }
                }
            });
        }
        run(sent, whole, (number, line) -> finished.accept(SweepDirectory.cell(line)));
    }

    private void run(SparkTasks.Shared<SentPlan> sent, List<Task> tasks, SparkTasks.Results<String> results)
            throws IOException, InterruptedException {
        spark.run(tasks, task -> sent.value().measure(task.cell(), task.stretch()).map(SweepDirectory::line)
                .orElse(WHOLE), results);
    }

    private static SimulatedCell joined(List<String> lines) throws IOException {
        List<SimulatedCell> parts = new ArrayList<>();
        for (String line : lines) {
            parts.add(SweepDirectory.cell(line));
        }
        return JoinedCell.of(parts);
    }
}
