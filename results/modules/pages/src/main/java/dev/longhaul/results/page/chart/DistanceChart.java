package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.awt.BasicStroke;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * One figure against the RTT, or against another cause on a logarithmic axis.
 *
 * @param across the title of the x axis, with its unit
 * @param up the title of the y axis, with its unit
 * @param marks vertical lines, such as the user's own RTT
 * @param breaks where a candidate begins to miss an objective
 * @param legend may be empty, if several charts share one
 */
public record DistanceChart(String across, String up, List<Series> series, List<Mark> marks, List<Break> breaks,
        List<Key> legend) {

    private static final double WIDTH = 440;
    private static final double PLOT = 170;
    private static final double LEFT = 46;
    private static final double LINE = 15;
    private static final int DOT = 8;
    /** Dots of different series at the same RTT stand this far apart. */
    private static final double DODGE = 3;
    private static final int MOST_TICKS = 7;
    /** From this ratio on, small values would be lost on a linear axis. */
    private static final double WIDE_RANGE = 30;

    /**
     * @param low with {@code high}, the ends of a whisker; NaN for none
     * @param atLeast whether the value is only a lower bound
     */
    public record Point(double x, double y, double low, double high, boolean atLeast) {}

    /** How the points of a series are drawn. */
    public enum Style {
        LINE,
        DOTS,
        JOINED_DOTS
    }

    /** @param secondary whether it has a dashed line and triangles, in place of a solid line and circles */
    public record Series(int color, Style style, boolean secondary, List<Point> points) {}

    /** A labeled vertical line. */
    public record Mark(double x, String label) {}

    /** A cross above the plot. */
    public record Break(double x, int color) {}

    /** An entry of the legend. */
    public record Key(String label, int color) {}

    /** Returns the SVG. There must be at least one point. */
    public String draw(String id, String title, String alternative) {
        Svg keys = new Svg();
        double top = legend(keys) + 2 * LINE + (breaks.isEmpty() ? 0 : DOT)
                + (marks.isEmpty() ? 0 : LINE * marks.size());
        ChartFrame frame = new ChartFrame(WIDTH, top + PLOT + 38, LEFT, 12, top, 38);
        frame.front.raw(keys.toString());
        double[] places = DoubleStream.concat(points().mapToDouble(Point::x), breaks.stream().mapToDouble(Break::x))
                .sorted().distinct().toArray();
        DoubleSummaryStatistics range = DoubleStream.concat(Arrays.stream(places), marks.stream().mapToDouble(Mark::x))
                .summaryStatistics();
        Axis x = new Axis(range.getMin() / 1.25, range.getMax() * 1.25, true, across, Numbers::significant);
        Axis y = axisY();
        grid(frame, x, y, places);
        for (int index = 0; index < marks.size(); index++) {
            mark(frame, x, marks.get(index), frame.top - (breaks.isEmpty() ? 0 : DOT) - 6 - LINE * index);
        }
        breaks.forEach(one -> cross(frame, frame.x(x.at(one.x)) + dodge(one.color), one.color));
        frame.marks(paint(frame, x, y));
        return frame.close(id, title, alternative);
    }

    private Stream<Point> points() {
        return series.stream().flatMap(one -> one.points.stream());
    }

    private Axis axisY() {
        DoubleSummaryStatistics range = points().mapToDouble(Point::y).summaryStatistics();
        double most = points().mapToDouble(Point::high).filter(Double::isFinite).reduce(range.getMax(), Math::max);
        return range.getMin() > 0 && range.getMax() > WIDE_RANGE * range.getMin()
                ? Axis.logarithmic(range.getMin() * 0.9, most * 1.1, up)
                : Axis.fromZero(most * 1.05, up);
    }

    private void grid(ChartFrame frame, Axis x, Axis y, double[] places) {
        for (double tick : y.ticks(4)) {
            double at = frame.y(y.at(tick));
            frame.back.line(frame.left, at, frame.right, at, "g");
            frame.back.text(frame.left - 6, at + 4, "end", "m s", y.format().apply(tick));
        }
        double titleAt = frame.top - LINE * (marks.size() + 1) - (breaks.isEmpty() ? 0 : DOT) + 2;
        frame.back.text(0, titleAt, "start", "m", up);
        double taken = 0;
        for (double tick : places.length > MOST_TICKS ? x.ticks(4) : Arrays.stream(places).boxed().toList()) {
            String text = x.format().apply(tick);
            double at = frame.x(x.at(tick));
            if (at - ChartFrame.textWidth(text) / 2 > taken) {
                frame.back.line(at, frame.top, at, frame.bottom, "g");
                frame.back.text(at, frame.bottom + 15, "middle", "m s", text);
                taken = at + ChartFrame.textWidth(text) / 2 + 4;
            }
        }
        frame.back.text((frame.left + frame.right) / 2, frame.bottom + 32, "middle", "m", across);
        frame.baseline();
    }

    /** Writes the names in as many lines as they need, and returns their height. */
    private double legend(Svg svg) {
        double left = 0;
        double line = legend.isEmpty() ? 0 : LINE;
        for (Key key : legend) {
            double width = ChartFrame.textWidth(key.label) + 24;
            if (left > 0 && left + width > WIDTH) {
                left = 0;
                line += LINE;
            }
            svg.rect(left, line - 12, 10, 10, Theme.series(key.color)).text(left + 14, line - 3, "start", "s",
                    key.label);
            left += width;
        }
        return line;
    }

    private static void mark(ChartFrame frame, Axis x, Mark mark, double labelAt) {
        double at = frame.x(x.at(mark.x));
        frame.back.add("path", "d",
                "M" + Svg.number(at) + " " + Svg.number(labelAt + 3) + "V" + Svg.number(frame.bottom),
                "class", "w", "stroke-dasharray", "2 3");
        double half = ChartFrame.textWidth(mark.label) / 2;
        frame.front.text(Math.clamp(at, Math.min(half, WIDTH / 2), Math.max(WIDTH - half, WIDTH / 2)), labelAt,
                "middle",
                "s halo", mark.label);
    }

    private static void cross(ChartFrame frame, double x, int color) {
        frame.front.add("path", "d", "M" + Svg.number(x - 4) + " " + Svg.number(frame.top - 9) + "l8 8m0 -8l-8 8",
                "style", "stroke-width:2.4;stroke:" + Theme.series(color));
    }

    private double dodge(int color) {
        List<Integer> colors = series.stream().map(Series::color).distinct().toList();
        return colors.contains(color) ? DODGE * (colors.indexOf(color) - (colors.size() - 1) / 2.0) : 0;
    }

    private String paint(ChartFrame frame, Axis x, Axis y) {
        XYChart chart = new XYChart((int) frame.width, (int) frame.height);
        Marks.bare(chart.getStyler());
        chart.getStyler().setMarkerSize(DOT);
        chart.getStyler().setXAxisMin(0.0).setXAxisMax(1.0).setYAxisMin(0.0).setYAxisMax(1.0);
        for (Series one : series.stream().filter(any -> !any.points.isEmpty()).distinct().toList()) {
            double shift = one.style == Style.LINE ? 0 : dodge(one.color) / (frame.right - frame.left);
            double[] xs = one.points.stream().mapToDouble(point -> x.at(point.x) + shift).toArray();
            double[] ys = one.points.stream().mapToDouble(point -> y.at(point.y)).toArray();
            XYSeries drawn = chart.addSeries(Integer.toString(series.indexOf(one)), xs, ys);
            drawn.setMarkerColor(Theme.seriesPaint(one.color)).setLineColor(Theme.seriesPaint(one.color));
            drawn.setMarker(marker(one)).setLineStyle(stroke(one));
            for (int index = 0; index < xs.length; index++) {
                bounds(frame, y, one, one.points.get(index), frame.x(xs[index]));
            }
        }
        return Marks.of(chart, frame.right - frame.left, frame.bottom - frame.top);
    }

    private static Marker marker(Series series) {
        if (series.style == Style.LINE) {
            return SeriesMarkers.NONE;
        }
        return series.secondary ? SeriesMarkers.TRIANGLE_UP : SeriesMarkers.CIRCLE;
    }

    private static BasicStroke stroke(Series series) {
        return switch (series.style) {
            case LINE -> Theme.line(series.secondary ? 1 : 0);
            case DOTS -> SeriesLines.NONE;
            case JOINED_DOTS ->
                new BasicStroke(1, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, new float[]{1, 2}, 0);
        };
    }

    /** Draws a whisker, or an arrow above a lower bound. */
    private static void bounds(ChartFrame frame, Axis y, Series series, Point point, double at) {
        String style = "fill:none;stroke-width:1.3;stroke:" + Theme.series(series.color);
        String start = "M" + Svg.number(at) + " ";
        if (point.atLeast) {
            frame.front.add("path", "d", start + Svg.number(frame.y(y.at(point.y))) + "v-13m-3 4l3 -4l3 4", "style",
                    style);
        } else if (series.style != Style.LINE && Double.isFinite(point.low) && Double.isFinite(point.high)) {
            frame.front.add("path", "d",
                    start + Svg.number(frame.y(y.at(point.low))) + "V" + Svg.number(frame.y(y.at(point.high))), "style",
                    style);
        }
    }
}
