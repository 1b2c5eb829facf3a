package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads round trips from a table of one of two shapes: a square (the first row names the destinations, the first column the sources) and a list
 * of pairs (two names and a column with the round trip). What stands above and below it tells the source.
 */
final class MatrixReader {
    private static final double MOST_MILLIS = 10_000;
    private static final int MOST_ROWS = 20_000;
    /** For what nobody measured; a region to itself above all. */
    private static final Set<String> NOTHING = Set.of("", "-", "--", "\u2013", "\u2014", "n/a", "#n/a", "na", "nan",
            "null",
            "none", ".");
    private static final Pattern UNITS = Pattern
            .compile("(?i)(.*[_ ])?(units?|unit\u00e9|uom|einheit|measure)([_ ].*)?");
    /** With one mark, which may stand before thousands or before decimals. */
    private static final Pattern EITHER = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");
    /** As {@code ping} writes what it cannot tell from nothing. */
    private static final Pattern BELOW = Pattern.compile("[<>~\u2248]\\s*\\d.*");
    /** No two places are so near each other, ms; as many seconds apart many are. */
    private static final double NEAR = 0.1;
    private static final Set<String> TOTALS = Set.of("total", "sum", "average", "avg", "mean", "min", "max");

    /** A row that was taken apart. */
    private record Cells(int line, List<String> fields) {
        String at(int column) {
            return column < fields.size() ? fields.get(column) : "";
        }

        boolean hasNumber() {
            return fields.stream().skip(1).anyMatch(field -> TableNumber.of(field).isPresent());
        }

        /** Whether it names columns, and what stands above it groups of them. */
        boolean isHeader(int widest) {
            return fields.size() >= widest && !hasNumber() && !isBelowHeader()
                    && fields.stream().skip(1).noneMatch(MatrixReader::isNothing);
        }

        /** Whether it is whole, and names a column of round trips: then what follows is data, though its round trip may be no number. */
        boolean isHeaderOfPairs() {
            return fields.stream().skip(1).anyMatch(field -> PairColumns.isNamed(ColumnName.of(1, field)))
                    && fields.stream().noneMatch(field -> isNothing(field) || BELOW.matcher(field).matches());
        }

        /** With the first column behind the others. */
        Cells turned() {
            List<String> turned = new ArrayList<>(fields);
            Collections.rotate(turned, -1);
            return new Cells(line, turned);
        }

        /** Whether it has units or nothing at all. */
        boolean isBelowHeader() {
            return isNothing(at(0)) && fields.stream()
                    .allMatch(
                            field -> isNothing(field) || field.contains("%") || TimeUnits.has(withoutBrackets(field)))
                    || !fields.isEmpty()
                            && fields.stream().allMatch(field -> ColumnName.isUnit(withoutBrackets(field)));
        }
    }

    private static boolean isNothing(String field) {
        return NOTHING.contains(field.toLowerCase(Locale.ROOT));
    }

    private static String withoutBrackets(String field) {
        return field.replaceAll("[()\\[\\]]", "");
    }

    private final Sheet sheet;
    private final Matrix matrix;
    private final List<Cells> data = new ArrayList<>();
    private List<String> header = List.of();
    private int headerLine = 1;
    private Cells below = new Cells(0, List.of());
    private TableNumber.Mark mark = TableNumber.Mark.POINT;
    /** The first number whose point may stand before thousands, and whether another one tells that it does not. */
    private Optional<ProfileException> doubt = Optional.empty();
    private boolean certain;
    /** The longest round trip between two places, ms, and whether a unit stands beside any. */
    private double longest;
    private boolean unitTold;

    private MatrixReader(Sheet sheet) {
        this.sheet = sheet;
        this.matrix = new Matrix(sheet.file());
        sheet.comments().forEach(matrix::comment);
    }

    static Matrix read(ProfileFiles.Found found) {
        MatrixReader reader = new MatrixReader(Sheet.of(found.label(), found.text()));
        reader.takeApart();
        reader.mark = DecimalMark.of(reader.sheet, reader.data.stream().map(Cells::line).toList(),
                reader.data.stream().map(Cells::fields).toList());
        if (!reader.data.isEmpty()) {
            reader.measure();
        }
        if (reader.doubt.isPresent() && !reader.certain) {
            throw reader.doubt.get();
        }
        if (reader.matrix.isEmpty()) {
            throw reader.wrong(1,
                    "no RTTs found. The file needs a header row such as from,to,rtt_ms, followed by rows"
                            + " with an RTT in milliseconds. Separate fields with commas, semicolons or tabs.");
        }
        if (!reader.unitTold && reader.longest > 0 && reader.longest < NEAR) {
            throw reader.wrong(reader.headerLine, "the largest RTT is only " + reader.longest
                    + ", so the values may be in seconds. Rename the RTT column (or the top-left cell of a matrix)"
                    + " to rtt_s or rtt_ms.");
        }
        return reader.matrix;
    }

    /** The header is the first row as wide as those with numbers; what is narrower above it is a title. */
    private void takeApart() {
        List<Cells> rows = sheet.rows().stream().map(row -> new Cells(row.line(), sheet.cells(row))).toList();
        if (rows.size() > MOST_ROWS) {
            throw wrong(rows.get(MOST_ROWS).line(), "the file has more than " + MOST_ROWS + " rows");
        }
        if (rows.stream().noneMatch(Cells::hasNumber)
                && rows.stream().anyMatch(row -> row.fields().size() > 2 && TableNumber.of(row.at(0)).isPresent())) {
            // names are sought in the first column, and a list may have its round trips there
            rows = rows.stream().map(Cells::turned).toList();
        }
        ToIntFunction<Cells> width = row -> row.fields().size();
        int widest = rows.stream().filter(Cells::hasNumber).mapToInt(width).max().orElse(0);
        int first = 0;
        while (first < rows.size() && !rows.get(first).hasNumber() && width.applyAsInt(rows.get(first)) < widest
                && rows.stream().skip(first + 1).anyMatch(row -> !row.hasNumber() && width.applyAsInt(row) >= widest)) {
            matrix.comment(String.join(" ", rows.get(first++).fields()).strip());
        }
        if (first == rows.size()) {
            return;
        }
        while (first + 1 < rows.size() && rows.get(first + 1).isHeader(widest)
                && (!rows.get(first).isHeaderOfPairs() || rows.get(first + 1).isHeaderOfPairs())) {
            first++;
        }
        header = rows.get(first).fields();
        headerLine = rows.get(first).line();
        List<Cells> rest = rows.subList(first + 1, rows.size());
        Optional<RegionUnits> units = RegionUnits.of(header, rest.stream().map(Cells::fields).toList());
        if (units.isPresent()) {
            header = units.get().without(header);
            below = new Cells(headerLine, Collections.nCopies(header.size(), units.get().unit()));
            rest = rest.stream().map(row -> new Cells(row.line(), units.get().without(row.fields()))).toList();
        }
        for (Cells row : rest) {
            if (data.isEmpty() && row.isBelowHeader()) {
                below = row;
            } else if (row.fields().size() == 1 && !isRegion(row.at(0))) {
                matrix.comment(row.at(0));
            } else if (row.fields().equals(header)) {
                continue; // files were put one behind the other
            } else if (row.fields().size() > header.size()) {
                throw wrong(row.line(), row.fields().size() + " fields found, but the header on line " + headerLine
                        + " has " + header.size()
                        + ". Check the header, and quote any field that contains the separator.");
            } else {
                data.add(row);
            }
        }
    }

    /** A row without numbers, as the last of an upper triangle, is one of the table where a column has its name. */
    private boolean isRegion(String name) {
        return header.contains(name);
    }

    private void measure() {
        refuseOthers();
        int corner = corner();
        boolean square = regionsIn(corner) > 0;
        boolean decimals = header.stream().flatMap(field -> TableNumber.of(field).stream())
                .anyMatch(number -> !number.digits().matches("\\d+"));
        if (decimals || !square && new Cells(headerLine, header).hasNumber()) {
            throw wrong(headerLine, "the header row is missing. Add one above the data, such as from,to,rtt_ms.");
        }
        Optional<PairColumns> pairs;
        try {
            pairs = PairColumns.of(names(this::hasRoundTrips), names(this::isText), square);
        } catch (IllegalArgumentException unclear) {
            pairs = PairColumns.inUsualOrder(names(column -> true), names(this::isText));
            if (pairs.isEmpty()) {
                throw wrong(headerLine, unclear.getMessage());
            }
        }
        if (pairs.isPresent()) {
            pairs(pairs.get());
        } else {
            square(corner);
        }
    }

    /** Monitoring gives delays of one way, losses and distances in tables of the same form. */
    private void refuseOthers() {
        List<String> texts = Stream.concat(matrix.comments().stream(), header.stream().limit(1)).toList();
        texts.stream().filter(Title::isOneWay).findFirst().ifPresent(text -> {
            throw wrong(headerLine, "'" + text + "' indicates one-way delays, but a matrix must contain RTTs."
                    + " Put these values under 'oneWay'"
                    + " in the topology file.");
        });
        if (Stream.concat(texts.stream(), header.stream()).noneMatch(text -> ColumnName.of(0, text).speaksOfTime())) {
            texts.stream().filter(text -> ColumnName.of(0, text).isOther()).findFirst().ifPresent(text -> {
                throw wrong(headerLine, "'" + text
                        + "' does not look like an RTT. If the values are RTTs, rename their column (or the"
                        + " top-left cell of a matrix) to rtt_ms.");
            });
        }
    }

    /** The column with the names of the rows: that with most regions of the header, or else the first without numbers. */
    private int corner() {
        return names(column -> true).stream().map(ColumnName::column).max(Comparator.comparing(this::regionsIn)
                .thenComparing(column -> !isNumeric(column)).thenComparing(Comparator.reverseOrder())).orElse(0);
    }

    private long regionsIn(int column) {
        Set<String> regions = new HashSet<>(header);
        regions.remove(header.get(column));
        return data.stream().map(row -> row.at(column)).distinct()
                .filter(name -> !isNothing(name) && regions.contains(name)).count();
    }

    private List<ColumnName> names(IntPredicate which) {
        return IntStream.range(0, header.size()).filter(which)
                .mapToObj(column -> ColumnName.of(column, header.get(column))).toList();
    }

    private boolean isNumeric(int column) {
        return data.stream().anyMatch(row -> TableNumber.of(row.at(column)).isPresent());
    }

    /** Whether it has numbers, or should have: an empty column of averages does not make the lowest ones right. */
    private boolean hasRoundTrips(int column) {
        return isNumeric(column) || !isText(column) && ColumnName.of(column, header.get(column)).isClear();
    }

    private boolean isText(int column) {
        return !isNumeric(column) && data.stream().anyMatch(row -> !isNothing(row.at(column)));
    }

    private void pairs(PairColumns columns) {
        int units = IntStream.range(0, header.size()).filter(column -> UNITS.matcher(header.get(column)).matches())
                .findFirst().orElse(header.size());
        ColumnName name = withUnit(columns.value().column(), columns.value().column());
        Optional<String> unit = named(name::unit).or(this::unitOfTitles);
        if (unit.isEmpty() && !name.isKnown() && units == header.size()) {
            throw wrong(headerLine, name.strange().getMessage());
        }
        for (Cells row : data) {
            String from = row.at(columns.from().column());
            String to = row.at(columns.to().column());
            if (TOTALS.contains(from.toLowerCase(Locale.ROOT)) && to.isEmpty()) {
                continue;
            }
            if (from.isEmpty() || to.isEmpty()) {
                throw wrong(row.line(), "a region name is missing. Each row needs two region names and an RTT.");
            }
            put(row.line(), from, to, row.at(name.column()),
                    row.at(units).isEmpty() ? unit : Optional.of(unitOfRow(row.line(), row.at(units))));
        }
    }

    /** Another column without numbers that is no region is a remark. */
    private void square(int corner) {
        Optional<String> unit = named(withUnit(corner, header.size() - 1)::unitOfCorner).or(this::unitOfTitles);
        Set<String> sources = new HashSet<>();
        data.forEach(row -> sources.add(row.at(corner)));
        for (Cells row : data) {
            if (row.at(corner).isEmpty()) {
                throw wrong(row.line(), "this row has no region name. Put the source region in the first column.");
            }
            for (int column = 0; column < header.size(); column++) {
                if (column != corner && !header.get(column).isEmpty()
                        && (isNumeric(column) || sources.contains(header.get(column)))) {
                    put(row.line(), row.at(corner), header.get(column), row.at(column), unit);
                }
            }
        }
    }

    private String unitOfRow(int line, String field) {
        String unit = withoutBrackets(field).replace(".", "");
        if (!ColumnName.isUnit(unit)) {
            throw wrong(line, "unknown time unit '" + field + "'. Use ms, us or s.");
        }
        return unit;
    }

    private Optional<String> named(Supplier<Optional<String>> unit) {
        try {
            return unit.get();
        } catch (IllegalArgumentException unclear) {
            throw wrong(headerLine, unclear.getMessage());
        }
    }

    /** The name of a column with the unit that stands below the header. */
    private ColumnName withUnit(int column, int numbers) {
        String unit = withoutBrackets(below.at(numbers));
        String name = header.isEmpty() ? "" : header.get(column);
        return ColumnName.of(column, ColumnName.isUnit(unit) ? name + " (" + unit + ")" : name);
    }

    private Optional<String> unitOfTitles() {
        double largest = data.stream().flatMap(row -> row.fields().stream().skip(1))
                .flatMap(field -> TableNumber.of(field).filter(found -> found.fits(mark)).stream())
                .mapToDouble(found -> found.value(mark)).max().orElse(0);
        return matrix.comments().stream()
                .flatMap(text -> named(() -> Title.unit(text, MOST_MILLIS / largest)).stream()).findFirst();
    }

    private void put(int line, String from, String to, String field, Optional<String> unit) {
        Optional<TableNumber> number = TableNumber.of(field).filter(found -> found.fits(mark));
        if (isNothing(field) || from.equals(to) && number.isEmpty()) {
            matrix.unmeasured(from, to);
            return;
        }
        double millis = number.map(found -> found.value(mark) * TimeUnits
                .nanos(found.unit().isEmpty() ? unit.orElse("ms") : found.unit()).doubleValue() / 1e6)
                .orElse(Double.NaN);
        if (!(millis >= 0 && millis <= MOST_MILLIS)) {
            String told = number.filter(found -> found.unit().isEmpty()).flatMap(found -> unit).map(" "::concat)
                    .orElse("");
            throw wrong(line, "invalid RTT '" + field + told + "' from " + from + " to " + to
                    + ". Use a number of milliseconds from 0 to " + (long) MOST_MILLIS
                    + (BELOW.matcher(field).matches() ? ", such as 0.5." : "."));
        }
        boolean thousandths = TimeUnits.nanos(number.get().unit().isEmpty() ? unit.orElse("ms") : number.get().unit())
                .longValue() < 1_000_000;
        if (thousandths && number.get().digits().matches(".*[.,].*")) {
            certain |= !EITHER.matcher(number.get().digits()).matches();
            doubt = doubt.or(() -> Optional.of(wrong(line, "'" + field + "' is ambiguous: it can contain a"
                    + " thousands or a decimal separator. Write numbers like 24500"
                    + " or 24.5.")));
        }
        unitTold |= unit.isPresent() || !number.get().unit().isEmpty();
        longest = from.equals(to) ? longest : Math.max(longest, millis);
        matrix.put(from, to, millis, line);
    }

    private ProfileException wrong(int line, String message) {
        return new ProfileException(sheet.file(), line, message);
    }
}
