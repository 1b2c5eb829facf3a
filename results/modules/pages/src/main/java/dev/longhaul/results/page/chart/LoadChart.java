package dev.longhaul.results.page.chart;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Plots latency against the offered rate, on logarithmic axes. A line joins the steps that were sustained. */
public final class LoadChart {

    private static final double PLOT = 190;
    private static final double LINE = 16;
    private static final double LEFT = 48;
    private static final double MARK = 3.5;

    /** One step, with its p99 latency in milliseconds. */
    public record Point(double rate, double latency, boolean sustained) {}

    /** One configuration, with its points by rising rate. */
    public record Series(String label, int color, List<Point> points) {}

    private LoadChart() {
    }

    /** Draws the chart. There must be at least one point, and all values must be positive. */
    public static String draw(String id, String title, String description, List<Series> all) {
        double top = (all.size() + 1) * LINE + 28;
        ChartFrame frame = new ChartFrame(ChartFrame.NARROW, top + PLOT + 40, LEFT, 20, top, 40);
        Axis x = axis(all, Point::rate, "Requests per second");
        Axis y = axis(all, Point::latency, "p99 latency, ms");
        frame.axisX(x, 7);
        frame.axisY(y, 6);
        frame.baseline();
        for (int index = 0; index < all.size(); index++) {
            StringBuilder line = new StringBuilder();
            for (Point point : all.get(index).points) {
                double atX = frame.x(x.at(point.rate));
                double atY = frame.y(y.at(point.latency));
                mark(frame, index, all.get(index).color, atX, atY, point.sustained);
                if (point.sustained) {
                    line.append(line.isEmpty() ? 'M' : 'L').append(Svg.number(atX)).append(' ').append(Svg.number(atY));
                }
            }
            frame.back.add("path", "d", line, "stroke-dasharray", Theme.dashes(index), "style",
                    "stroke:" + Theme.series(all.get(index).color) + ";stroke-width:1.5;fill:none");
            mark(frame, index, all.get(index).color, LEFT + MARK, index * LINE + 8, true);
            frame.front.text(LEFT + 14, index * LINE + 12, "start", "s", all.get(index).label);
        }
        frame.front.text(LEFT, all.size() * LINE + 12, "start", "m s",
                "A hollow mark is a rate that was not sustained.");
        return frame.close(id, title, description);
    }

    private static Axis axis(List<Series> all, ToDoubleFunction<Point> value, String title) {
        DoubleSummaryStatistics range = all.stream().flatMap(series -> series.points.stream()).mapToDouble(value)
                .summaryStatistics();
        return Axis.logarithmic(range.getMin(), range.getMax(), title);
    }

    private static void mark(ChartFrame frame, int series, int palette, double x, double y, boolean filled) {
        String color = Theme.series(palette);
        frame.front.add("path", "d", Markers.path(series, x, y, MARK), "style",
                "stroke:" + color + ";stroke-width:1.3;fill:" + (filled ? color : "none"));
    }
}
