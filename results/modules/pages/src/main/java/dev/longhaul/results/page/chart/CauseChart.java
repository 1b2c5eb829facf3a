package dev.longhaul.results.page.chart;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Elections over time, with a marker for each cause, at the height of the gap that led to them. */
public final class CauseChart {
    private static final double SECOND = 1e9;
    private static final double DAY = 86_400 * SECOND;
    private static final int INTERVALS = 6;
    /** The height of the row for elections without a known gap. */
    private static final int ROW = 30;

    /**
     * One election. Times are in nanoseconds.
     *
     * @param cause its index among the causes
     * @param longest 0 if the gap has no upper bound
     */
    public record Point(long time, int cause, long shortest, long longest) {}

    private CauseChart() {
    }

    /** Draws the points between two times since 1970. */
    public static String draw(String id, String title, String alternative, long from, long to, List<String> causes,
            List<Point> points) {
        ChartFrame frame = new ChartFrame(ChartFrame.WIDE, 310, 64, 44, 54, 26 + ROW);
        Axis y = Axis.suiting(points.stream().mapToLong(Point::longest).filter(gap -> gap > 0).min().orElse(0) / SECOND,
                points.stream().mapToLong(Point::longest).max().orElse(0) / SECOND,
                "Leader out of reach (s): the marker is the upper bound, and the line reaches the lower");
        frame.axisY(y, 5);
        frame.baseline();
        frame.back.text(frame.left - 6, frame.bottom + ROW / 2.0 + 4, "end", "m s", "no length");
        double span = Math.max(1, to - from);
        DateTimeFormatter format = DateTimeFormatter
                .ofPattern(span > INTERVALS * DAY ? "uuuu-MM-dd" : span > DAY / 24 ? "MM-dd HH:mm" : "HH:mm:ss")
                .withZone(ZoneOffset.UTC);
        for (int tick = 0; tick <= INTERVALS; tick++) {
            double x = frame.x((double) tick / INTERVALS);
            frame.back.line(x, frame.top, x, frame.bottom + ROW, "g").text(x, frame.bottom + ROW + 15, "middle", "m s",
                    format.format(Instant.EPOCH.plusNanos(from + (long) (span * tick / INTERVALS))));
        }
        double at = frame.left;
        for (int cause = 0; cause < causes.size(); cause++) {
            mark(frame, cause, at, 16, 16);
            frame.front.text(at + 11, 20, "start", "", causes.get(cause));
            at += 40 + ChartFrame.textWidth(causes.get(cause));
        }
        for (Point point : points) {
            double x = frame.x((point.time - from) / span);
            double top = point.longest == 0 ? frame.bottom + ROW / 2.0 : frame.y(y.at(point.longest / SECOND));
            mark(frame, point.cause, x, top, point.longest == 0 ? top : frame.y(y.at(point.shortest / SECOND)));
        }
        return frame.close(id, title, alternative);
    }

    private static void mark(ChartFrame frame, int cause, double x, double top, double bottom) {
        String color = Theme.series(cause);
        frame.front.add("path", "d", Markers.path(cause, x, top, 4.5) + "M" + Svg.number(x) + " " + Svg.number(top)
                + "V" + Svg.number(bottom), "style", "stroke:" + color + ";fill:" + color);
    }
}
