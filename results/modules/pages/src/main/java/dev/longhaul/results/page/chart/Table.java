package dev.longhaul.results.page.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A table of text and numbers.
 *
 * @param head a column's name, with its unit
 * @param rows as many cells as the head has columns
 */
public record Table(List<String> head, List<List<Cell>> rows) {
    /** Text as shown, and the key by which a column sorts: a number, or NaN for the text itself. */
    public record Cell(String text, double key) {
        public static Cell of(String text) {
            return new Cell(text, Double.NaN);
        }

        public static Cell of(String text, double key) {
            return new Cell(text, key);
        }
    }

    public Table(String... head) {
        this(List.of(head), new ArrayList<>());
    }

    /** Returns the rows as one sentence: the first cell of each, and then its other cells after their column's name. */
    String sentence() {
        List<String> clauses = new ArrayList<>();
        for (List<Cell> row : rows) {
            List<String> cells = new ArrayList<>();
            for (int column = 1; column < head.size(); column++) {
                String name = head.get(column);
                cells.add(
                        name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1) + " " + row.get(column).text);
            }
            cells.removeIf(cell -> cell.endsWith(" –"));
            clauses.add(row.getFirst().text + ": " + String.join(", ", cells));
        }
        return String.join("; ", clauses) + ".";
    }

    /** Adds a row; a {@link Cell} is taken as it is, all else as text. */
    public Table row(Object... cells) {
        if (cells.length != head.size()) {
            throw new IllegalArgumentException(cells.length + " cells in a table of " + head.size() + " columns");
        }
        List<Cell> row = new ArrayList<>();
        for (Object cell : cells) {
            row.add(cell instanceof Cell ready ? ready : Cell.of(String.valueOf(cell)));
        }
        rows.add(List.copyOf(row));
        return this;
    }
}
