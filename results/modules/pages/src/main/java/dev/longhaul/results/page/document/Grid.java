package dev.longhaul.results.page.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table of headline figures. The first column labels the rows. On a phone, each row becomes a card. Raw data belongs
 * in a {@link dev.longhaul.results.page.chart.Table} instead.
 */
public final class Grid {
    /** On the console, the labels of the rows wrap before any figure does, down to this width. */
    private static final int NARROWEST_LABEL = 14;
    private final List<Value> head;
    private final List<List<Value>> rows = new ArrayList<>();
    private final Map<Integer, Value> groups = new HashMap<>();
    private String style = "figures-grid";
    private boolean bars;

    public Grid(List<Value> head) {
        this.head = List.copyOf(head);
    }

    /** Returns a table of text in regular type, in which a line break in a cell is kept. */
    public static Grid plain(String... head) {
        Grid grid = new Grid(Stream.of(head).map(Value::of).toList());
        grid.style = "plain";
        return grid;
    }

    /** Returns a plain table of two columns. */
    public static Grid ofPairs(String labels, String values, Map<String, String> rows) {
        Grid grid = plain(labels, values);
        rows.forEach((label, value) -> grid.row(List.of(Value.of(label), Value.of(value))));
        return grid;
    }

    /** Returns a row with a label, and a cell for each item. */
    public static <T> List<Value> line(Value label, List<T> items, Function<T, Value> value) {
        return Stream.concat(Stream.of(label), items.stream().map(value)).toList();
    }

    /** Adds a class of the style sheet. */
    public Grid styled(String cssClass) {
        style += " " + cssClass;
        return this;
    }

    /** Draws a bar under each figure, scaled to the largest figure of its column. */
    public Grid bars() {
        bars = true;
        return this;
    }

    /** Draws each cell as a tile in the color of its status. */
    public Grid tiles() {
        style = "tiles";
        return this;
    }

    /** Puts each note beside its figure, so that a row takes one line where there is room. */
    public Grid compact() {
        style = "figures-grid compact";
        return this;
    }

    /** Adds a heading for the rows that follow. */
    public Grid group(Value heading) {
        groups.put(rows.size(), heading);
        return this;
    }

    public Grid row(List<Value> row) {
        if (row.size() != head.size()) {
            throw new IllegalArgumentException(row.size() + " cells in a grid of " + head.size() + " columns");
        }
        rows.add(List.copyOf(row));
        return this;
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    void html(Html html) {
        html.open("div", "class", "scroll").open("table", "class", "grid " + style).open("thead").open("tr");
        for (Value column : head) {
            html.open("th", "scope", "col", "class", column.cssClass());
            column.html(html, Double.NaN);
            html.close("th");
        }
        html.close("tr").close("thead").open("tbody");
        for (int index = 0; index < rows.size(); index++) {
            if (groups.containsKey(index)) {
                html.open("tr", "class", "group").open("th", "scope", "rowgroup", "colspan", "" + head.size());
                groups.get(index).html(html, Double.NaN);
                html.close("th").close("tr").raw("\n");
            }
            List<Value> row = rows.get(index);
            html.open("tr").open("th", "scope", "row", "class", row.get(0).cssClass());
            row.get(0).html(html, Double.NaN);
            html.close("th");
            for (int column = 1; column < row.size(); column++) {
                html.open("td", "class", row.get(column).cssClass(), "data-column", head.get(column).label());
                row.get(column).html(html, longest(column));
                html.close("td");
            }
            html.close("tr").raw("\n");
        }
        html.close("tbody").close("table").close("div");
    }

    /** A single bar compares nothing, so a column needs two. */
    private double longest(int column) {
        double[] lengths = rows.stream().mapToDouble(row -> row.get(column).magnitude()).filter(Double::isFinite)
                .sorted().toArray();
        return bars && lengths.length > 1 ? lengths[lengths.length - 1] : Double.NaN;
    }

    String markdown() {
        StringBuilder text = new StringBuilder(line(head) + "| ---".repeat(head.size()) + " |\n");
        for (int index = 0; index < rows.size(); index++) {
            if (groups.containsKey(index)) {
                text.append("| " + groups.get(index).markdown() + " |".repeat(head.size()) + "\n");
            }
            text.append(line(rows.get(index)));
        }
        return text.toString();
    }

    /** Returns the table for the console, without notes. */
    public String terminal() {
        List<List<String>> lines = new ArrayList<>();
        // Two-line headings keep the columns narrow.
        lines.add(head.stream().map(column -> column.text().replaceFirst("( |(?<=-))(?=\\S+$)", "\n")).toList());
        String indent = groups.isEmpty() ? "" : "  ";
        for (int index = 0; index < rows.size(); index++) {
            if (groups.containsKey(index)) {
                lines.add(cells(groups.get(index).terminal(), Collections.nCopies(head.size() - 1, Value.of(""))));
            }
            List<Value> row = rows.get(index);
            lines.add(cells(indent + row.getFirst().terminal(), row.subList(1, row.size())));
        }
        return TerminalText.table(lines, TerminalText.WIDTH, NARROWEST_LABEL);
    }

    private static List<String> cells(String label, List<Value> figures) {
        return Stream.concat(Stream.of(label), figures.stream().map(Value::terminal)).toList();
    }

    private static String line(List<Value> row) {
        return row.stream().map(Value::markdown).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
