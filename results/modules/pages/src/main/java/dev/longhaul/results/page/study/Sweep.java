package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.TimeoutOrder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The axes of a sweep, and the figures of the configurations that have finished. */
final class Sweep {
    private final SweepRecord stored;
    private final Map<Cell, SweepFigures> figures = new LinkedHashMap<>();
    private final List<Column> columns;

    Sweep(SweepRecord stored) {
        this.stored = stored;
        stored.cells().forEach(cell -> figures.put(cell.cell(), new SweepFigures(cell, stored.header().timer())));
        columns = Column.of(finished());
    }

    SweepHeader header() {
        return stored.header();
    }

    List<SweepFigures> finished() {
        return List.copyOf(figures.values());
    }

    List<SimulatedCell> unsafe() {
        return stored.cells().stream().filter(cell -> !cell.violations().isEmpty()).toList();
    }

    List<Column> columns() {
        return columns;
    }

    List<String> topologies() {
        return axis(Cell::world);
    }

    List<Timeouts> timeouts() {
        return axis(Cell::timeouts);
    }

    /** Returns the protection settings. The page leads with the first: "all", if the sweep has it. */
    List<String> protections() {
        return axis(Cell::protection).stream().sorted(Comparator.comparing(name -> !name.equals("all"))).toList();
    }

    private <T> List<T> axis(Function<Cell, T> coordinate) {
        return header().cells().stream().map(coordinate).distinct().toList();
    }

    Optional<SweepFigures> at(String topology, Timeouts timeouts, String protection) {
        return Optional.ofNullable(figures.get(new Cell(topology, timeouts, protection)));
    }

    /** Returns a topology's finished configurations with the leading protection setting. */
    List<SweepFigures> tested(String topology) {
        String protection = protections().get(0);
        return timeouts().stream().flatMap(timeouts -> at(topology, timeouts, protection).stream()).toList();
    }

    /** Returns whether any configuration has a verdict. A sweep that measures only failovers often has none. */
    boolean judged() {
        return figures.values().stream().anyMatch(one -> Evaluation.ofTotals(one.result()).status() != Status.UNKNOWN);
    }

    /** Returns the best usable setting of a topology, by the same rule as the report of a run. */
    Optional<SweepFigures> recommended(String topology) {
        return TimeoutOrder.best(tested(topology).stream().map(one -> Evaluation.ofTotals(one.result())).toList())
                .map(best -> figures.get(best.cell()));
    }
}
