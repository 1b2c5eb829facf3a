package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits the lines of a sheet into fields, also where spaces or slashes separate the values. */
final class TableRows {
    private static final int MOST_FIELDS = 5_000_000;
    /** Spaces, except those before a unit and those between a date and a time. */
    private static final Pattern SPACE = Pattern
            .compile("(?<!\\s)\\s++(?![(\\[]|(?:[mu\u00b5]?s|%)(?:\\s|$)|\\d\\d:\\d\\d)");
    private static final Pattern WIDE_SPACE = Pattern.compile("\\s{2,}|\t");
    private static final Pattern RULE = Pattern.compile("[\\s=+-]+");
    private static final Pattern SLASHED = Pattern.compile("([\\d.,]+(?: ?/ ?[\\d.,]+){1,9}) ?(\\p{L}*)");

    private TableRows() {
    }

    static List<TableRow> of(Sheet sheet) {
        List<TableRow> rows = new ArrayList<>();
        long fields = 0;
        for (Sheet.Row row : sheet.rows()) {
            fields += 1 + row.text().chars().filter(c -> c == sheet.separator() || c == ' ').count();
            if (fields > MOST_FIELDS) {
                throw new ProfileException(sheet.file(), row.line(),
                        "the file has more than " + MOST_FIELDS + " values. Use a shorter period.");
            }
            rows.add(new TableRow(row.line(), sheet.cells(row)));
        }
        List<TableRow> separated = unpacked(withSpaces(sheet, rows));
        boolean table = separated.stream().anyMatch(row -> row.width() > 1 && !row.hasNumber())
                || separated.stream().anyMatch(row -> row.width() > 2);
        return table ? separated : spaced(sheet, WIDE_SPACE).or(() -> spaced(sheet, SPACE)).orElse(separated);
    }

    /** Splits the header, or rows among tab-separated ones, if only spaces give them the width of the other lines. */
    private static List<TableRow> withSpaces(Sheet sheet, List<TableRow> rows) {
        int width = rows.stream().mapToInt(TableRow::width).max().orElse(0);
        if (width < 2 || sheet.separator() != '\t') {
            return rows;
        }
        boolean onlyHeaderHasTabs = rows.stream().noneMatch(TableRow::hasNumber);
        Set<String> fields = rows.stream().filter(row -> row.width() > 1).flatMap(row -> row.fields().stream())
                .filter(field -> TableNumber.of(field).isEmpty()).collect(Collectors.toSet());
        List<TableRow> split = new ArrayList<>();
        boolean hasHeader = false;
        for (int index = 0; index < rows.size(); index++) {
            TableRow row = rows.get(index);
            if (row.width() == 1 && row.at(0).length() > 2 && RULE.matcher(row.at(0)).matches()) {
                continue;
            }
            // A title or a footer can have as many words as a row, but does not start with a site.
            boolean anySite = hasHeader && onlyHeaderHasTabs;
            TableRow whole = row.width() == 1
                    ? spacedRow(row, List.of(), width)
                            .filter(one -> one.hasNumber() && (anySite || fields.contains(one.at(0)))).orElse(row)
                    : row;
            if (!hasHeader && whole.hasNumber() && !split.isEmpty()) {
                TableRow header = split.remove(split.size() - 1);
                split.add(header.width() < whole.width() ? spacedRow(header, rows, width).orElse(header) : header);
            }
            hasHeader |= whole.hasNumber() || whole.width() == width;
            split.add(whole);
        }
        return split;
    }

    /** @param body tells whether the row is the header of a square, which may lack its corner */
    private static Optional<TableRow> spacedRow(TableRow row, List<TableRow> body, int width) {
        String text = String.join("\t", row.fields()).strip();
        return Stream.of(WIDE_SPACE, SPACE).map(space -> {
            List<String> fields = new ArrayList<>(List.of(space.split(text)));
            if (fields.size() == width - 1
                    && body.stream().anyMatch(other -> other.hasNumber() && fields.contains(other.at(0)))) {
                fields.add(0, "");
            }
            return new TableRow(row.line(), fields);
        }).filter(spaced -> spaced.width() == width).findFirst();
    }

    /** Spaces cannot mark an empty field, so every row must be as wide as the header. */
    private static Optional<List<TableRow>> spaced(Sheet sheet, Pattern space) {
        List<Sheet.Row> lines = sheet.rows().stream().filter(row -> !RULE.matcher(row.text()).matches()).toList();
        List<TableRow> rows = unpacked(
                lines.stream().map(row -> new TableRow(row.line(), List.of(space.split(row.text().strip())))).toList());
        int width = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).width();
        int first = 1;
        while (first < rows.size() && !(rows.get(first).hasNumber() && rows.get(first).width() == width)) {
            first++;
        }
        if (width < 2 || first >= rows.size() || rows.stream().skip(first).anyMatch(row -> row.width() != width)) {
            return Optional.empty();
        }
        List<String> header = new ArrayList<>(rows.get(first - 1).fields());
        if (header.size() == width - 1 && rows.stream().skip(first).anyMatch(row -> header.contains(row.at(0)))) {
            header.add(0, ""); // the empty corner of a square
        }
        List<TableRow> table = new ArrayList<>();
        lines.subList(0, first - 1)
                .forEach(title -> table.add(new TableRow(title.line(), List.of(title.text().strip()))));
        table.add(new TableRow(rows.get(first - 1).line(), header));
        table.addAll(rows.subList(first, rows.size()));
        return header.size() == width ? Optional.of(table) : Optional.empty();
    }

    /** Turns a column such as {@code min/avg/max/mdev} into one column for each statistic. */
    private static List<TableRow> unpacked(List<TableRow> rows) {
        for (int first = 0; first < rows.size(); first++) {
            TableRow header = rows.get(first);
            for (int column = 0; column < header.width(); column++) {
                List<String> names = header.at(column).indexOf('/') < 0 ? List.of() : statistics(header.at(column));
                int packed = column;
                if (names.size() > 1 && !hasAverage(header)
                        && rows.stream().anyMatch(row -> SLASHED.matcher(row.at(packed)).matches())) {
                    return rows.stream()
                            .map(row -> row.line() < header.line() ? row : unpacked(row, header, packed, names))
                            .toList();
                }
            }
            if (first > 0 && header.hasNumber() && rows.get(first - 1).hasNumber()) {
                break;
            }
        }
        return rows;
    }

    private static boolean hasAverage(TableRow header) {
        return header.fields().stream().filter(field -> !field.contains("/")).map(field -> ColumnName.of(0, field))
                .anyMatch(name -> name.isClear() && name.isTypical() && !name.subject().isEmpty());
    }

    /** The names in a packed header, each with the header's unit; empty if none of them is an average. */
    private static List<String> statistics(String header) {
        ColumnName whole = ColumnName.of(0, header);
        String unit = whole.words().stream().filter(ColumnName::isUnit).findFirst().map(" (%s)"::formatted).orElse("");
        List<String> names = Stream.of(header.split("/")).map(part -> part.strip() + unit).toList();
        return names.stream().anyMatch(name -> ColumnName.of(0, name).isTypical()) ? names : List.of();
    }

    private static TableRow unpacked(TableRow row, TableRow header, int column, List<String> names) {
        if (column >= row.width()) {
            return row;
        }
        Matcher slashed = SLASHED.matcher(row.at(column));
        List<String> parts = slashed.matches()
                ? Stream.of(slashed.group(1).split("/")).map(part -> (part + slashed.group(2)).strip()).toList()
                : row.at(column).equals(header.at(column)) ? names : List.of();
        List<String> fields = new ArrayList<>(row.fields());
        fields.remove(column);
        fields.addAll(column, parts.size() == names.size() ? parts : Collections.nCopies(names.size(), row.at(column)));
        return new TableRow(row.line(), fields);
    }
}
