package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.RoundTripChart;
import dev.longhaul.results.page.chart.RoundTripChart.Limit;
import dev.longhaul.results.page.chart.RoundTripChart.Line;
import dev.longhaul.results.page.chart.RoundTripChart.Panel;
import dev.longhaul.results.page.chart.RoundTripChart.Point;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The charts of the distance page, each with its data table. */
final class RttCharts {
    private static final double MILLISECOND = 1e6;
    private static final double SECOND = 1e9;
    private static final double PERCENT = 100;
    private static final String AXIS = "RTT between regions, ms";
    private static final String ELECTIONS = "Elections per hour in steady state";
    private static final String DOWNTIME = "Write downtime after a leader kill, s";
    private static final String MARKS = " Lines and dots are simulated, and squares were measured on real nodes. "
            + "Bars are 95% CIs. A dashed line marks a vendor’s RTT limit.";

    private RttCharts() {
    }

    static String milliseconds(double value) {
        return Numbers.significant(value) + " ms";
    }

    /** Compares all systems in one chart. */
    static Picture comparison(List<TestedSystem> systems) {
        List<Line> elections = new ArrayList<>();
        List<Line> downtime = new ArrayList<>();
        List<Line> latency = new ArrayList<>();
        // Simulated writes wait only for the network, so one line stands for all systems.
        systems.stream().filter(system -> !system.series().simulated().isEmpty()).findFirst()
                .ifPresent(system -> latency
                        .add(lines(system, "network only", systems.size(),
                                median(RttFigures::remoteWrites, MILLISECOND)).get(0)));
        for (int color = 0; color < systems.size(); color++) {
            TestedSystem system = systems.get(color);
            elections.addAll(lines(system, system.name(), color, RttCharts::elections));
            downtime.addAll(lines(system, system.name(), color, median(RttFigures::downtime, SECOND)));
            latency.add(lines(system, "", color, median(RttFigures::remoteWrites, MILLISECOND)).get(1));
        }
        return chart("systems", "Write downtime and write latency by RTT", systems, elections,
                new Panel(DOWNTIME, true, downtime),
                new Panel("Write latency for a remote client, ms", false, latency));
    }

    static Picture of(TestedSystem system) {
        List<Line> latency = Stream.of(lines(system, "local client", 2, median(RttFigures::localWrites, MILLISECOND)),
                lines(system, "remote client", 0, median(RttFigures::remoteWrites, MILLISECOND)))
                .flatMap(List::stream).toList();
        return chart(system.id() + "-picture", system.headline(), List.of(system),
                lines(system, "", 0, RttCharts::elections),
                new Panel(DOWNTIME, false, lines(system, "", 1, median(RttFigures::downtime, SECOND))),
                new Panel("Write latency, ms", false, latency));
    }

    /** Leaves out the elections if there were none. */
    private static Picture chart(String id, String title, List<TestedSystem> systems, List<Line> elections,
            Panel downtime, Panel latency) {
        boolean stable = systems.stream().flatMap(system -> system.series().points().stream())
                .allMatch(RttFigures::stable);
        List<Panel> panels = stable
                ? List.of(downtime, latency)
                : List.of(new Panel(ELECTIONS, true, elections), downtime, latency);
        String description = "The chart plots " + (stable ? "" : "elections, ")
                + "median write downtime and median write latency against the RTT between regions." + MARKS;
        List<Limit> limits = systems.stream().flatMap(system -> system.limit().stream())
                .map(limit -> new Limit(limit.rtt(), limit.label() + ": " + milliseconds(limit.rtt()))).distinct()
                .toList();
        return new Picture(id, title, description, RoundTripChart.draw(id, title, description, AXIS, panels, limits),
                true, table(systems));
    }

    /** Returns the simulated line, then the real points in the same color. */
    private static List<Line> lines(TestedSystem system, String label, int color,
            Function<RttFigures, Optional<Point>> point) {
        return List.of(
                new Line(label, color, false,
                        system.series().simulated().stream().map(point).flatMap(Optional::stream).toList()),
                new Line("", color, true,
                        system.series().real().stream().map(point).flatMap(Optional::stream).toList()));
    }

    private static Optional<Point> elections(RttFigures point) {
        Rate rate = point.elections();
        if (!point.hasLeader()) {
            // Few elections succeed in such a cluster, so their number would make it look stable.
            return Optional.of(new Point(point.rtt(), Double.POSITIVE_INFINITY, Double.NaN, Double.NaN));
        }
        // Seconds of real observation give no useful upper bound.
        return rate.nanos() == 0 || point.real() && rate.events() == 0
                ? Optional.empty()
                : Optional.of(new Point(point.rtt(), rate.events() == 0 ? Double.NaN : rate.perHour(),
                        rate.interval().low(), rate.interval().high()));
    }

    private static Function<RttFigures, Optional<Point>> median(Function<RttFigures, Sample> figure, double unit) {
        return point -> figure.apply(point).median().map(median -> {
            boolean bounded = median.interval().low() > 0 && median.interval().bounded();
            return new Point(point.rtt(), median.value() / unit, bounded ? median.interval().low() / unit : Double.NaN,
                    bounded ? median.interval().high() / unit : Double.NaN);
        });
    }

    private static Table table(List<TestedSystem> systems) {
        Table table = new Table("System", "RTT (ms)", "Source", "Elections in steady state", "Time without a leader",
                "Write downtime (95% CI)", "Write latency, local client", "Write latency, remote client",
                "Leader pauses that triggered an election");
        systems.forEach(system -> system.series().points().forEach(point -> {
            Rate rate = point.elections();
            table.row(system.name(), Table.Cell.of(Numbers.significant(point.rtt()), point.rtt()),
                    point.real() ? "real nodes" : "simulation",
                    rate.nanos() == 0 ? "–" : Numbers.count(rate.events()) + " in " + Numbers.duration(rate.nanos()),
                    rate.nanos() == 0 ? "–" : Numbers.percent(point.leaderless()), time(point.downtime()),
                    time(point.localWrites()), time(point.remoteWrites()), outOf(point.paused()));
        }));
        return table;
    }

    private static String time(Sample sample) {
        return sample.isEmpty() ? "–" : Words.median(sample) + ", n = " + Words.n(sample);
    }

    static String outOf(Proportion share) {
        return share.n() == 0 ? "–" : share.hits() + " of " + share.n();
    }

    /** Plots elections against packet loss and slow links; empty if neither triggered an election. */
    static Optional<Picture> degradedLinks(TestedSystem system) {
        List<Panel> panels = new ArrayList<>();
        List<String> causes = new ArrayList<>();
        Table table = new Table("RTT (ms)", "Degradation", "Level (%)", "Minutes with an election");
        for (What kind : What.values()) {
            String name = kind == What.LOSS ? "packet loss" : "latency spikes";
            Map<Double, List<Point>> byRtt = new TreeMap<>();
            for (RttSeries.Degraded one : system.series().degraded(kind)) {
                Proportion minutes = one.minutes();
                byRtt.computeIfAbsent(one.rtt(), rtt -> new ArrayList<>()).add(new Point(one.level().percent(),
                        minutes.hits() == 0 ? Double.NaN : PERCENT * minutes.share(),
                        PERCENT * minutes.interval().low(), PERCENT * minutes.interval().high()));
                table.row(Table.Cell.of(Numbers.significant(one.rtt()), one.rtt()), name,
                        Table.Cell.of(Integer.toString(one.level().percent()), one.level().percent()), outOf(minutes));
            }
            system.series().threshold(kind).filter(one -> one.minutes().hits() > 0).ifPresent(one -> {
                List<Line> lines = new ArrayList<>();
                byRtt.forEach(
                        (rtt, points) -> lines.add(new Line(milliseconds(rtt) + " RTT", lines.size(), false, points)));
                panels.add(new Panel("Minutes with an election under " + name + ", %", false, lines));
                causes.add(kind == What.LOSS
                        ? "at " + one.level().percent() + "% packet loss"
                        : "when links are slow " + one.level().percent() + "% of the time");
            });
        }
        String id = system.id() + "-bad-links";
        String title = system.name() + ": elections begin " + Words.list(causes);
        String description = "The vertical axis is the share of simulated minutes in which an election occurred. The "
                + "horizontal axis is the share of packets lost, or the share of time with latency spikes. Each line "
                + "shows one RTT between regions. Bars are 95% CIs.";
        boolean slow = system.series().threshold(What.SLOW).filter(one -> one.minutes().hits() > 0).isPresent();
        String axis = slow ? "Packets lost, or time in latency spikes, %" : "Packets lost, %";
        return panels.isEmpty()
                ? Optional.empty()
                : Optional.of(new Picture(id, title, description,
                        RoundTripChart.draw(id, title, description, axis, panels, List.of()), true, table));
    }
}
