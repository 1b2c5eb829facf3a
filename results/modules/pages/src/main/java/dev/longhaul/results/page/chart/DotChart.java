package dev.longhaul.results.page.chart;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Times beside a limit, every one a dot: a row for each thing that is compared, a shape and a colour for each kind of time. */
public final class DotChart {
    /** What is compared, by its name. */
    public record Row(String label, int color, List<Dot> dots) {
        /** A row that is no candidate. Its dots have the color of their kind. */
        public Row(String label, List<Dot> dots) {
            this(label, BY_KIND, dots);
        }

        public Row {
            label = shortened(label);
            dots = List.copyOf(dots);
        }

        /** Names may be whole sentences; the page has them in full. */
        private static String shortened(String label) {
            return label.codePointCount(0, label.length()) <= LONGEST
                    ? label
                    : label.substring(0, label.offsetByCodePoints(0, LONGEST - 1)) + "…";
        }
    }

    /**
     * One time.
     *
     * @param kind index of its shape and colour
     * @param over it is only known to be longer: drawn with an arrow
     */
    public record Dot(int kind, double seconds, boolean over) {}

    /** What the times are held against. */
    public record Limit(String label, double seconds) {}

    /** The same as {@link Markers} draws by these indexes. */
    private static final List<Marker> SHAPES = List.of(SeriesMarkers.CIRCLE, SeriesMarkers.SQUARE,
            SeriesMarkers.TRIANGLE_UP);
    private static final int BY_KIND = -1;
    private static final int SIZE = 9;
    private static final int ROW = 36;
    /** Many rows share this height, down to {@link #LOWEST_ROW} each, so that the chart fits the first screen. */
    private static final int ALL_ROWS = 180;
    private static final int LOWEST_ROW = 18;
    /** Characters of a label. */
    private static final int LONGEST = 46;
    private static final double LANE = 0.24;
    /** Some machines have no narrow font, and a name must not lose its first letter. */
    private static final double WIDE_FONT = 1.2;
    /** From here on equal ratios are drawn equally far apart. */
    private static final double MANY_TIMES = 10;
    /** Nothing is shorter on a logarithmic axis, s. */
    private static final double LEAST = 0.001;

    private DotChart() {
    }

    /** @param kinds names of the kinds of times, at most three */
    public static String draw(String id, String title, String alternative, String axisTitle, List<String> kinds,
            Limit limit, List<Row> rows) {
        return draw(id, title, alternative, axisTitle, kinds, Optional.of(limit), rows);
    }

    /** The same times held against nothing. */
    public static String draw(String id, String title, String alternative, String axisTitle, List<String> kinds,
            List<Row> rows) {
        return draw(id, title, alternative, axisTitle, kinds, Optional.empty(), rows);
    }

    private static String draw(String id, String title, String alternative, String axisTitle, List<String> kinds,
            Optional<Limit> limit, List<Row> rows) {
        Axis x = axis(axisTitle, limit, rows);
        double left = rows.stream().mapToDouble(row -> ChartFrame.textWidth(row.label)).max().orElse(0) * WIDE_FONT
                + 14;
        int height = Math.max(LOWEST_ROW, Math.min(ROW, ALL_ROWS / Math.max(1, rows.size())));
        ChartFrame frame = new ChartFrame(ChartFrame.WIDE, 48 + height * rows.size() + 42.0, left, 22, 48, 42);
        frame.axisX(x, 9);
        frame.baseline();
        List<Integer> used = rows.stream().flatMap(row -> row.dots.stream()).map(Dot::kind).distinct().sorted()
                .toList();
        legend(frame, kinds, used, rows.stream().allMatch(row -> row.color == BY_KIND),
                rows.stream().flatMap(row -> row.dots.stream()).anyMatch(Dot::over));
        limit.ifPresent(held -> limit(frame, x, held));
        for (int row = 0; row < rows.size(); row++) {
            double middle = frame.y(1 - (row + 0.5) / rows.size());
            frame.back.text(frame.left - 10, middle + 4, "end", "", rows.get(row).label);
            frame.back.line(0, middle + height / 2.0, frame.right, middle + height / 2.0, "g");
            for (Dot dot : rows.get(row).dots) {
                if (dot.over) {
                    double y = frame.y(place(rows, row, dot.kind, used));
                    frame.front.add("path", "d",
                            "M" + Svg.number(frame.x(x.at(dot.seconds)) + 6) + " " + Svg.number(y)
                                    + "h13m-5 -4l5 4l-5 4",
                            "class", "w");
                }
            }
        }
        frame.marks(dots(frame, x, used, rows));
        return frame.close(id, title, alternative);
    }

    private static Axis axis(String title, Optional<Limit> limit, List<Row> rows) {
        double[] all = DoubleStream.concat(limit.stream().mapToDouble(Limit::seconds),
                rows.stream().flatMap(row -> row.dots.stream()).mapToDouble(Dot::seconds))
                .filter(seconds -> seconds > 0).map(seconds -> Math.max(LEAST, seconds)).sorted().toArray();
        double least = all.length == 0 ? 1 : all[0];
        double most = all.length == 0 ? 1 : all[all.length - 1];
        return most > MANY_TIMES * least
                ? Axis.logarithmic(least * 0.85, most * 1.15, title)
                : Axis.fromZero(most * 1.05, title);
    }

    /** From the top down; the kinds of a row one above the other, so that equal times hide nothing. */
    private static double place(List<Row> rows, int row, int kind, List<Integer> kinds) {
        return 1 - (row + 0.5 + LANE * (kinds.indexOf(kind) - (kinds.size() - 1) / 2.0)) / rows.size();
    }

    private static void legend(ChartFrame frame, List<String> kinds, List<Integer> used, boolean colored,
            boolean over) {
        double at = 6;
        for (int kind : used) {
            frame.front.add("path", "d", Markers.path(kind, at, 10, SIZE / 2.0), "fill",
                    colored ? Theme.series(kind) : "var(--muted)");
            frame.front.text(at + 10, 14, "start", "s", kinds.get(kind));
            at += 30 + ChartFrame.textWidth(kinds.get(kind));
        }
        if (over) {
            frame.front.add("path", "d", "M" + Svg.number(at) + " 10h13m-5 -4l5 4l-5 4", "class", "w");
            frame.front.text(at + 18, 14, "start", "s", "lower bound");
        }
    }

    private static void limit(ChartFrame frame, Axis x, Limit limit) {
        double at = frame.x(x.at(limit.seconds));
        frame.front.add("path", "d", "M" + Svg.number(at) + " " + Svg.number(frame.top - 4) + "V"
                + Svg.number(frame.bottom), "class", "w", "stroke-dasharray", "6 3");
        boolean right = at + ChartFrame.textWidth(limit.label) / 2 > frame.width;
        frame.front.text(right ? frame.width : at, frame.top - 9, right ? "end" : "middle", "s", limit.label);
    }

    private static String dots(ChartFrame frame, Axis x, List<Integer> kinds, List<Row> rows) {
        XYChart chart = new XYChart((int) frame.width, (int) frame.height);
        Marks.bare(chart.getStyler());
        chart.getStyler().setMarkerSize(SIZE);
        chart.getStyler().setXAxisMin(0.0).setXAxisMax(1.0).setYAxisMin(0.0).setYAxisMax(1.0);
        for (int row = 0; row < rows.size(); row++) {
            int color = rows.get(row).color;
            for (int kind : kinds) {
                double[] xs = rows.get(row).dots.stream().filter(dot -> dot.kind == kind)
                        .mapToDouble(dot -> x.at(dot.seconds)).toArray();
                double[] ys = new double[xs.length];
                Arrays.fill(ys, place(rows, row, kind, kinds));
                if (xs.length > 0) {
                    chart.addSeries(row + " " + kind, xs, ys).setXYSeriesRenderStyle(XYSeriesRenderStyle.Scatter)
                            .setMarker(SHAPES.get(kind))
                            .setMarkerColor(Theme.seriesPaint(color == BY_KIND ? kind : color));
                }
            }
        }
        return rows.stream().allMatch(row -> row.dots.isEmpty())
                ? ""
                : Marks.of(chart, frame.right - frame.left, frame.bottom - frame.top);
    }
}
