package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.chart.TradeChart;
import dev.longhaul.results.page.document.Words;
import java.util.List;
import java.util.Optional;

/** Spurious elections against time to leader: short timeouts fail over sooner, but replace healthy leaders. */
final class TradeOffChart {
    private record Point(CellResult configuration, Quantile timeToLeader, Rate spurious) {}

    private final Configurations run;
    private final boolean simulated;
    private final List<Point> points;

    TradeOffChart(Configurations run) {
        this.run = run;
        simulated = !run.shown(one -> point(one, true).isPresent()).isEmpty();
        points = run.shown(one -> point(one, simulated).isPresent()).stream()
                .flatMap(one -> point(one, simulated).stream()).toList();
    }

    private Optional<Point> point(CellResult one, boolean fromSimulation) {
        if (fromSimulation) {
            return one.twin().filter(simulation -> simulation.quiet() > 0).flatMap(simulation -> run.figures(one)
                    .simulatedTimeToLeader().p99().map(p99 -> new Point(one, p99, simulation.spurious())));
        }
        return run.figures(one).timeToLeader().median().filter(any -> !one.quiet().tooShort())
                .map(median -> new Point(one, median, one.quiet().spurious()));
    }

    /** Without a spurious election the points lie on one line, and the chart shows no trade-off. */
    boolean hasSpuriousElections() {
        return points.stream().anyMatch(point -> point.spurious().events() > 0);
    }

    /** Returns nothing where the chart would show only the upper bounds that a few seconds of real trials allow. */
    Optional<Picture> picture() {
        if (points.size() < 2 || !simulated && !hasSpuriousElections()) {
            return Optional.empty();
        }
        String statistic = simulated ? "p99 time to leader" : "median time to leader";
        Table data = new Table("Configuration", Words.sentence(statistic).replace("P99", "p99") + " (95% CI)", "n",
                "Spurious elections per day (95% CI)", "Observed for", "Verdict");
        for (Point point : points) {
            data.row(run.name(point.configuration().cell()), Tables.quantile(Optional.of(point.timeToLeader())),
                    Tables.count(point.timeToLeader().n()), Tables.perDay(point.spurious()),
                    Tables.time(point.spurious().nanos()), run.facts().status(point.configuration()).text());
        }
        String title = "The timeout trade-off: lower left is better" + (simulated ? " (simulated)" : "");
        String description = "Each point is one configuration. A hollow point marks a configuration that had no "
                + "spurious election. The true rate may still be above zero, so the chart plots the highest plausible "
                + "rate (the upper limit of the 95% CI). A crossed-out point marks a configuration that failed. A line "
                + "joins the best timeout settings of each topology. “Best” means that no other setting has both "
                + "faster failover and fewer spurious elections.";
        return Optional.of(new Picture("trade-picture", title, description,
                TradeChart.draw("trade-picture", title, description, statistic + ", s", "spurious elections per day",
                        run.facts().worlds(), points.stream().map(this::mark).toList()),
                true, data).orSentence(points.stream().mapToDouble(point -> point.timeToLeader().value())));
    }

    private TradeChart.Point mark(Point point) {
        CellResult one = point.configuration();
        Quantile time = point.timeToLeader();
        double unit = Words.interval(time).isEmpty() ? Double.NaN : Tables.SECOND;
        boolean none = point.spurious().events() == 0;
        return new TradeChart.Point(run.setting(one.cell()), run.color(one),
                run.facts().worlds().indexOf(one.cell().world()),
                time.value() / Tables.SECOND, time.interval().low() / unit, time.interval().high() / unit,
                none ? point.spurious().dailyInterval().high() : point.spurious().perDay(), none,
                !run.facts().rejected(one));
    }
}
