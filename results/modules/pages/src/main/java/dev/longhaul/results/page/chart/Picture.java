package dev.longhaul.results.page.chart;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * A picture ready for a page.
 *
 * @param id anchor, unique on the page
 * @param title the finding, made from the data
 * @param alternative what the picture shows, for those who cannot see it
 * @param svg the drawing; its colours are CSS variables of {@link Theme}
 * @param wide whether it needs the whole width of the page
 * @param data what was drawn, as a table
 * @param trial the one trial that it shows; empty where it shows several
 */
public record Picture(String id, String title, String alternative, String svg, boolean wide, Table data,
        String trial) {
    /** A picture of several trials. */
    public Picture(String id, String title, String alternative, String svg, boolean wide, Table data) {
        this(id, title, alternative, svg, wide, data, "");
    }

    /** Returns whether these values are worth a chart. One or two, or only zeros, read better as a sentence. */
    public static boolean isWorthDrawing(double... values) {
        double[] known = Arrays.stream(values).filter(value -> !Double.isNaN(value)).toArray();
        return known.length > 2 && Arrays.stream(known).anyMatch(value -> value != 0);
    }

    /** Returns this picture if its values are worth a chart, and otherwise one that says them in a sentence. */
    public Picture orSentence(DoubleStream plotted) {
        return orSentence(plotted, data::sentence);
    }

    /** The same for a picture of bars, whose labels and notes make a shorter sentence than their data. */
    public Picture orSentence(List<BarChart.Bar> bars) {
        return orSentence(bars.stream().mapToDouble(BarChart.Bar::value),
                () -> bars.stream().map(bar -> bar.label() + ": " + bar.note())
                        .collect(Collectors.joining("; ", "", ".")));
    }

    private Picture orSentence(DoubleStream plotted, Supplier<String> sentence) {
        double[] values = plotted.filter(value -> !Double.isNaN(value)).toArray();
        if (isWorthDrawing(values)) {
            return this;
        }
        return new Picture(id, title, values.length > 2 ? "Every measured value is zero." : sentence.get(), "", false,
                data, trial);
    }

    /** Returns whether {@link #alternative()} replaces the drawing. */
    public boolean isSentence() {
        return svg.isEmpty();
    }

    /** The drawing as a file of its own: with its colours, for light and dark. */
    public String file() {
        int inside = svg.indexOf('>') + 1;
        return svg.substring(0, inside) + "<style>" + Theme.css() + "svg{background:var(--bg)}</style>"
                + svg.substring(inside);
    }
}
