package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The headline recovery figures of two runs, side by side. The Ratios section compares each partition length. */
final class RecoveryComparison {
    private RecoveryComparison() {
    }

    static void write(Section section, Facts first, Facts second) {
        Grid grid = new Grid(List.of(Value.of("Median"), Value.of("First run").note(RecoveryText.mark(first.header())),
                Value.of("Second run").note(RecoveryText.mark(second.header()))));
        List<Cell> cells = Stream.of(first, second).flatMap(run -> run.analysis.cells().stream()).map(CellResult::cell)
                .distinct().toList();
        for (Cell cell : cells) {
            for (Stage stage : Stage.values()) {
                Optional<Value> before = value(first, cell, stage);
                Optional<Value> after = value(second, cell, stage);
                if (before.isPresent() || after.isPresent()) {
                    grid.row(List.of(Value.of(RecoveryText.name(stage)).note(Words.cell(cell)),
                            before.orElse(Value.missing("Not measured")), after.orElse(Value.missing("Not measured"))));
                }
            }
        }
        section.grid(grid).note(grid.isEmpty()
                ? ""
                : RecoveryText.DEFINITION + " Only partitions of the same length are comparable.");
    }

    private static Optional<Value> value(Facts run, Cell cell, Stage stage) {
        return run.analysis.cell(cell).flatMap(any -> run.figures(cell).recovery(stage)).map(
                times -> RecoveryText.median(times, stage).note(RecoveryText.headlineFault(run.figures(cell), times)));
    }
}
