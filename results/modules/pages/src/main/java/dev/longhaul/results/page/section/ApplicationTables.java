package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.Impacts;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The summary tables of the console and the first screen. A line break in a cell begins its note. */
public record ApplicationTables(ApplicationText text) {

    private static final String NOTHING = "-";

    /** Returns the tables that have rows, each with its head as the first row. */
    public List<List<List<String>>> all() {
        List<List<List<String>>> tables = new ArrayList<>();
        text.cells().stream().collect(Collectors.groupingBy(text::system, LinkedHashMap::new, Collectors.toList()))
                .forEach((system, cells) -> {
                    tables.add(byTopology(system + "\nmedian latency", cells, ApplicationTables::latencies));
                    tables.add(byTopology(system + "\nthroughput", cells, ApplicationTables::capacities));
                });
        text.cells().forEach(cell -> tables.add(faults(cell, text.figures(cell).impacts().trials() == 0)));
        return tables.stream().filter(table -> table.size() > 1).toList();
    }

    private List<List<String>> byTopology(String title, List<Cell> cells,
            Function<ApplicationFigures, Map<String, String>> column) {
        List<Map<String, String>> columns = cells.stream().map(text::figures).map(column).toList();
        return Stream.concat(Stream.of(row(title, cells.stream().map(Cell::world))),
                columns.stream().flatMap(one -> one.keySet().stream()).distinct()
                        .map(name -> row(name, columns.stream().map(one -> one.getOrDefault(name, NOTHING)))))
                .toList();
    }

    private static List<String> row(String label, Stream<String> cells) {
        return Stream.concat(Stream.of(label), cells).toList();
    }

    private static Map<String, String> latencies(ApplicationFigures figures) {
        Map<String, String> column = new LinkedHashMap<>();
        figures.nearest().forEach(one -> column.put(one.operation(), Numbers.duration(one.requests().p50())
                + figures.roundTrips(one).map(trips -> "\n" + ApplicationText.roundTrips(trips)).orElse("")));
        return column;
    }

    private static Map<String, String> capacities(ApplicationFigures figures) {
        Map<String, String> column = new LinkedHashMap<>();
        figures.capacities()
                .forEach(one -> column.put(one.load(), ApplicationText.rate(one) + "\n" + ApplicationText.limit(one)));
        return column;
    }

    List<List<String>> faults(Cell cell, boolean isolated) {
        List<List<String>> rows = new ArrayList<>(List.of(row(text.name(cell) + (isolated ? "\nisolated region" : ""),
                Stream.of(Figures.FAILED_DESPITE_RETRIES, Figures.EXPIRED_LEASES, Figures.WATCH_SILENCE,
                        Figures.BACKLOG)
                        .map(Figure::label))));
        for (TrialKind kind : TrialKind.values()) {
            Impacts impacts = text.figures(cell).impacts(kind, isolated);
            if (impacts.trials() > 0) {
                rows.add(List.of(Words.kind(kind, text.facts().header(), cell) + "\n"
                        + Numbers.count(Math.round(impacts.of(Impact::rate).getAverage())) + "/s, n = "
                        + impacts.trials(),
                        cell(Figures.FAILED_DESPITE_RETRIES, impacts.failed()),
                        cell(Figures.EXPIRED_LEASES, impacts.expired()) + (impacts.expired().measured()
                                ? "\nTTL " + Numbers.duration(impacts.of(one -> one.leases().ttl()).getMin())
                                : ""),
                        cell(Figures.WATCH_SILENCE, impacts.watchSilence()), cell(Figures.BACKLOG, impacts.backlog())));
            }
        }
        return rows;
    }

    private static String cell(Figure figure, FigureValue value) {
        boolean counts = figure.statistic() == Figure.Statistic.TOTAL;
        return value.measured()
                ? FigureText.value(figure, value) + (counts ? " " + FigureText.basis(figure, value) : "")
                : NOTHING;
    }
}
