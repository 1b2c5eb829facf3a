package dev.longhaul.results.page.chart;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots failover and catch-up against data size, in two panels that share their logarithmic axes. Each series has its
 * own marker and dashes, so the chart needs no color.
 */
public final class SizeChart {
    private static final double WIDTH = 800;
    private static final double PLOT = 250;
    private static final double LEFT = 46;
    private static final double RIGHT = 12;
    private static final double GAP = 30;
    private static final double BOTTOM = 42;
    private static final double LINE = 17;
    private static final double MARK = 4;
    /** Moves each series sideways, so that equal times do not hide each other. */
    private static final double DODGE = 7;
    private static final double SHORTEST = 1e-3;
    private static final String LIMIT_STYLE = "stroke:var(--muted);stroke-width:6;opacity:.25;fill:none";

    /**
     * A median time.
     *
     * @param size 0 for a cluster without data, which stands apart at the left
     * @param lowerBound whether the true median is longer
     */
    public record Point(double size, double seconds, boolean lowerBound) {}

    /** One system, with its points by rising size. */
    public record Series(String label, int color, List<Point> failover, List<Point> catchUp) {}

    /** The shortest catch-up that the links allow. */
    public record Limit(String label, double secondsPerByte) {}

    /** What the horizontal axis counts. */
    public record Unit(String title, DoubleFunction<String> format) {}

    private final List<Series> all;
    private final Axis x;
    private final Axis y;
    private final ChartFrame frame;
    private final XYChart lines = new XYChart((int) WIDTH, (int) PLOT);
    private boolean hasLines;
    private int legendLines;

    private SizeChart(List<Series> all, Unit unit, boolean limited) {
        this.all = all;
        DoubleSummaryStatistics sizes = points().mapToDouble(Point::size).filter(size -> size > 0).summaryStatistics();
        boolean empty = points().anyMatch(point -> point.size == 0);
        double least = sizes.getCount() == 0 ? 1 : sizes.getMin();
        x = new Axis(least / (empty ? 20 : 2), Math.max(least, sizes.getMax()) * 2, true, unit.title,
                size -> size < least / 2 ? "" : unit.format.apply(size));
        DoubleSummaryStatistics times = points().mapToDouble(point -> Math.max(SHORTEST, point.seconds))
                .summaryStatistics();
        y = Axis.logarithmic(times.getMin() / 1.2, times.getMax() * 1.5, "Median time, s");
        double top = LINE * (all.size() + (limited ? 1 : 0) + (hasBounds() ? 1 : 0)) + 50;
        frame = new ChartFrame(WIDTH, top + PLOT + BOTTOM, LEFT, RIGHT, top, BOTTOM);
        Marks.bare(lines.getStyler());
        lines.getStyler().setXAxisMin(frame.left).setXAxisMax(frame.right).setYAxisMin(0.0).setYAxisMax(1.0);
    }

    /** Draws the chart. There must be at least one point. */
    public static String draw(String id, String title, String description, Unit unit, List<Series> all,
            Optional<Limit> limit) {
        SizeChart chart = new SizeChart(all, unit, limit.isPresent());
        double width = (WIDTH - LEFT - RIGHT - GAP) / 2;
        chart.panel(LEFT, width, "Failover: write downtime after a leader kill",
                all.stream().map(Series::failover).toList());
        ChartFrame right = chart.panel(LEFT + width + GAP, width, "Catch-up of a follower",
                all.stream().map(Series::catchUp).toList());
        chart.legend();
        limit.ifPresent(one -> chart.limit(right, one));
        if (chart.hasLines) {
            chart.frame.marks(Marks.of(chart.lines, chart.frame.right - chart.frame.left, PLOT));
        }
        return chart.frame.close(id, title, description);
    }

    private Stream<Point> points() {
        return all.stream().flatMap(series -> Stream.concat(series.failover.stream(), series.catchUp.stream()));
    }

    private boolean hasBounds() {
        return points().anyMatch(Point::lowerBound);
    }

    private ChartFrame panel(double left, double width, String title, List<List<Point>> series) {
        ChartFrame panel = new ChartFrame(WIDTH, frame.height, left, WIDTH - left - width, frame.top, BOTTOM);
        panel.axisX(x, 6);
        if (left == LEFT) {
            panel.axisY(y, 10);
        } else {
            y.ticks(10).forEach(tick -> panel.back.line(panel.left, panel.y(y.at(tick)), panel.right,
                    panel.y(y.at(tick)), "g"));
        }
        panel.baseline();
        panel.back.text(panel.x(0.5), panel.top - 27, "middle", "b", title);
        if (series.stream().allMatch(List::isEmpty)) {
            panel.back.text(panel.x(0.5), panel.y(0.5), "middle", "m halo", "Not measured");
        }
        if (series.stream().flatMap(List::stream).anyMatch(point -> point.size == 0)) {
            panel.back.text(panel.x(x.at(2 * x.min())), panel.bottom + 15, "middle", "m s", "no fill");
        }
        frame.back.raw(panel.back.toString());
        for (int index = 0; index < series.size(); index++) {
            series(panel, series.get(index), index);
        }
        return panel;
    }

    private void series(ChartFrame panel, List<Point> points, int index) {
        double shift = Math.min(DODGE, 4 * DODGE / all.size()) * (index - (all.size() - 1) / 2.0);
        DoubleFunction<Double> at = size -> panel.x(x.at(size > 0 ? size : 2 * x.min())) + shift;
        List<Point> joined = points.stream().filter(point -> point.size > 0).toList();
        if (joined.size() > 1) {
            hasLines = true;
            lines.addSeries(panel.left + " " + index, joined.stream().map(point -> at.apply(point.size)).toList(),
                    joined.stream().map(point -> y.at(point.seconds)).toList()).setMarker(SeriesMarkers.NONE)
                    .setLineStyle(Theme.line(index)).setLineColor(Theme.seriesPaint(all.get(index).color));
        }
        points.forEach(point -> mark(index, Theme.series(all.get(index).color), at.apply(point.size),
                panel.y(y.at(point.seconds)),
                point.lowerBound));
    }

    private void mark(int shape, String color, double atX, double atY, boolean lowerBound) {
        if (lowerBound) {
            frame.front.add("path", "class", "w", "d",
                    "M" + Svg.number(atX) + " " + Svg.number(atY) + "v-14m-3 4l3-4l3 4");
        }
        frame.front.add("path", "d", Markers.path(shape, atX, atY, MARK), "style",
                "stroke:" + color + ";stroke-width:1.5;fill:" + (lowerBound ? "var(--bg)" : color));
    }

    private void legend() {
        for (int index = 0; index < all.size(); index++) {
            double row = legendRow(all.get(index).label);
            frame.front.add("path", "d", "M0 " + Svg.number(row) + "h40", "stroke-dasharray", Theme.dashes(index),
                    "style", "stroke-width:2;stroke:" + Theme.series(all.get(index).color));
            mark(index, Theme.series(all.get(index).color), 20, row, false);
        }
        if (hasBounds()) {
            mark(0, "var(--fg)", 20, legendRow("Did not finish: a lower bound") + 4, true);
        }
    }

    private double legendRow(String label) {
        double row = 8 + LINE * legendLines++;
        frame.front.text(LEFT + 2, row + 4, "start", "s", label);
        return row;
    }

    private void limit(ChartFrame panel, Limit limit) {
        double from = Math.max(x.min(), y.min() / limit.secondsPerByte);
        double to = Math.min(x.max(), y.max() / limit.secondsPerByte);
        if (from < to) {
            frame.back.add("line", "x1", panel.x(x.at(from)), "y1", panel.y(y.at(from * limit.secondsPerByte)), "x2",
                    panel.x(x.at(to)), "y2", panel.y(y.at(to * limit.secondsPerByte)), "style", LIMIT_STYLE);
            frame.front.add("path", "d", "M0 " + Svg.number(legendRow(limit.label)) + "h40", "style", LIMIT_STYLE);
        }
    }
}
