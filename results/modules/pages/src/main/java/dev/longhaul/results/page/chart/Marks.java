package dev.longhaul.results.page.chart;

import java.awt.Color;

import org.knowm.xchart.internal.chartpart.Chart;
import org.knowm.xchart.style.AxesChartStyler;

/**
 * What XChart paints, as a fragment of SVG: the marks alone, their colours turned into CSS variables.
 *
 * <p>Titles, legends, ticks and labels are switched off, and the room a tick needs is declared larger than any chart, which is how
 * XChart's tick calculators end before they measure a text: so no AWT font is loaded. Axes run from 0 to 1; {@link Axis} places values.
 */
final class Marks {
    private static final int NO_TICKS = 1_000_000;

    private Marks() {
    }

    /** Strips the chart of all that is not a mark. */
    static void bare(AxesChartStyler styler) {
        styler.setChartTitleVisible(false).setLegendVisible(false).setPlotBorderVisible(false).setChartPadding(0)
                .setChartBackgroundColor(Color.WHITE).setPlotBackgroundColor(Color.WHITE)
                .setPlotContentSize(1).setAntiAlias(true);
        styler.setAxisTicksVisible(false).setAxisTitlesVisible(false).setPlotMargin(0).setPlotGridLinesVisible(false)
                .setPlotTicksMarksVisible(false).setXAxisTickMarkSpacingHint(NO_TICKS)
                .setYAxisTickMarkSpacingHint(NO_TICKS);
    }

    /** The marks of a chart painted at the given size, its upper left corner at 0, 0. */
    static String of(Chart<?, ?> chart, double width, double height) {
        MarkCanvas canvas = new MarkCanvas();
        chart.paint(canvas, (int) Math.round(width), (int) Math.round(height));
        return canvas.svg();
    }
}
