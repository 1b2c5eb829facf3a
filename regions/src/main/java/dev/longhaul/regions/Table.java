package dev.longhaul.regions;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** One table of a file: its titles, its header and its data rows. */
final class Table {
    private static final int MOST_TABLES = 100;

    private final MatrixFile file;
    private final List<String> titles;
    private final List<TableRow> data = new ArrayList<>();
    private final Map<Integer, Boolean> numeric = new HashMap<>();
    private final Map<Integer, Boolean> times = new HashMap<>();
    private final TableNumber.Mark mark;
    private final String separator;
    private TableRow header = new TableRow(1, List.of());
    private TableRow units = new TableRow(0, List.of());
    /** If another table follows, the last line of this one. */
    private int end = Integer.MAX_VALUE;

    private Table(MatrixFile file, Sheet sheet) {
        this.file = file;
        this.separator = sheet.separator() == '\t' ? "tabs" : "'" + sheet.separator() + "'";
        this.titles = new ArrayList<>(sheet.comments());
        takeApart(TableRows.of(sheet));
        this.mark = DecimalMark.of(sheet, data.stream().map(TableRow::line).toList(),
                data.stream().map(TableRow::fields).toList());
    }

    /** The tables of a file. Each is parsed from its own lines, so that a title applies only to the table below it. */
    static List<Table> all(MatrixFile file) {
        List<Table> tables = new ArrayList<>();
        String text = file.found().text();
        while (true) {
            Table table = new Table(file, Sheet.of(file.label(), text));
            int end = table.end;
            if (end == Integer.MAX_VALUE) {
                tables.add(table);
                return tables;
            }
            List<String> lines = text.lines().toList();
            tables.add(new Table(file, Sheet.of(file.label(), String.join("\n", lines.subList(0, end)))));
            if (tables.size() == MOST_TABLES) {
                throw file.error(end + 1, "the file has more than " + MOST_TABLES + " tables. Merge them.");
            }
            text = "\n".repeat(end) + String.join("\n", lines.subList(end, lines.size()));
        }
    }

    /** The header is the first row as wide as those with numbers. Narrower rows above it are titles. */
    private void takeApart(List<TableRow> all) {
        List<TableRow> rows = all;
        if (rows.stream().noneMatch(TableRow::hasNumber)
                && rows.stream().anyMatch(row -> row.width() > 2 && TableNumber.of(row.at(0)).isPresent())) {
            // A list may have its RTTs in the first column, where hasNumber does not look.
            rows = rows.stream().map(TableRow::turned).toList();
        }
        for (int next = 2; next < rows.size() - 1; next++) {
            if (startsTable(rows, next)) {
                return;
            }
        }
        int widest = rows.stream().filter(TableRow::hasNumber).mapToInt(TableRow::width).max().orElse(0);
        int first = 0;
        while (first < rows.size() && !rows.get(first).hasNumber() && rows.get(first).width() < widest
                && rows.stream().skip(first + 1).anyMatch(row -> !row.hasNumber() && row.width() >= widest)) {
            titles.add(String.join(" ", rows.get(first++).fields()).strip());
        }
        if (first == rows.size()) {
            return;
        }
        while (first + 1 < rows.size() && rows.get(first + 1).isHeader(widest)
                && (!rows.get(first).isHeaderOfPairs() || rows.get(first + 1).isHeaderOfPairs())) {
            first++;
        }
        header = rows.get(first);
        readBody(rows.subList(first + 1, rows.size()));
    }

    /** Sets {@link #end} if this row is a different header, after the data rows of a table that has a header. */
    private boolean startsTable(List<TableRow> rows, int index) {
        TableRow row = rows.get(index);
        if (row.width() < 2 || !row.isHeader(rows.get(index + 1).width()) || !rows.get(index + 1).hasNumber()) {
            return false;
        }
        int last = index - 1;
        while (last > 0 && rows.get(last).width() == 1) {
            last--;
        }
        int start = 1;
        while (start <= last && !(rows.get(start).hasNumber() && rows.get(start - 1).width() > 1)) {
            start++;
        }
        if (start > last) {
            return false;
        }
        TableRow before = rows.get(start > 1 && rows.get(start - 1).isBelowHeader() ? start - 2 : start - 1);
        boolean apart = row.line() > rows.get(last).line() + 1 && !before.fields().contains(row.at(0))
                && rows.stream().noneMatch(other -> other.hasNumber() && other.at(0).equals(row.at(0)));
        if (row.fields().equals(before.fields())
                || !(apart || row.at(0).equalsIgnoreCase(before.at(0)) || row.isHeaderOfPairs())) {
            return false;
        }
        end = rows.get(last).line();
        return true;
    }

    private void readBody(List<TableRow> rows) {
        List<TableRow> body = rows;
        Optional<RegionUnits> named = RegionUnits.of(header.fields(), body.stream().map(TableRow::fields).toList());
        if (named.isPresent()) {
            header = new TableRow(header.line(), named.get().without(header.fields()));
            units = new TableRow(header.line(), Collections.nCopies(header.width(), named.get().unit()));
            body = body.stream().map(row -> new TableRow(row.line(), named.get().without(row.fields()))).toList();
        }
        for (TableRow row : body) {
            if (data.isEmpty() && row.isBelowHeader()) {
                units = row;
            } else if (row.width() == 1 && !header.fields().contains(row.at(0))) {
                // The last row of an upper triangle also has one field, but that field names a column.
                titles.add(row.at(0));
            } else if (row.width() > header.width()) {
                throw file.error(row.line(), row.width() + " fields found, but the header on line " + header.line()
                        + " has " + header.width()
                        + ". This row is separated by " + separator
                        + ". Use the same separator in the header, and quote"
                        + " any field that contains it.");
            } else if (!row.fields().equals(header.fields())) {
                data.add(row);
            }
        }
    }

    MatrixFile file() {
        return file;
    }

    /** The comments, and the lines above and below the table. */
    List<String> titles() {
        return titles;
    }

    TableRow header() {
        return header;
    }

    /** The row of units below the header. It has no fields if the table has no such row. */
    TableRow units() {
        return units;
    }

    List<TableRow> data() {
        return data;
    }

    TableNumber.Mark mark() {
        return mark;
    }

    Optional<TableNumber> number(String field) {
        return TableNumber.of(field).filter(found -> found.fits(mark));
    }

    List<ColumnName> names(IntPredicate which) {
        return IntStream.range(0, header.width()).filter(which)
                .mapToObj(column -> ColumnName.of(column, header.at(column))).toList();
    }

    /** The column that the topology file names for a role. */
    Optional<ColumnName> named(String role) {
        return Optional.ofNullable(file.columns().get(role)).map(name -> names(
                column -> header.at(column).equalsIgnoreCase(name)).stream().findFirst().orElseThrow(
                        () -> error("columns." + role + " names '" + name + "', but the header has no such column"
                                + Nearest.hint(name, header.fields()) + " (columns: "
                                + String.join(", ", header.fields()) + ")")));
    }

    boolean isNumeric(int column) {
        return numeric.computeIfAbsent(column,
                key -> data.stream().anyMatch(row -> TableNumber.of(row.at(column)).isPresent()));
    }

    boolean hasTimes(int column) {
        return times.computeIfAbsent(column, key -> data.stream().allMatch(row -> Timestamps.isTime(row.at(column)))
                || PairColumns.isTime(ColumnName.of(column, header.at(column))) && isText(column)
                        && data.stream().allMatch(row -> row.at(column).chars().anyMatch(Character::isDigit)));
    }

    boolean isText(int column) {
        return !isNumeric(column)
                && data.stream().anyMatch(row -> !TableRow.isNothing(row.at(column)) && !row.at(column).endsWith("%"));
    }

    /** Whether each number of a column comes with a unit of time, except those that mark failed pings. */
    boolean hasUnits(int column) {
        return data.stream().flatMap(row -> number(row.at(column)).stream()).filter(found -> found.value(mark) > 0)
                .map(found -> !found.unit().isEmpty()).reduce(Boolean::logicalAnd).orElse(false);
    }

    /** Whether it has numbers, or should have: an empty column of averages does not make the minimums right. */
    boolean hasRoundTrips(int column) {
        return isNumeric(column) || !isText(column) && ColumnName.of(column, header.at(column)).isClear();
    }

    /** An error on the header's line. */
    ProfileException error(String message) {
        return file.error(header.line(), message);
    }
}
