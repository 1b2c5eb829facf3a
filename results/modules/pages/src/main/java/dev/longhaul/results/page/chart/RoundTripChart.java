package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;

/** What becomes of some figures as a round trip grows, or whatever else links may have: panels beneath each other over one axis, crossed by limits. */
public final class RoundTripChart {
    private static final double WIDTH = 720;
    private static final double PANEL = 112;
    private static final double GAP = 38;
    private static final double LEGEND = 22;
    private static final double LINE = 14;
    private static final double MARK = 4;

    /**
     * One figure at one round trip.
     *
     * @param roundTrip ms, or what else the axis has
     * @param value NaN where none was seen: {@code high} is what it can be at most; infinite where no stable leader
     * @param low lower end of the interval, NaN for none
     * @param high upper end, NaN for none
     */
    public record Point(double roundTrip, double value, double low, double high) {
        double drawn() {
            return Double.isNaN(value) ? high : value;
        }
    }

    /** Points of one colour: simulated ones are joined, measured ones stand alone. */
    public record Line(String label, int colour, boolean measured, List<Point> points) {}

    /** A figure with its unit, on an axis by decades or one that suits it. */
    public record Panel(String title, boolean decades, List<Line> lines) {}

    /** A round trip, ms, that somebody names as the longest, and who does. */
    public record Limit(double roundTrip, String label) {}

    private RoundTripChart() {
    }

    /**
     * Draws the panels from top to bottom; there is at least one point.
     *
     * @param across names the axis that all have in common, with its unit
     */
    public static String draw(String id, String title, String alternative, String across, List<Panel> panels,
            List<Limit> limits) {
        double[] trips = DoubleStream.concat(
                panels.stream().flatMap(panel -> panel.lines.stream()).flatMap(line -> line.points.stream())
                        .mapToDouble(Point::roundTrip),
                limits.stream().mapToDouble(Limit::roundTrip)).sorted().distinct().toArray();
        Axis x = new Axis(trips[0] / 1.3, trips[trips.length - 1] * 1.15, true, across,
                Numbers::significant);
        double names = panels.stream().flatMap(panel -> panel.lines.stream())
                .mapToDouble(line -> ChartFrame.textWidth(line.label)).max().orElse(0);
        double top = LEGEND + limits.size() * LINE + GAP - 10;
        double height = top + panels.size() * (PANEL + GAP) + 8;
        ChartFrame whole = new ChartFrame(WIDTH, height, 52, names + 12, top, GAP + 8);
        for (int i = 0; i < limits.size(); i++) {
            limit(whole, x, limits.get(i), LEGEND + (i + 1) * LINE);
        }
        for (int i = 0; i < panels.size(); i++) {
            double from = top + i * (PANEL + GAP);
            ChartFrame frame = new ChartFrame(WIDTH, height, 52, names + 12, from, height - from - PANEL);
            panel(frame, panels.get(i), x, trips(panels));
            whole.back.raw(frame.back.toString());
            whole.front.raw(frame.front.toString());
        }
        ticks(whole, x, trips(panels));
        legend(whole, panels);
        return whole.close(id, title, alternative);
    }

    private static double[] trips(List<Panel> panels) {
        return panels.stream().flatMap(panel -> panel.lines.stream()).flatMap(line -> line.points.stream())
                .mapToDouble(Point::roundTrip).sorted().distinct().toArray();
    }

    /** At the round trips themselves; a number that has no room is left out. */
    private static void ticks(ChartFrame whole, Axis x, double[] trips) {
        double taken = Double.NEGATIVE_INFINITY;
        for (double trip : trips) {
            String text = Numbers.significant(trip);
            double at = whole.x(x.at(trip));
            double half = ChartFrame.textWidth(text) / 2;
            if (at - half > taken + 4) {
                whole.back.text(at, whole.bottom + 15, "middle", "m s", text);
                taken = at + half;
            }
        }
        whole.back.text((whole.left + whole.right) / 2, whole.bottom + 32, "middle", "m", x.title() + " (log scale)");
    }

    private static void panel(ChartFrame frame, Panel panel, Axis x, double[] trips) {
        double[] ends = panel.lines.stream().flatMap(line -> line.points.stream())
                .flatMapToDouble(point -> DoubleStream.of(point.value, point.low, point.high))
                .filter(value -> Double.isFinite(value) && value > 0).sorted().toArray();
        double least = ends.length == 0 ? 1 : ends[0];
        double most = ends.length == 0 ? 10 : ends[ends.length - 1];
        Axis y = panel.decades
                ? Axis.logarithmic(least, most, panel.title)
                : Axis.suiting(least, most, panel.title);
        for (double tick : y.ticks(4)) {
            double at = frame.y(y.at(tick));
            frame.back.line(frame.left, at, frame.right, at, "g");
            frame.back.text(frame.left - 6, at + 4, "end", "m s", y.format().apply(tick));
        }
        // on top of the limits, which cross it
        frame.front.text(0, frame.top - 9, "start", "m halo", y.title() + (y.log() ? " (log scale)" : ""));
        for (double trip : trips) {
            double at = frame.x(x.at(trip));
            frame.back.line(at, frame.top, at, frame.bottom, "g");
        }
        frame.baseline();
        panel.lines.forEach(line -> line(frame, x, y, line));
        names(frame, y, panel.lines.stream().filter(line -> !line.points.isEmpty() && !line.label.isEmpty()).toList());
    }

    private static void line(ChartFrame frame, Axis x, Axis y, Line line) {
        String colour = Theme.series(line.colour);
        StringBuilder path = new StringBuilder();
        // what was not seen lies anywhere below its mark: no line leads there
        Point before = null;
        for (Point point : line.points) {
            double at = frame.x(x.at(point.roundTrip));
            boolean joined = before != null && Double.isFinite(before.value)
                    && Double.isFinite(point.value);
            before = point;
            path.append(joined ? 'L' : 'M').append(Svg.number(at)).append(' ')
                    .append(Svg.number(frame.y(y.at(point.drawn()))));
            if (Double.isFinite(point.low) && Double.isFinite(point.high) && !Double.isNaN(point.value)) {
                frame.front.add("path", "d", "M" + Svg.number(at) + " " + Svg.number(frame.y(y.at(point.low))) + "V"
                        + Svg.number(frame.y(y.at(point.high))), "style", "stroke:" + colour + ";stroke-width:1.3");
            }
        }
        if (!line.measured && line.points.size() > 1) {
            frame.front.add("path", "d", path, "style",
                    "stroke:" + colour + ";stroke-width:1.5;fill:none;opacity:.6");
        }
        for (Point point : line.points) {
            if (Double.isInfinite(point.value)) {
                frame.front.add("path", "d", cross(frame.x(x.at(point.roundTrip)), frame.top + 2 * MARK), "style",
                        "stroke:var(--bad);stroke-width:2.4");
                continue;
            }
            boolean bound = Double.isNaN(point.value);
            frame.front.add("path", "d", Markers.path(bound ? 4 : line.measured ? 1 : 0,
                    frame.x(x.at(point.roundTrip)), frame.y(y.at(point.drawn())), MARK), "style",
                    "stroke:" + colour + ";stroke-width:1.6;fill:"
                            + (bound || line.measured ? "var(--bg)" : colour));
        }
    }

    private static String cross(double x, double y) {
        return "M" + Svg.number(x - MARK) + " " + Svg.number(y - MARK) + "l8 8m0 -8l-8 8";
    }

    /** Each behind the end of its line, apart from the one above it. */
    private static void names(ChartFrame frame, Axis y, List<Line> lines) {
        List<Line> sorted = new ArrayList<>(lines);
        sorted.sort(Comparator.comparingDouble(line -> -last(line)));
        double free = frame.top - LINE;
        for (Line line : sorted) {
            double at = Math.max(frame.y(y.at(last(line))) + 4, free + LINE);
            frame.front.open("text", "class", "s halo", "x", frame.right + 8, "y", at, "style",
                    "fill:" + Theme.series(line.colour)).raw(Svg.escape(line.label)).close("text");
            free = at;
        }
    }

    private static double last(Line line) {
        return line.points.get(line.points.size() - 1).drawn();
    }

    private static void legend(ChartFrame whole, List<Panel> panels) {
        List<Line> lines = panels.stream().flatMap(panel -> panel.lines.stream())
                .filter(line -> !line.points.isEmpty()).toList();
        double at = whole.left;
        at = entry(whole, at, 0, true, "simulated", lines.stream().anyMatch(line -> !line.measured));
        at = entry(whole, at, 1, false, "real nodes", lines.stream().anyMatch(line -> line.measured));
        List<Point> points = lines.stream().flatMap(line -> line.points.stream()).toList();
        at = entry(whole, at, 4, false, "none seen: 95% upper bound",
                points.stream().anyMatch(point -> Double.isNaN(point.value)));
        if (points.stream().anyMatch(point -> Double.isInfinite(point.value))) {
            whole.front.add("path", "d", cross(at + MARK, 10), "style", "stroke:var(--bad);stroke-width:2.4");
            whole.front.text(at + 14, 14, "start", "s", "no leader lasts");
        }
    }

    private static double entry(ChartFrame whole, double at, int marker, boolean filled, String text, boolean used) {
        if (!used) {
            return at;
        }
        whole.front.add("path", "d", Markers.path(marker, at + MARK, 10, MARK), "style",
                "stroke:var(--fg);stroke-width:1.6;fill:" + (filled ? "var(--fg)" : "var(--bg)"));
        whole.front.text(at + 14, 14, "start", "s", text);
        return at + 32 + ChartFrame.textWidth(text);
    }

    private static void limit(ChartFrame whole, Axis x, Limit limit, double y) {
        double at = whole.x(x.at(limit.roundTrip));
        whole.front.add("path", "d", "M" + Svg.number(at) + " " + Svg.number(y + 2) + "V" + Svg.number(whole.bottom),
                "class", "w", "stroke-dasharray", "6 3");
        boolean left = at + ChartFrame.textWidth(limit.label) > whole.width;
        whole.front.text(at + (left ? -5 : 5), y + 8, left ? "end" : "start", "s halo", limit.label);
    }
}
