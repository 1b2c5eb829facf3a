package dev.longhaul.results.page.chart;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/** Plots the downtime of each disturbance against its size, with one line for each configuration. */
public final class ToleranceChart {
    private static final double PLOT = 200;
    private static final double LINE = 16;
    private static final double LEFT = 44;
    private static final double MARK = 3.5;

    /** One disturbance. The downtime is in seconds. */
    public record Point(double size, double downtime, boolean election) {}

    /** One configuration, with its points by rising size. */
    public record Series(String label, int color, List<Point> points) {}

    private ToleranceChart() {
    }

    /** Draws the chart, with {@code size} as the title of the horizontal axis. There must be at least one point. */
    public static String draw(String id, String title, String description, String size, List<Series> all) {
        List<Point> points = all.stream().flatMap(series -> series.points.stream()).toList();
        DoubleSummaryStatistics sizes = points.stream().mapToDouble(Point::size).summaryStatistics();
        double top = (all.size() + 1) * LINE + 28;
        ChartFrame frame = new ChartFrame(ChartFrame.NARROW, top + PLOT + 40, LEFT, 16, top, 40);
        Axis x = Axis.logarithmic(sizes.getMin(), sizes.getMax(), size);
        Axis y = Axis.fromZero(points.stream().mapToDouble(Point::downtime).max().orElseThrow(), "Write downtime, s");
        frame.axisX(x, 7);
        frame.axisY(y, 4);
        frame.baseline();
        for (int index = 0; index < all.size(); index++) {
            series(frame, x, y, all.get(index), all.get(index).color);
            mark(frame, all.get(index).color, LEFT + MARK, index * LINE + 8, true);
            frame.front.text(LEFT + 14, index * LINE + 12, "start", "s", all.get(index).label);
        }
        frame.front.text(LEFT, all.size() * LINE + 12, "start", "s m", "filled: an election · hollow: none");
        return frame.close(id, title, description);
    }

    /** The line is a running median of three, because neighboring sizes can have opposite outcomes. */
    private static void series(ChartFrame frame, Axis x, Axis y, Series series, int index) {
        List<Point> points = series.points;
        StringBuilder line = new StringBuilder();
        for (int at = 0; at < points.size(); at++) {
            Point point = points.get(at);
            double median = IntStream.of(Math.max(0, at - 1), at, Math.min(points.size() - 1, at + 1))
                    .mapToDouble(near -> points.get(near).downtime).sorted().toArray()[1];
            double across = frame.x(x.at(point.size));
            line.append(at == 0 ? 'M' : 'L').append(Svg.number(across)).append(' ')
                    .append(Svg.number(frame.y(y.at(median))));
            mark(frame, index, across, frame.y(y.at(point.downtime)), point.election);
        }
        frame.back.add("path", "d", line, "stroke-dasharray", Theme.dashes(index), "style",
                "stroke:" + Theme.series(index) + ";stroke-width:1.5;fill:none;opacity:.6");
    }

    private static void mark(ChartFrame frame, int index, double x, double y, boolean filled) {
        String color = Theme.series(index);
        frame.front.add("path", "d", Markers.path(index, x, y, MARK), "style",
                "stroke:" + color + ";stroke-width:1.3;fill:" + (filled ? color + ";fill-opacity:.6" : "none"));
    }
}
