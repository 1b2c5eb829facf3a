package dev.longhaul.results.page.chart;

import dev.longhaul.results.figure.statistics.Numbers;
import java.util.List;

/** Shares over time, as a group of bars for each slice. */
public final class ShareChart {
    /** One share from 0 to 1 for each series, between two positions on the time axis. */
    public record Bars(double from, double to, List<Double> shares) {}

    private ShareChart() {
    }

    public static String draw(String id, String title, String alternative, String axis, List<String> series,
            List<Bars> slices) {
        ChartFrame frame = new ChartFrame(ChartFrame.WIDE, 240, 56, 12, 36, 44);
        Axis time = new Axis(0, slices.get(slices.size() - 1).to, false, axis, Numbers::significant);
        frame.axisX(time, 10);
        frame.axisY(new Axis(0, 100, false, "% of requests", Numbers::significant), 4);
        for (int index = 0; index < series.size(); index++) {
            double legend = frame.right - 110 * (series.size() - index);
            frame.front.rect(legend, frame.top - 19, 10, 10, Theme.series(index));
            frame.front.text(legend + 14, frame.top - 10, "start", "s", series.get(index));
            for (Bars slice : slices) {
                double left = frame.x(time.at(slice.from));
                double width = 0.9 * (frame.x(time.at(slice.to)) - left) / series.size();
                double top = frame.y(slice.shares.get(index));
                frame.front.rect(left + index * width, top, width, frame.bottom - top, Theme.series(index));
            }
        }
        return frame.close(id, title, alternative);
    }
}
