package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.LoadChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.Latency;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.Requests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The Applications section of the report and of the decision page. A run without an application has none. */
public record ApplicationSection(ApplicationText text) {

    private static final String ID = "applications";
    private static final int MAX_ALERTS = 2;

    public ApplicationSection(Facts facts) {
        this(new ApplicationText(facts));
    }

    /** Adds the findings to a first screen, and returns whether they are all that the run has for it. */
    public boolean summarize(Section top) {
        if (text.isWholeRun()) {
            ObjectiveText.addTo(top, text.facts(), text.cells(), ID);
            results(top);
        } else {
            text.warnings().stream().limit(MAX_ALERTS).map(Prose::of).forEach(top::warning);
            text.advice().stream().limit(MAX_ALERTS)
                    .forEach(line -> top.text(Prose.of(line + " See ").figure("Applications", ID).text(".")));
        }
        return text.isWholeRun();
    }

    private void results(Section section) {
        text.warnings().stream().map(Prose::of).forEach(section::warning);
        new ApplicationTables(text).all().forEach(table -> section.grid(grid(table)));
        section.note(text.legend()).list(text.advice().stream().map(Prose::of).toList());
    }

    public void addTo(Document page) {
        Section section = page.section(ID, "Applications");
        if (!text.isWholeRun()) {
            results(section);
        }
        List<String> loads = text.cells().stream().flatMap(cell -> text.figures(cell).capacities().stream())
                .map(Capacity::load).distinct().toList();
        section.charts(loads.stream().flatMap(load -> chart("load-" + loads.indexOf(load), load).stream()).toList());
        for (Cell cell : text.cells()) {
            ApplicationFigures figures = text.figures(cell);
            section.grid(grid(byRegion(cell)));
            if (figures.impacts().trials() > 0) {
                section.grid(grid(new ApplicationTables(text).faults(cell, true)));
            }
            figures.lines(Measurement.Expiry.class).limit(1).forEach(life -> section.note(text.expiry(cell, life)));
            figures.lines(Impact.class).map(Impact::policy).distinct()
                    .forEach(policy -> section.note(text.name(cell) + ": the client policy was " + policy + "."));
        }
        if (!text.advice().isEmpty()) {
            section.note("Counts are totals and times are maxima, from the first fault of each trial. The retry budget"
                    + " is the longest time for which an operation did not succeed. It helps only if the client also"
                    + " gives up an attempt that hangs, and can reach the new leader, as through a load balancer."
                    + " The TTL assumes that a failed renewal is repeated. Both exclude"
                    + " isolated regions, whose outage lasts as long as the fault.");
        }
    }

    private static Grid grid(List<List<String>> table) {
        List<List<Value>> rows = table.stream().map(row -> row.stream().map(cell -> cell.split("\n", 2))
                .map(lines -> Value.of(lines[0]).note(lines.length == 1 ? "" : lines[1])).toList()).toList();
        Grid grid = new Grid(rows.get(0)).compact().styled("even");
        rows.stream().skip(1).forEach(grid::row);
        return grid;
    }

    private List<List<String>> byRegion(Cell cell) {
        List<Latency> all = text.figures(cell).latencies().stream().filter(one -> one.mode() != Latency.Mode.ALONE)
                .toList();
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rows.put(text.name(cell) + "\np50 under a light load", all.stream().map(Latency::client).distinct()
                .map(region -> region + (all.stream().allMatch(one -> one.leader().equals(region)) ? "\nleader" : ""))
                .toList());
        all.forEach(one -> rows.computeIfAbsent(
                one.operation() + (one.mode() == Latency.Mode.NEW_CONNECTION ? "\nnew connection" : ""),
                any -> new ArrayList<>()).add(latency(one.requests())));
        return rows.entrySet().stream()
                .map(row -> Stream.concat(Stream.of(row.getKey()), row.getValue().stream()).toList()).toList();
    }

    private static String latency(Requests requests) {
        return requests.succeeded() == 0
                ? "No success"
                : Numbers.duration(requests.p50()) + "\np99 " + Numbers.duration(requests.p99()) + ", n = "
                        + Numbers.count(requests.succeeded())
                        + (requests.failed() == 0 ? "" : ", " + Numbers.count(requests.failed()) + " failed");
    }

    private Optional<Picture> chart(String id, String load) {
        Table table = new Table("Configuration", "Requests per second", "p50", "p99", "Succeeded", "Failed",
                "Peak host CPU",
                "Result");
        List<LoadChart.Series> series = new ArrayList<>();
        text.cells().forEach(cell -> text.figures(cell).capacity(load).ifPresent(capacity -> {
            List<LoadStep> steps = capacity.steps().stream().sorted(Comparator.comparingLong(LoadStep::rate)).toList();
            steps.forEach(step -> table.row(text.name(cell), count(step.rate()), time(step.requests().p50()),
                    time(step.requests().p99()), count(step.requests().succeeded()), count(step.requests().failed()),
                    step.hostCpu() < 0 ? "unknown" : Numbers.percent(step.hostCpu()), result(step)));
            series.add(new LoadChart.Series(text.name(cell) + ": " + ApplicationText.rate(capacity),
                    text.facts().color(cell),
                    steps.stream().filter(step -> step.requests().p99() > 0)
                            .map(step -> new LoadChart.Point(step.rate(), step.requests().p99() / 1e6, step.passed()))
                            .toList()));
        }));
        series.removeIf(one -> one.points().isEmpty());
        String title = "Latency against rate: " + load;
        String description = "The p99 latency at each offered rate, with one line for each configuration.";
        if (series.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Picture(id, title, description, LoadChart.draw(id, title, description, series), false,
                table).orSentence(table.rows().stream().mapToDouble(row -> row.get(1).key())));
    }

    private static String result(LoadStep step) {
        return switch (step.result()) {
            case PASSED -> "sustained";
            case ERRORS -> "too many errors";
            case LATENCY -> "too slow";
            case BACKLOG -> "latency kept rising";
            case CLIENT -> "client fell behind";
        };
    }

    private static Table.Cell count(long count) {
        return Table.Cell.of(Numbers.count(count), count);
    }

    private static Table.Cell time(long nanos) {
        return Table.Cell.of(nanos == 0 ? "-" : Numbers.duration(nanos), nanos);
    }
}
