package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.DistanceChart;
import dev.longhaul.results.page.chart.DistanceChart.Point;
import dev.longhaul.results.page.chart.DistanceChart.Series;
import dev.longhaul.results.page.chart.DistanceChart.Style;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The charts of packet loss and latency spikes on the distance page, and its table of all figures. */
final class RttCharts {

    private static final double PERCENT = 100;

    private RttCharts() {
    }

    static String milliseconds(double value) {
        return Numbers.significant(value) + " ms";
    }

    static Table table(List<TestedSystem> systems) {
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

    static String id(TestedSystem system, What kind) {
        return system.id() + (kind == What.LOSS ? "-bad-links" : "-slow-links");
    }

    /** Plots elections against packet loss, and against latency spikes, if each triggered an election. */
    static List<Picture> degradedLinks(TestedSystem system) {
        List<Picture> pictures = new ArrayList<>();
        for (What kind : What.values()) {
            system.series().threshold(kind).filter(first -> first.minutes().hits() > 0)
                    .ifPresent(first -> pictures.add(degradedLinks(system, kind, first.level().percent())));
        }
        return pictures;
    }

    private static Picture degradedLinks(TestedSystem system, What kind, int threshold) {
        Table table = new Table("RTT (ms)", "Level (%)", "Minutes with an election");
        Map<Double, List<Point>> byRtt = new TreeMap<>();
        for (RttSeries.Degraded one : system.series().degraded(kind)) {
            Proportion minutes = one.minutes();
            byRtt.computeIfAbsent(one.rtt(), rtt -> new ArrayList<>()).add(new Point(one.level().percent(),
                    PERCENT * minutes.share(), PERCENT * minutes.interval().low(), PERCENT * minutes.interval().high(),
                    false));
            table.row(Table.Cell.of(Numbers.significant(one.rtt()), one.rtt()),
                    Table.Cell.of(Integer.toString(one.level().percent()), one.level().percent()), outOf(minutes));
        }
        List<Series> series = new ArrayList<>();
        byRtt.values().forEach(
                points -> series.add(new Series(system.color(), Style.JOINED_DOTS, !series.isEmpty(), points)));
        List<String> rtts = byRtt.keySet().stream().map(RttCharts::milliseconds).toList();
        String shapes = "● " + rtts.getFirst() + (rtts.size() > 1 ? ", ▲ " + rtts.getLast() : "") + " RTT";
        String title = system.name() + ": elections begin " + (kind == What.LOSS
                ? "at " + threshold + "% packet loss"
                : "when links are slow " + threshold + "% of the time");
        String description = "The share of simulated minutes in which an election occurred. Bars are 95% CIs.";
        DistanceChart chart = new DistanceChart(kind == What.LOSS ? "packets lost, %" : "time in latency spikes, %",
                "minutes with an election, % (" + shapes + ")", series, List.of(), List.of(), List.of());
        String id = id(system, kind);
        return new Picture(id, title, description, chart.draw(id, title, description), false, table);
    }
}
