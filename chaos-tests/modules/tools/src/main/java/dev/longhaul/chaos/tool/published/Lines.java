package dev.longhaul.chaos.tool.published;

import dev.longhaul.regions.FieldReader;
import dev.longhaul.regions.Sheet;
import dev.longhaul.regions.Sheet.Row;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A table as comma-separated text: lines that begin with # are comments, the first other line names the columns. A field may stand in quotes;
 * a last column {@code note} takes the rest of its line, commas and all.
 *
 * @param comments what the comments say, line by line, without their #
 * @param head the line of the column names
 */
public record Lines(String file, List<String> comments, Line head, List<Line> lines) {
    private static final String NOTE = "note";
    private static final List<String> WORDS = List.of("figure", NOTE);
    /** Columns whose names have capitals; of all others letter case does not matter. */
    private static final List<String> CAPITALS = List.of("T_min_ms", "T_max_ms");
    /** Of a range, as word processors write it. */
    private static final Pattern DASH = Pattern.compile("(?<=\\d)\\s*[-\u2013\u2014]\\s*(?=\\d)");
    private static final long MOST_BYTES = 4 << 20;

    public Lines {
        comments = List.copyOf(comments);
        lines = List.copyOf(lines);
    }

    /** A table of this program. */
    static Lines ofResource(String name) {
        try (InputStream in = Lines.class.getResourceAsStream("/published/" + name)) {
            return of(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the table " + name, e);
        }
    }

    /**
     * A table of somebody else.
     *
     * @throws BadTable if there is no such file, or it is no table
     * @throws IOException if the file cannot be read
     */
    public static Lines of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new BadTable(Files.isDirectory(file)
                    ? file + " is a directory, not a table"
                    : file + ": no such file");
        }
        try {
            return of(file.toString(), TextFile.read(file, MOST_BYTES));
        } catch (BadFile wrong) {
            throw new BadTable(wrong.getMessage());
        }
    }

    /** @throws BadTable where there are no columns or no lines, or a line has not as many fields as there are columns */
    static Lines of(String file, String text) {
        Sheet sheet = Sheet.of(file, text);
        List<String> comments = new ArrayList<>(sheet.comments());
        List<Line> lines = new ArrayList<>();
        Line head = null;
        int unnamed = 0;
        for (Row row : sheet.rows()) {
            if (head != null) {
                lines.add(line(sheet, withoutEnd(row, sheet.separator(), unnamed), head.columns()));
            } else if (isTitle(sheet, row)) {
                comments.add(String.join(" ", fields(sheet, row, List.of())).strip());
            } else {
                List<String> names = fields(sheet, row, List.of());
                unnamed = names.size() - (names.stream().filter(name -> !name.isEmpty()).reduce((a, b) -> b)
                        .map(names::lastIndexOf).orElse(-1) + 1);
                head = head(file, row.line(), names.subList(0, names.size() - unnamed));
            }
        }
        if (head == null || lines.isEmpty()) {
            throw new BadTable(
                    file + (head == null ? " has no header row" : " has no rows below its header"));
        }
        return new Lines(file, comments, head, plain(sheet, lines));
    }

    /** With points before the decimals, whatever spreadsheet wrote them. */
    private static List<Line> plain(Sheet sheet, List<Line> lines) {
        UnaryOperator<String> plain = sheet.plainNumbers(lines.stream().map(Line::number).toList(),
                lines.stream().map(line -> line.columns().stream().filter(column -> !WORDS.contains(column))
                        .map(line::text).toList()).toList());
        return lines.stream().map(line -> {
            Map<String, String> fields = new LinkedHashMap<>(line.fields());
            fields.replaceAll((column, text) -> WORDS.contains(column)
                    ? text
                    : DASH.matcher(plain.apply(text)).replaceAll("-"));
            return new Line(line.file(), line.number(), fields);
        }).toList();
    }

    /** One field alone above a row with several. */
    private static boolean isTitle(Sheet sheet, Row row) {
        return row != sheet.rows().get(sheet.rows().size() - 1)
                && fields(sheet, row, List.of()).stream().filter(field -> !field.isEmpty()).count() == 1
                && sheet.rows().stream().anyMatch(other -> other.text().indexOf(sheet.separator()) >= 0);
    }

    /** Without the empty fields that a spreadsheet writes for columns without a name. */
    private static Row withoutEnd(Row row, char separator, int count) {
        String text = row.text();
        for (int i = 0; i < count && text.stripTrailing().endsWith(String.valueOf(separator)); i++) {
            text = text.substring(0, text.lastIndexOf(separator));
        }
        return new Row(row.line(), text);
    }

    private static Line head(String file, int number, List<String> columns) {
        Map<String, String> named = new LinkedHashMap<>();
        for (String written : columns) {
            String column = CAPITALS.stream().filter(written::equalsIgnoreCase).findFirst()
                    .orElse(written.toLowerCase(Locale.ROOT));
            if (named.put(column, column) != null) {
                throw new BadTable(file, number, column.isEmpty()
                        ? "two columns have no name"
                        : "two columns are named '" + column + "'");
            }
        }
        return new Line(file, number, named);
    }

    private static Line line(Sheet sheet, Row row, List<String> columns) {
        List<String> fields = fields(sheet, row, columns);
        if (fields.size() != columns.size()) {
            throw new BadTable(sheet.file(), row.line(),
                    "the row has " + fields.size() + " fields, but the header has " + columns.size()
                            + " columns: " + String.join(",", columns));
        }
        Map<String, String> named = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            named.put(columns.get(i), fields.get(i));
        }
        return new Line(sheet.file(), row.line(), named);
    }

    private static List<String> fields(Sheet sheet, Row row, List<String> columns) {
        List<String> fields = new ArrayList<>();
        FieldReader reader = new FieldReader(row.text(), sheet.separator());
        while (reader.more()) {
            boolean note = fields.size() == columns.size() - 1 && columns.get(fields.size()).equals(NOTE);
            try {
                fields.add(note ? reader.rest() : reader.next());
            } catch (IllegalArgumentException e) {
                throw fields.size() < columns.size()
                        ? new BadTable(sheet.file(), row.line(), columns.get(fields.size()), e.getMessage())
                        : new BadTable(sheet.file(), row.line(), e.getMessage());
            }
        }
        return fields;
    }

    /** Whether there is such a column. */
    public boolean has(String column) {
        return head.columns().contains(column);
    }

    /** @throws BadTable if one of these columns is missing, or there is another than these and {@code optional} */
    void mustHave(List<String> required, List<String> optional) {
        required.forEach(head::text);
        List<String> all = new ArrayList<>(required);
        all.addAll(optional);
        for (String column : head.columns()) {
            if (!all.contains(column)) {
                throw head.wrong("unknown column '" + column + "'" + Nearest.hint(column, all)
                        + " (valid values: " + String.join(", ", all) + ")");
            }
        }
    }

    /** @throws BadTable if two lines say the same in these columns */
    void mustDiffer(List<String> columns) {
        pairs(columns, (first, line) -> true);
    }

    /** @throws BadTable if two lines say the same in these columns and not in the others */
    void mustNotContradict(List<String> columns) {
        pairs(columns, (first, line) -> !first.fields().equals(line.fields()));
    }

    private void pairs(List<String> columns, BiPredicate<Line, Line> wrong) {
        Map<List<String>, Line> seen = new LinkedHashMap<>();
        for (Line line : lines) {
            Line first = seen.putIfAbsent(columns.stream().map(line::text).toList(), line);
            if (first != null && wrong.test(first, line)) {
                throw line.wrong("line " + first.number() + " has the same " + String.join(", ", columns) + ": "
                        + String.join(", ", columns.stream().map(line::text).toList())
                        + ". Remove one of the two rows.");
            }
        }
    }
}
