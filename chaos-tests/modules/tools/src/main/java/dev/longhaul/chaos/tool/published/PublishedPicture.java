package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.tool.published.PublishedRow.Figure;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.OverlayChart;
import dev.longhaul.results.page.chart.OverlayChart.Curve;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** One figure of a publication: its curves as simulated, and on them the points that were read off the published ones. */
final class PublishedPicture {
    private static final double MILLI = 1e6;
    /** Points of a simulated curve up to the last thousandth. */
    private static final int STEPS = 200;
    private static final double LAST = 0.999;
    private static final String ALTERNATIVE = "Cumulative distribution of election time. Lines show the simulation, "
            + "and points show the published values.";

    private PublishedPicture() {
    }

    /**
     * @param rows of one figure, the readings of a row one behind the other
     * @param data the same as numbers
     */
    static Picture of(List<Reproduction> rows, Table data) {
        String figure = rows.get(0).row().figure();
        List<PublishedRow> published = rows.stream().map(Reproduction::row).distinct().toList();
        List<Curve> curves = new ArrayList<>();
        for (int colour = 0; colour < published.size(); colour++) {
            PublishedRow row = published.get(colour);
            List<Reproduction> readings = rows.stream().filter(r -> r.row().equals(row)).toList();
            for (int dash = 0; dash < readings.size(); dash++) {
                simulated(readings.get(dash), colour, dash, curves);
            }
            published(row, colour, curves);
        }
        String title = figure + ": " + published.stream().map(PublishedRow::label).collect(Collectors.joining("; "));
        return new Picture(figure, title, ALTERNATIVE,
                OverlayChart.draw(figure, title, ALTERNATIVE, "ms", "share of elections", curves), true, data);
    }

    private static void simulated(Reproduction one, int colour, int dash, List<Curve> curves) {
        double[] times = one.elections().times().observed().mapToDouble(t -> t / MILLI).toArray();
        if (times.length == 0) {
            return;
        }
        int n = one.elections().times().n();
        double[] values = new double[STEPS + 1];
        double[] shares = new double[STEPS + 1];
        for (int step = 0; step <= STEPS; step++) {
            int rank = (int) Math.min(times.length - 1, Math.floor(LAST * step / STEPS * n));
            values[step] = times[rank];
            shares[step] = (rank + 1.0) / n;
        }
        String how = one.reading().name().isEmpty() ? "simulated" : one.reading().name();
        curves.add(new Curve(one.row().label() + ", " + how, colour, dash, false, values, shares));
    }

    private static void published(PublishedRow row, int colour, List<Curve> curves) {
        List<Figure> points = row.figures().stream()
                .filter(f -> f.published() && f.statistic().q() > 0 && f.statistic().q() < 1)
                .sorted(Comparator.comparingDouble(f -> f.statistic().q())).toList();
        if (!points.isEmpty()) {
            curves.add(new Curve(row.label() + ", published", colour, 0, true,
                    points.stream().mapToDouble(Figure::value).toArray(),
                    points.stream().mapToDouble(f -> f.statistic().q()).toArray()));
        }
    }

    /** Whether a figure has anything to draw: a row whose elections were all given up and of which no quantile was published has not. */
    static boolean drawable(List<Reproduction> rows) {
        return rows.stream().anyMatch(r -> r.elections().times().observed().findAny().isPresent());
    }

    /** A time in ms with its unit, or that it never came. */
    static String duration(double milliseconds) {
        return number(milliseconds) + (Double.isFinite(milliseconds) ? " ms" : "");
    }

    /** A time in ms with four digits; a dash for what is unknown. */
    static String number(double milliseconds) {
        if (Double.isNaN(milliseconds)) {
            return "–";
        }
        if (Double.isInfinite(milliseconds)) {
            return "never";
        }
        return milliseconds < 1000
                ? Double.toString(Math.round(milliseconds * 10) / 10.0)
                : Numbers.count(Math.round(milliseconds));
    }
}
