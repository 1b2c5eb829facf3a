package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.List;
import java.util.stream.DoubleStream;

/** Plots times against the length of a partition: a mark for each trial, and a line through each series' medians. */
public final class RecoveryChart {
    private static final double PLOT = 190;
    private static final double LINE = 16;
    private static final double LEFT = 44;
    private static final double MARK = 3.5;
    private static final int LOWER_BOUND = 2;
    /** The shapes of {@link Markers} that cannot be mistaken for the triangle of a lower bound. */
    private static final int[] SHAPES = {0, 1, 3};

    /** The trials of one partition length. All values are in seconds. */
    public record Point(double length, double median, List<Double> finished, List<Double> lowerBounds) {}

    /** One configuration, with its points by rising length. */
    public record Series(String label, int color, List<Point> points) {}

    private RecoveryChart() {
    }

    /** Draws the chart, with {@code unit} as the title of the vertical axis. There must be at least one point. */
    public static String draw(String id, String title, String description, String unit, List<Series> all) {
        List<Point> points = all.stream().flatMap(series -> series.points.stream()).toList();
        boolean bounds = points.stream().anyMatch(point -> !point.lowerBounds.isEmpty());
        double top = (all.size() + (bounds ? 1 : 0)) * LINE + 28;
        ChartFrame frame = new ChartFrame(ChartFrame.NARROW, top + PLOT + 40, LEFT, 16, top, 40);
        Axis x = new Axis(0, 1.08 * points.stream().mapToDouble(Point::length).max().orElseThrow(), false,
                "Length of the partition, s", Numbers::significant);
        Axis y = Axis.fromZero(points.stream().flatMapToDouble(point -> DoubleStream.concat(values(point.finished),
                values(point.lowerBounds))).max().orElseThrow(), unit);
        frame.axisX(x, 7);
        frame.axisY(y, 4);
        frame.baseline();
        for (int index = 0; index < all.size(); index++) {
            series(frame, x, y, all.get(index), index);
            mark(frame, shape(index), LEFT + MARK, index * LINE + 8, Theme.series(all.get(index).color), true);
            frame.front.text(LEFT + 14, index * LINE + 12, "start", "s", all.get(index).label);
        }
        if (bounds) {
            mark(frame, LOWER_BOUND, LEFT + MARK, all.size() * LINE + 8, "var(--fg)", false);
            frame.front.text(LEFT + 14, all.size() * LINE + 12, "start", "s", "not recovered yet: a lower bound");
        }
        return frame.close(id, title, description);
    }

    private static DoubleStream values(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue);
    }

    private static int shape(int index) {
        return SHAPES[(index + index / Theme.SERIES) % SHAPES.length];
    }

    private static void series(ChartFrame frame, Axis x, Axis y, Series series, int index) {
        String color = Theme.series(series.color);
        StringBuilder medians = new StringBuilder();
        for (Point point : series.points) {
            double at = frame.x(x.at(point.length));
            medians.append(medians.isEmpty() ? 'M' : 'L').append(Svg.number(at)).append(' ')
                    .append(Svg.number(frame.y(y.at(point.median))));
            point.finished.forEach(time -> mark(frame, shape(index), at, frame.y(y.at(time)), color, true));
            point.lowerBounds.forEach(time -> mark(frame, LOWER_BOUND, at, frame.y(y.at(time)), color, false));
        }
        frame.back.add("path", "d", medians, "stroke-dasharray", Theme.dashes(index), "style",
                "stroke:" + color + ";stroke-width:1.5;fill:none;opacity:.6");
    }

    private static void mark(ChartFrame frame, int shape, double x, double y, String color, boolean filled) {
        frame.front.add("path", "d", Markers.path(shape, x, y, MARK), "style",
                "stroke:" + color + ";stroke-width:1.3;fill:" + (filled ? color + ";fill-opacity:.6" : "none"));
    }
}
