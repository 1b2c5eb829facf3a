package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.figure.tolerance.Tolerances;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.StackChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.chart.ToleranceChart;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.verdict.Assessment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The tolerance of each configuration, and the forecast if the topology has an exposure. */
public final class ToleranceSection {
    public static final String ID = "tolerance";
    private static final double SECOND = 1e9;
    private static final double MINUTE = 60 * SECOND;
    private static final int CHART_IN_MINUTES = 5;

    private final Facts facts;
    private final ToleranceText text;
    private final List<Assessment> measured;

    public ToleranceSection(Facts facts) {
        this.facts = facts;
        text = new ToleranceText(facts);
        measured = facts.evaluation().assessments().stream()
                .filter(one -> !one.figures().tolerances().reported().isEmpty()).toList();
    }

    /** Adds the section, unless no tolerance was measured. */
    public void addTo(Document page) {
        if (measured.isEmpty()) {
            return;
        }
        Section section = page.section(ID, "Tolerance and election frequency");
        section.text("A brief disturbance can make a cluster replace a healthy leader. In each interval, the chance"
                + " of an election rises from 5% to 95%. Its width comes from the phase of the timers, and from the"
                + " number of injections.");
        section.grid(grid());
        text.troubles().forEach(trouble -> section.warning(Prose.of(trouble)));
        text.trades().forEach(section::text);
        Map<String, List<Assessment>> topologies = measured.stream().collect(Collectors.groupingBy(
                one -> one.cell().world().replaceFirst("/.*", ""), LinkedHashMap::new, Collectors.toList()));
        List<Picture> charts = new ArrayList<>();
        topologies.forEach((topology, all) -> {
            yearly(topology, all).ifPresent(charts::add);
            kinds().forEach(kind -> chart(topology, kind, all).ifPresent(charts::add));
        });
        section.charts(charts);
        if (measured.stream().allMatch(one -> one.figures().forecast().isEmpty())) {
            section.note(Prose.of("How often such disturbances occur depends on your sites. For the expected elections"
                    + " and downtime, run ").code("longhaul record")
                    .text(" there, or list the rates in the topology."));
            return;
        }
        section.note("The forecast follows the leader from site to site, and takes every other node as equally likely"
                + " to win. Its 95% intervals cover measured rates, tolerances and downtimes, but no assumed rate.");
        measured.forEach(one -> ForecastText.pinned(text.name(one), one).ifPresent(section::note));
        text.doubts().forEach(section::note);
        section.details("Exposure", exposure());
    }

    private List<DisturbanceKind> kinds() {
        return measured.stream().flatMap(one -> one.figures().tolerances().reported().stream()).map(Tolerance::kind)
                .distinct().sorted().toList();
    }

    private List<Figure> forecasts() {
        return Stream.of(Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME)
                .filter(figure -> measured.stream().anyMatch(one -> one.figures().get(figure).measured())).toList();
    }

    private Grid grid() {
        Grid grid = new Grid(Stream.of(Stream.of(Value.of("Configuration")),
                kinds().stream().map(kind -> Value.of(Words.sentence(kind.label()))),
                forecasts().stream().map(figure -> Value.of(figure.label()).note(figure.scope().text())))
                .flatMap(Function.identity()).toList());
        for (Assessment one : measured) {
            grid.row(Stream
                    .of(Stream.of(Value.of(text.name(one)).note(facts.worlds().size() > 1 ? one.cell().world() : "")),
                            kinds().stream().map(kind -> cell(one.figures().tolerances(), kind)),
                            forecasts().stream().map(figure -> FigureText.cell(figure, one.figures(), true)))
                    .flatMap(Function.identity()).toList());
        }
        return grid;
    }

    private static Value cell(Tolerances all, DisturbanceKind kind) {
        return all.get(kind).map(one -> Value.of(ToleranceText.interval(one))
                .note(Words.count(one.sizes(true).count(), "election", "elections") + " in " + one.injections().size()
                        + (one.inferred() ? ", inferred from downtime" : "") + (all.real().contains(one)
                                ? ""
                                : ", simulated; " + (all.confirmations(one) == 0
                                        ? "no real injection"
                                        : Words.count(all.confirmations(one), "real injection agrees",
                                                "real injections agree")))))
                .orElse(Value.missing("Not measured"));
    }

    /** Returns the same table for the console, or no rows. An asterisk marks a simulated value. */
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Assessment one : measured) {
            Tolerances all = one.figures().tolerances();
            rows.add(Stream.of(Stream.of("  " + new ChoiceNames(facts.header()).label(one.cell())),
                    kinds().stream().map(kind -> all.get(kind).map(found -> ToleranceText.interval(found)
                            .replace('–', '-') + " n=" + found.injections().size()
                            + (all.real().contains(found) ? "" : "*")).orElse("-")),
                    forecasts().stream().map(figure -> FigureText.terminal(figure, one.figures())))
                    .flatMap(Function.identity()).toList());
        }
        if (!rows.isEmpty()) {
            rows.add(0, Stream.of(Stream.of("Elections start at"),
                    kinds().stream().map(kind -> Words.sentence(kind.label())),
                    forecasts().stream().map(figure -> figure.label() + "\n" + figure.scope().text()))
                    .flatMap(Function.identity()).toList());
        }
        return rows;
    }

    private Optional<Picture> chart(String topology, DisturbanceKind kind, List<Assessment> all) {
        boolean loss = kind == DisturbanceKind.LOSS;
        double unit = loss ? DisturbanceKind.ALL_PACKETS / 100.0 : SECOND;
        Table data = new Table("Configuration", loss ? "Loss" : "Length", "Election", "Write downtime");
        List<ToleranceChart.Series> series = new ArrayList<>();
        for (Assessment one : all) {
            List<Measurement.Injection> timed = one.figures().tolerances().get(kind).stream()
                    .flatMap(found -> found.injections().stream()).filter(seen -> seen.downtime() >= 0).toList();
            timed.forEach(seen -> data.row(text.name(one), Table.Cell.of(ToleranceText.size(kind, seen.size()),
                    seen.size()), seen.election() ? "yes" : "no",
                    Table.Cell.of(Numbers.duration(seen.downtime()), seen.downtime())));
            if (!timed.isEmpty()) {
                series.add(new ToleranceChart.Series(text.name(one), facts.color(one.cell()), timed.stream().map(
                        seen -> new ToleranceChart.Point(seen.size() / unit, seen.downtime() / SECOND, seen.election()))
                        .toList()));
            }
        }
        String id = ID + "-" + kind.word() + "-" + Facts.slug(topology);
        String title = "Write downtime after each " + kind.label() + " in " + topology;
        String description = "Each mark is one disturbance, and is filled if it caused an election.";
        List<ToleranceChart.Point> points = series.stream().flatMap(line -> line.points().stream()).toList();
        // A chart of zeros adds nothing to the table.
        if (points.stream().noneMatch(point -> point.election() || point.downtime() > 0)) {
            return Optional.empty();
        }
        String svg = ToleranceChart.draw(id, title, description, loss ? "Loss in each direction, %" : "Length, s",
                series);
        return Optional.of(new Picture(id, title, description, svg, false, data)
                .orSentence(data.rows().stream().mapToDouble(row -> row.get(1).key())));
    }

    private Optional<Picture> yearly(String topology, List<Assessment> all) {
        List<Assessment> shown = all.stream().filter(one -> one.figures().get(Figures.EXPECTED_DOWNTIME).measured())
                .sorted(Comparator.comparingLong(one -> one.cell().timeouts().min())).toList();
        boolean minutes = shown.stream().anyMatch(one -> one.yearlyDowntime() > CHART_IN_MINUTES * MINUTE);
        List<String> parts = List.of("Real failures", "False alarms", "Tolerated disturbances");
        Table data = new Table("Configuration", parts.get(0), parts.get(1), parts.get(2));
        List<StackChart.Group> groups = new ArrayList<>();
        for (Assessment one : shown) {
            Forecast forecast = one.figures().forecast().orElseThrow();
            double[] nanos = {forecast.failures(), forecast.falseAlarms(), forecast.tolerated()};
            data.row(Stream.concat(Stream.of(text.name(one)),
                    DoubleStream.of(nanos).mapToObj(part -> Table.Cell.of(Numbers.duration(part), part))).toArray());
            groups.add(new StackChart.Group(text.name(one), List.of(new StackChart.Row(
                    DoubleStream.of(nanos).map(part -> part / (minutes ? MINUTE : SECOND)).toArray(),
                    forecast.downtime().beyond()))));
        }
        String id = ID + "-yearly-" + Facts.slug(topology);
        String title = "Expected write downtime a year in " + topology + ", by rising timeout";
        String description = "One bar for each configuration, split into real failures, spurious elections, and"
                + " disturbances that cause no election.";
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        String svg = StackChart.draw(id, title, description, (minutes ? "minutes" : "seconds") + " a year", parts,
                groups);
        return Optional.of(new Picture(id, title, description, svg, false, data)
                .orSentence(shown.stream().mapToDouble(Assessment::yearlyDowntime)));
    }

    private Table exposure() {
        Table table = new Table("Topology", "Event", "Sites", "Lengths", "Rate", "Resolution", "Source");
        // Deployments that place their own nodes share the exposure of their topology.
        Map<String, RunHeader.WorldRecord> topologies = new LinkedHashMap<>();
        facts.header().worlds().forEach(world -> topologies.putIfAbsent(world.name().replaceFirst("/.*", ""), world));
        topologies.forEach((name, world) -> addExposure(table, name, world));
        return table;
    }

    private static void addExposure(Table table, String topology, RunHeader.WorldRecord world) {
        for (ExposureRecord.Series series : world.disturbances()) {
            double count = series.bins().stream().mapToDouble(ExposureRecord.Bin::count).sum();
            long longest = series.bins().stream().mapToLong(ExposureRecord.Bin::longest).max().orElse(0);
            Estimate lengths = new Estimate(0, false,
                    series.bins().stream().mapToLong(ExposureRecord.Bin::shortest).min().orElse(0),
                    longest == Long.MAX_VALUE ? Double.NaN : longest, 0);
            table.row(topology, series.kind().label(),
                    Words.list(series.sites()), count == 0 ? "–" : FigureText.range(lengths, Numbers::duration),
                    Numbers.significant(count) + " in " + Numbers.duration(series.period()),
                    series.resolution() == 0 ? "–" : Numbers.duration(series.resolution()),
                    source(series.measured(), series.source()));
        }
        world.failures().forEach(rate -> table.row(topology, rate.kind().label(), "–", "–",
                Numbers.significant(rate.perYear()) + " a year", "–", source(rate.measured(), rate.source())));
    }

    private static String source(boolean measured, String source) {
        String label = measured ? "measured" : "assumed";
        return source.startsWith(label) ? source : label + ": " + source;
    }
}
