package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.WriteStop;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.DistanceChart;
import dev.longhaul.results.page.chart.DistanceChart.Break;
import dev.longhaul.results.page.chart.DistanceChart.Key;
import dev.longhaul.results.page.chart.DistanceChart.Mark;
import dev.longhaul.results.page.chart.DistanceChart.Point;
import dev.longhaul.results.page.chart.DistanceChart.Series;
import dev.longhaul.results.page.chart.DistanceChart.Style;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.chart.Theme;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Html;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import dev.longhaul.results.verdict.DistanceRule.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The four charts against the RTT, each with a sentence. Lines are simulated, and dots are trials. */
public final class DistanceCharts {

    private static final double MILLISECOND = 1e6;
    private static final double SECOND = 1e9;
    /** A logarithmic axis has no zero. In milliseconds. */
    private static final double SHORTEST = 0.1;
    /** A smaller ratio of two medians can be noise. */
    private static final double MUCH_SLOWER = 1.25;

    /** @param control whether it only shows what the protections prevent */
    public record Candidate(String name, int color, boolean control, DistanceCurve curve) {}

    /** Gives a point's value in nanoseconds or as a count; {@link Estimate#NONE} if it has none. */
    private interface Reading {
        Estimate of(DistanceCurve curve, DistancePoint point);
    }

    /** @param unit what one step of the axis is worth; 1 for a count */
    private record Measure(String name, double unit, Reading reading) {
        String text(Estimate value) {
            return (value.beyond() ? "over " : "")
                    + (unit == 1 ? Numbers.significant(value.value()) : Numbers.duration(value.value()));
        }
    }

    /** @param zeros the sentence that replaces a chart of zeros */
    private record Chart(Topic topic, String title, String axis, String zeros, List<Measure> measures) {}

    /** One value of one candidate. */
    private record Value(Candidate candidate, Measure measure, DistancePoint point, Estimate estimate) {
        String text() {
            return measure.text(estimate) + " at " + DistanceText.rtt(point.rtt())
                    + (point.simulated() ? " (simulated)" : "");
        }
    }

    private final List<Candidate> candidates;
    private final List<Mark> marks;
    /** Trials at other distances have only partitions, and all points of a chart must cover the same faults. */
    private final boolean withKills;

    public DistanceCharts(List<Candidate> candidates, List<Mark> marks) {
        this.candidates = candidates;
        this.marks = marks;
        withKills = candidates.stream().noneMatch(one -> one.curve.isMeasured());
    }

    /**
     * Writes the charts two by two.
     *
     * @param id begins the id of each chart
     * @param brief whether the charts share one legend, and come without their data and files
     */
    public void write(Section section, String id, boolean brief) {
        List<Chart> charts = List.of(elections(), timeToLeader(), splitBrain(), writeLatency());
        section.cards(brief, this::legend);
        List<Section> panels = section.panels(charts.size());
        for (int index = 0; index < charts.size(); index++) {
            Chart chart = charts.get(index);
            write(panels.get(index), id + "-" + Facts.slug(chart.title), chart, brief);
        }
    }

    private void legend(Html html) {
        html.open("ul", "class", "keys");
        for (Candidate one : candidates) {
            html.open("li").open("i", "style", "background:" + Theme.series(one.color)).close("i").add("span", one.name)
                    .close("li");
        }
        html.close("ul");
    }

    /** A forecast or a tolerance must not hide the elections that the trials saw. */
    private Chart elections() {
        boolean seen = candidates.stream().filter(one -> !one.control).flatMap(one -> one.curve.points(false).stream())
                .anyMatch(point -> point.elections().events() > 0);
        if (!seen && points().anyMatch(point -> point.forecast().measured())) {
            return new Chart(Topic.ELECTIONS, "Election frequency", "elections a month", "No election is expected",
                    List.of(new Measure("Elections a month", 1, (curve, point) -> point.forecast())));
        }
        if (!seen && points().anyMatch(point -> point.silence().measured())) {
            return new Chart(Topic.ELECTIONS, "Election frequency", "tolerated silence, s (more is better)", "",
                    List.of(new Measure("Silence that causes an election", SECOND, (curve, point) -> point.silence())));
        }
        return new Chart(Topic.ELECTIONS, "Election frequency", "elections a month in steady state",
                "No election occurred in steady state",
                List.of(new Measure("Elections a month", 1, (curve, point) -> steadyElections(point, seen))));
    }

    /** A cluster that rarely has a leader has few elections, and a brief trial without any bounds nothing. */
    private static Estimate steadyElections(DistancePoint point, boolean withTrials) {
        boolean shown = point.simulated() ? point.hasLeader() : withTrials;
        return shown ? point.steadyElections() : Estimate.NONE;
    }

    private Chart timeToLeader() {
        return new Chart(Topic.FAILOVER, "Time to leader", "s (● median; ▲ or dashed: worst)", "",
                List.of(new Measure("Median", SECOND, (curve, point) -> median(point)),
                        new Measure("Worst", SECOND, (curve, point) -> worst(point))));
    }

    private Estimate median(DistancePoint point) {
        return point.simulatedStop().filter(WriteStop::isUsual).map(WriteStop::bound)
                .orElseGet(() -> Estimate.of(failover(point).median()));
    }

    private Estimate worst(DistancePoint point) {
        return point.simulatedStop().map(WriteStop::bound)
                .orElseGet(() -> failover(point).n() > 1 ? longest(failover(point)) : Estimate.NONE);
    }

    /** Where no leader is visible, only the clients show a failover. */
    private Sample failover(DistancePoint point) {
        return point.hidesLeader() ? point.downtime() : point.timeToLeader(withKills);
    }

    private static Chart splitBrain() {
        return new Chart(Topic.SPLIT_BRAIN, "Split-brain", "longest time with two leaders, s",
                "No old leader served beside its successor", List.of(new Measure("Longest", SECOND,
                        (curve, point) -> point.splitBrain().measured()
                                ? longest(point.splitBrain().times())
                                : Estimate.NONE)));
    }

    private static Estimate longest(Sample times) {
        boolean open = times.censored().anyMatch(time -> time == times.longest());
        return new Estimate(times.longest(), open, Double.NaN, Double.NaN, times.n());
    }

    private static Chart writeLatency() {
        return new Chart(Topic.WRITE_LATENCY, "Write latency", "ms (● leader far; ▲ or dashed: near)", "",
                List.of(new Measure("Leader far", MILLISECOND, (curve, point) -> latency(curve, point, List::getLast)),
                        new Measure("Leader near", MILLISECOND,
                                (curve, point) -> latency(curve, point, List::getFirst))));
    }

    private static Estimate latency(DistanceCurve curve, DistancePoint point,
            Function<List<WriteLatency>, WriteLatency> end) {
        List<WriteLatency> routes = curve.elsewhere().contains(point)
                ? point.figures().writeLatencies()
                : curve.routes(point.simulated());
        return routes.isEmpty() ? Estimate.NONE : Estimate.of(point.writes(end.apply(routes)).median());
    }

    private Stream<DistancePoint> points() {
        return candidates.stream().flatMap(one -> one.curve.points().stream()).map(Judged::point);
    }

    private List<Value> values(Chart chart) {
        List<Value> values = new ArrayList<>();
        for (Candidate one : candidates) {
            if (one.control && chart.topic != Topic.SPLIT_BRAIN) {
                continue;
            }
            List<DistancePoint> points = new ArrayList<>(one.curve.points(false));
            points.addAll(one.curve.elsewhere());
            points.sort(Comparator.comparingLong(DistancePoint::rtt));
            if (one.curve.simulates(chart.topic)) {
                points.addAll(one.curve.points(true));
            }
            chart.measures.forEach(measure -> points
                    .forEach(
                            point -> values.add(new Value(one, measure, point, measure.reading.of(one.curve, point)))));
        }
        values.removeIf(value -> !value.estimate.measured());
        return values;
    }

    private void write(Section panel, String id, Chart chart, boolean brief) {
        List<Value> values = values(chart);
        DistanceText text = new DistanceText(candidates);
        boolean tabled = brief && text.hasSeveral();
        String breaks = tabled ? text.observations(chart.topic) : text.of(chart.topic);
        boolean hasRange = values.stream().map(value -> value.point.rtt()).distinct().count() > 2;
        if (values.isEmpty() && !breaks.isEmpty()) {
            panel.heading(id, chart.title).text(breaks);
            return;
        }
        if (!hasRange || !Picture.isWorthDrawing(values.stream().mapToDouble(one -> one.estimate.value()).toArray())) {
            if (tabled && values.stream().anyMatch(value -> value.estimate.value() != 0)) {
                panel.heading(id, chart.title).grid(inTable(values)).text(breaks);
                return;
            }
            panel.heading(id, chart.title).text((inWords(chart, values) + " " + breaks).strip());
            return;
        }
        String description = chart.title + " against the longest RTT between two sites. Dots are trials, with the 95%"
                + " confidence interval where there is one. Lines are simulated. An arrow marks a lower bound, and a"
                + " cross the RTT at which an objective breaks.";
        String svg = drawing(chart, values, brief).draw(id, chart.title, brief ? "" : description);
        if (brief) {
            panel.heading(id, chart.title).cards(true, html -> html.open("div", "class", "pic").raw(svg).close("div"));
        } else {
            panel.chart(new Picture(id, chart.title, description, svg, false, table(chart, values)));
        }
        String omitted = chart.topic == Topic.WRITE_LATENCY
                ? candidates.stream().map(DistanceCharts::omittedLeader).collect(Collectors.joining())
                : "";
        // The farthest point may lack the candidates that broke before it.
        panel.text(((breaks.isEmpty() && !tabled ? farthest(chart, values) : breaks) + omitted).strip());
    }

    /** A curve without the slowest placement would make its candidate look faster than the others. */
    private static String omittedLeader(Candidate one) {
        List<WriteLatency> plotted = one.curve.routes(false);
        List<WriteLatency> today = one.curve.points(false).stream().filter(point -> point.rtt() == one.curve.ownRtt())
                .flatMap(point -> point.figures().writeLatencies().stream()).toList();
        if (plotted.isEmpty() || today.isEmpty()) {
            return "";
        }
        WriteLatency slowest = today.getLast();
        double time = Estimate.of(slowest.latency().median()).value();
        double shown = today.stream().filter(route -> route.leader().equals(plotted.getLast().leader()))
                .mapToDouble(route -> Estimate.of(route.latency().median()).value()).max().orElse(time);
        if (Double.isNaN(time) || time <= MUCH_SLOWER * shown) {
            return "";
        }
        return " The curve of " + one.name + " lacks its slowest case: with the leader in " + slowest.leader()
                + ", writes already take " + Numbers.duration(time) + " at " + DistanceText.rtt(one.curve.ownRtt())
                + ".";
    }

    /** Gives the range of the first measure at the longest RTT that has it. */
    private static String farthest(Chart chart, List<Value> values) {
        Measure measure = chart.measures.getFirst();
        List<Value> last = farthest(values.stream().filter(value -> value.measure == measure).toList());
        List<String> there = last.stream().map(Value::estimate).sorted(Comparator.comparingDouble(Estimate::value))
                .map(measure::text).distinct().toList();
        return "At " + DistanceText.rtt(last.getFirst().point.rtt()) + " RTT, "
                + (chart.topic == Topic.WRITE_LATENCY ? "writes to a far leader take " : "it is ") + there.getFirst()
                + (there.size() > 1 ? " to " + there.getLast() : "") + source(last) + ".";
    }

    private static List<Value> farthest(List<Value> values) {
        long rtt = values.stream().mapToLong(value -> value.point.rtt()).max().orElseThrow();
        return values.stream().filter(value -> value.point.rtt() == rtt).toList();
    }

    private static String source(List<Value> values) {
        if (values.stream().noneMatch(value -> value.point.simulated())) {
            return "";
        }
        return values.stream().allMatch(value -> value.point.simulated()) ? " (simulated)" : " (partly simulated)";
    }

    private static String inWords(Chart chart, List<Value> values) {
        if (values.isEmpty()) {
            return "Not measured.";
        }
        if (!chart.zeros.isEmpty() && values.stream().allMatch(value -> value.estimate.value() == 0)) {
            return chart.zeros + ", at up to " + DistanceText.rtt(farthest(values).getFirst().point.rtt())
                    + source(farthest(values)) + ".";
        }
        Measure measure = values.getFirst().measure;
        return measure.name + ": " + values.stream().filter(value -> value.measure == measure)
                .map(value -> value.candidate.name + " " + value.text()).collect(Collectors.joining("; ")) + ".";
    }

    private static Grid inTable(List<Value> values) {
        Measure measure = values.getFirst().measure;
        Map<String, String> rows = new LinkedHashMap<>();
        values.stream().filter(value -> value.measure == measure)
                .forEach(value -> rows.merge(value.candidate.name, value.text(), (first, next) -> first + "; " + next));
        return Grid.ofPairs("Candidate", measure.name, rows);
    }

    private DistanceChart drawing(Chart chart, List<Value> values, boolean brief) {
        List<Series> series = new ArrayList<>();
        List<Break> breaks = new ArrayList<>();
        List<Key> keys = new ArrayList<>();
        for (Candidate one : candidates) {
            List<Value> own = values.stream().filter(value -> value.candidate == one).toList();
            boolean joined = own.stream().noneMatch(value -> value.point.simulated())
                    && one.curve.elsewhere().isEmpty();
            for (Measure measure : own.stream().map(Value::measure).distinct().toList()) {
                boolean secondary = measure != chart.measures.getFirst();
                series.add(new Series(one.color, Style.LINE, secondary, points(own, measure, true)));
                series.add(new Series(one.color, joined ? Style.JOINED_DOTS : Style.DOTS, secondary,
                        points(own, measure, false)));
            }
            if (!one.control) {
                crosses(one.curve, chart.topic).forEach(place -> breaks.add(new Break(place, one.color)));
            }
            if (!brief && !own.isEmpty()) {
                keys.add(new Key(one.name, one.color));
            }
        }
        return new DistanceChart("longest RTT, ms", chart.axis, series, marks, breaks, keys);
    }

    /** Marks the first break, and the first simulated stop of the writes that no trial refutes. */
    private static List<Double> crosses(DistanceCurve curve, Topic topic) {
        List<Judged> broken = new ArrayList<>(curve.reach(topic).broken().stream().toList());
        if (topic == Topic.FAILOVER) {
            curve.simulatedStop().filter(stop -> stop.missed(topic).isPresent()).ifPresent(broken::add);
        }
        return broken.stream().map(one -> place(one.point())).distinct().toList();
    }

    private static List<Point> points(List<Value> values, Measure measure, boolean simulated) {
        return values.stream().filter(value -> value.measure == measure && value.point.simulated() == simulated)
                .map(value -> new Point(place(value.point), value.estimate.value() / measure.unit,
                        value.estimate.low() / measure.unit, value.estimate.high() / measure.unit,
                        value.estimate.beyond()))
                .toList();
    }

    private static double place(DistancePoint point) {
        return Math.max(SHORTEST, point.rtt() / MILLISECOND);
    }

    private static Table table(Chart chart, List<Value> values) {
        Table table = new Table("Candidate", "RTT (ms)", "Source", "Figure", "Value", "Evidence");
        for (Value value : values) {
            DistancePoint point = value.point;
            table.row(value.candidate.name, Table.Cell.of(Numbers.significant(point.rtt() / MILLISECOND), point.rtt()),
                    point.simulated() ? "simulation" : "trials", value.measure.name,
                    Table.Cell.of(value.measure.text(value.estimate), value.estimate.value()), evidence(chart, value));
        }
        return table;
    }

    private static String evidence(Chart chart, Value value) {
        DistancePoint point = value.point;
        Rate steady = point.elections();
        String count = "n = " + value.estimate.n();
        return switch (chart.topic) {
            case ELECTIONS -> count + "; " + Numbers.count(steady.events()) + " elections in "
                    + Numbers.duration(steady.nanos()) + " of steady state";
            case FAILOVER -> count + (point.downtime().isEmpty()
                    ? ""
                    : "; longest write downtime " + Words.longest(point.downtime()));
            case SPLIT_BRAIN -> "n = " + point.splitBrain().total();
            case WRITE_LATENCY -> count;
        };
    }
}
