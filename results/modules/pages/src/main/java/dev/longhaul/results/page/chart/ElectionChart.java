package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** Plots the elections per 100 silences against the silence's length, with one line for each configuration. */
public final class ElectionChart {
    private static final double PLOT = 150;
    private static final double LINE = 17;
    private static final double LEFT = 34;
    private static final double KEY = 26;

    /** The elections that 100 silences of one length cause. */
    public record Point(double seconds, double elections) {}

    /** One configuration, with its points by rising length. Without points, it appears only in the legend. */
    public record Curve(String label, int color, int dash, List<Point> points) {}

    private ElectionChart() {
    }

    /** Draws the chart. There must be at least one point. */
    public static String draw(String id, String title, String description, List<Curve> curves) {
        DoubleSummaryStatistics lengths = curves.stream().flatMap(curve -> curve.points.stream())
                .mapToDouble(Point::seconds).summaryStatistics();
        double legend = curves.stream().mapToDouble(curve -> 2 * KEY + ChartFrame.textWidth(curve.label)).max()
                .orElseThrow();
        ChartFrame frame = new ChartFrame(Math.max(ChartFrame.WIDE, ChartFrame.NARROW + legend),
                26 + Math.max(PLOT, curves.size() * LINE) + 40, LEFT, legend, 26, 40);
        double key = frame.right + KEY - 6;
        Axis x = Axis.logarithmic(lengths.getMin(), lengths.getMax(), "seconds of leader silence");
        Axis y = new Axis(0, 100, false, "elections per 100 silences", Numbers::significant);
        frame.axisX(x, 8);
        frame.axisY(y, 2);
        frame.baseline();
        for (int index = 0; index < curves.size(); index++) {
            Curve curve = curves.get(index);
            double row = frame.top + (index + 0.5) * LINE;
            frame.front.text(key + KEY + 6, row + 4, "start", curve.points.isEmpty() ? "s m" : "s", curve.label);
            StringBuilder path = new StringBuilder();
            curve.points.forEach(point -> path.append(path.isEmpty() ? 'M' : 'L')
                    .append(Svg.number(frame.x(x.at(point.seconds)))).append(' ')
                    .append(Svg.number(frame.y(y.at(point.elections)))));
            if (!path.isEmpty()) {
                frame.front.add("path", "d",
                        path + "M" + Svg.number(key) + " " + Svg.number(row) + "h" + Svg.number(KEY),
                        "stroke-dasharray", Theme.dashes(curve.dash), "style",
                        "stroke:" + Theme.series(curve.color) + ";stroke-width:2;fill:none");
            }
        }
        return frame.close(id, title, description);
    }
}
