package dev.longhaul.chaos.tool.published;

import dev.longhaul.text.Nearest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;

/**
 * A distribution of election times as it was published.
 *
 * @param figure where it was published
 * @param label of its curve, which also says what is particular about its set-up
 * @param n elections behind it, if the row says so
 * @param figures in the order of the columns
 * @param line where it stands
 */
public record PublishedRow(String figure, String label, OptionalInt n, List<Figure> figures, Line line) {
    private static final String FIGURE = "figure";
    private static final String CASE = "case";
    private static final String N = "n";

    /** One published number, ms; NaN: not published. */
    record Figure(Statistic statistic, double value) {
        boolean published() {
            return !Double.isNaN(value);
        }
    }

    public PublishedRow {
        figures = List.copyOf(figures);
    }

    /**
     * All rows of a table with the columns figure and case, a column for each statistic, and n where it is not that of the set-up; columns without
     * numbers are remarks.
     *
     * @throws BadTable if it has another column, the same case twice, or numbers that no distribution has
     */
    public static List<PublishedRow> of(Lines table) {
        table.head().text(FIGURE);
        table.head().text(CASE);
        for (String column : table.head().columns()) {
            if (!List.of(FIGURE, CASE, N).contains(column) && Statistic.named(column).isEmpty()
                    && table.lines().stream().anyMatch(line -> line.text(column).matches(".*\\d.*"))) {
                throw table.head().wrong("unknown statistic '" + column + "'"
                        + Nearest.hint(column,
                                List.of(FIGURE, CASE, N, "mean", "median", "min", "max", "sd", "p50", "p99"))
                        + " (valid values: " + Statistic.NAMES + "; all in ms)");
            }
        }
        table.mustDiffer(List.of(FIGURE, CASE));
        return table.lines().stream().map(PublishedRow::of).toList();
    }

    private static PublishedRow of(Line line) {
        List<Figure> figures = new ArrayList<>();
        for (String column : line.columns()) {
            Statistic.named(column).ifPresent(statistic -> {
                double value = line.time(column);
                if (value <= 0 || Double.isInfinite(value)) {
                    throw line.wrong(column, "invalid election time '" + line.text(column)
                            + "'. Use a positive number of milliseconds.");
                }
                figures.add(new Figure(statistic, value));
            });
        }
        OptionalInt n = line.optional(N).map(text -> OptionalInt.of(elections(line, text))).orElse(OptionalInt.empty());
        PublishedRow row = new PublishedRow(line.text(FIGURE), line.text(CASE), n, figures, line);
        row.mustAscend();
        return row;
    }

    static int elections(Line line, String text) {
        int n = line.whole(N, text);
        if (n < 1) {
            throw line.wrong(N, "invalid number of elections '" + text + "'. Use a positive whole number, or leave "
                    + "the field empty if the number is unknown.");
        }
        return n;
    }

    private void mustAscend() {
        List<Figure> quantiles = figures.stream().filter(f -> f.statistic().isQuantile() && f.published())
                .sorted(Comparator.comparingDouble(f -> f.statistic().q())).toList();
        for (int i = 1; i < quantiles.size(); i++) {
            mustNotExceed(quantiles.get(i - 1), quantiles.get(i));
        }
        for (Figure mean : figures.stream().filter(f -> f.statistic().isMean() && f.published()).toList()) {
            quantiles.stream().filter(f -> f.statistic().q() == 1).forEach(max -> mustNotExceed(mean, max));
            quantiles.stream().filter(f -> f.statistic().q() == 0).forEach(min -> mustNotExceed(min, mean));
        }
    }

    private void mustNotExceed(Figure less, Figure more) {
        if (less.value() > more.value()) {
            String column = more.statistic().name();
            throw line.wrong(column, line.text(column) + " must not be less than " + less.statistic().name() + " ("
                    + line.text(less.statistic().name()) + ")");
        }
    }

    /** The rows that are asked to come out: quantiles and means of whole curves. */
    public static Lines table() {
        return Lines.ofResource("elections.csv");
    }

    /** Further curves of the same figures, of which the source tells less. */
    public static Lines furtherTable() {
        return Lines.ofResource("further.csv");
    }

    /** Figure and case. */
    public String name() {
        return figure + ", " + label;
    }
}
