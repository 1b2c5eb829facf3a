package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads one RTT column of a table, row by row: one value for each pair, or many samples. */
final class PairList {
    private static final Pattern UNITS = Pattern
            .compile("(?i)(.*[_ ])?(units?|unit\u00e9|uom|einheit|measure)([_ ].*)?");
    private static final Set<String> TOTALS = Set.of("total", "sum", "average", "avg", "mean", "min", "max");
    /** Without times, fewer rows of a pair may be a mistake rather than samples. */
    private static final int LEAST_REPEATS = 3;
    private static final Pattern HOP = Pattern.compile("hop( (no|nr|num|number|index|id))?");

    private final Table table;
    private final Matrix matrix;
    private final RttValues values;
    private final Optional<ColumnName> time;
    private final LossColumns loss;
    private final ColumnName rtt;
    private final int unitColumn;
    private final Optional<String> unit;
    private final boolean single;
    /** The columns that give a row's time: the time column, after a date column if there is one. */
    private final List<ColumnName> timeColumns = new ArrayList<>();

    PairList(Table table, Matrix matrix, RttValues values, Optional<ColumnName> time, LossColumns loss,
            ColumnName column) {
        this.matrix = matrix;
        this.table = table;
        this.values = values;
        this.time = time;
        this.loss = loss;
        rtt = values.withUnit(column, column.column());
        unitColumn = table.names(index -> UNITS.matcher(table.header().at(index)).matches()).stream()
                .map(ColumnName::column).findFirst().orElse(table.header().width());
        unit = values.unit(rtt::unit);
        single = !rtt.isTypical() && !rtt.isSpread();
        time.filter(name -> !Timestamps.showsDate(first(name)))
                .flatMap(name -> table.names(table::hasTimes).stream()
                        .filter(other -> !other.equals(name) && !first(other).contains(":")).findFirst())
                .ifPresent(timeColumns::add);
        time.ifPresent(timeColumns::add);
        if (unit.isEmpty() && !rtt.isKnown() && unitColumn == table.header().width()
                && !table.hasUnits(rtt.column())) {
            throw values.unknownUnit(rtt.strange().getMessage());
        }
    }

    /** Reads a table in which each row names its pair. */
    void read(Function<TableRow, String> from, Function<TableRow, String> to) {
        Map<RegionPair, List<TableRow>> pairs = new LinkedHashMap<>();
        Map<RegionPair, RegionPair> spellings = new HashMap<>();
        for (TableRow row : table.data()) {
            RegionPair pair = new RegionPair(from.apply(row), to.apply(row));
            if (pair.to().isEmpty() && TOTALS.contains(pair.from().toLowerCase(Locale.ROOT))) {
                continue;
            }
            if (pair.from().isEmpty() || pair.to().isEmpty()) {
                throw table.file().error(row.line(),
                        "a region name is missing. Each row needs two region names and an RTT.");
            }
            pairs.computeIfAbsent(spellings.computeIfAbsent(Matrix.pair(pair.from(), pair.to()), key -> pair),
                    key -> new ArrayList<>()).add(row);
        }
        table.names(table::isNumeric).stream().filter(name -> HOP.matcher(name.phrase()).matches()).findFirst()
                .ifPresent(hop -> pairs.replaceAll((pair, rows) -> lastHops(rows, hop)));
        boolean log = time.isPresent()
                ? pairs.values().stream().anyMatch(rows -> rows.size() > 1)
                : pairs.values().stream().allMatch(rows -> rows.size() >= LEAST_REPEATS);
        pairs.forEach((pair, rows) -> {
            RegionPair sites = new RegionPair(table.file().site(pair.from()), table.file().site(pair.to()));
            if (log) {
                if (rows.stream().map(row -> millis(sites, row, true)).filter(Double::isFinite).distinct()
                        .count() > 1) {
                    refuseCategories(rows);
                }
                readLog(sites, rows);
            } else {
                rows.forEach(row -> readValue(sites, row));
            }
        });
    }

    /** A trace has a row for each router on the path. Only its last row measures the target. */
    private List<TableRow> lastHops(List<TableRow> rows, ColumnName column) {
        double[] hops = rows.stream().mapToDouble(
                row -> table.number(row.at(column.column())).map(hop -> hop.value(table.mark())).orElse(0.0)).toArray();
        List<TableRow> last = new ArrayList<>();
        for (int start = 0, end = 1; end <= hops.length; end++) {
            if (end == hops.length || hops[end] < hops[end - 1]) {
                double target = hops[end - 1];
                IntStream.range(start, end).filter(i -> hops[i] == target).mapToObj(rows::get).forEach(last::add);
                start = end;
            }
        }
        if (last.size() < rows.size()) {
            matrix.note("used only the last hop of each trace in " + table.file().name());
        }
        return last;
    }

    private String first(ColumnName column) {
        return table.data().get(0).at(column.column());
    }

    private String timeOf(TableRow row) {
        return timeColumns.stream().map(name -> row.at(name.column())).collect(Collectors.joining(" "));
    }

    /** Reads a column that belongs to one pair. Exports leave a field empty when another pair was sampled. */
    void read(RegionPair pair) {
        readLog(pair, table.data().stream().filter(row -> !TableRow.isNothing(row.at(rtt.column()))).toList());
    }

    private void readValue(RegionPair pair, TableRow row) {
        double millis = millis(pair, row, false);
        if (Double.isNaN(millis)) {
            values.addFailed(row.line(), pair, row.at(rtt.column()));
        } else {
            values.add(pair, new Samples(table.file().label(), row.line(), false)
                    .add(loss.sample(pair, row, Double.NaN, millis, false)));
        }
    }

    private void readLog(RegionPair pair, List<TableRow> rows) {
        if (rows.isEmpty()) {
            values.addFailed(table.header().line(), pair, "");
            return;
        }
        Samples samples = new Samples(table.file().label(), rows.get(0).line(), true);
        double[] times = Timestamps.read(table.file(), matrix,
                reader -> rows.stream().mapToDouble(row -> reader.find(row.line(), timeOf(row))).toArray());
        for (TableRow row : rows) {
            double seconds = times[samples.all().size()];
            double at = Double.isNaN(seconds) ? samples.all().size() * table.file().interval() : seconds;
            samples.add(loss.sample(pair, row, at, millis(pair, row, true), single));
        }
        samples.sortByTime();
        values.add(pair, samples);
    }

    /** Rows of one pair and one time are not samples if another column, such as a statistic's name, differs. */
    private void refuseCategories(List<TableRow> rows) {
        List<ColumnName> others = table.names(column -> column != rtt.column() && !loss.uses(column)).stream()
                .filter(name -> table.isText(name.column()) || !name.isOther() && !name.speaksOfTime()).toList();
        Map<String, TableRow> seen = new HashMap<>();
        for (TableRow row : rows) {
            TableRow before = seen.putIfAbsent(timeOf(row), row);
            for (ColumnName other : before == null ? List.<ColumnName>of() : others) {
                if (!before.at(other.column()).equals(row.at(other.column()))) {
                    throw table.file().error(row.line(), "this row and line " + before.line() + " give the same pair"
                            + " with different values of '" + other.text() + "', so they may measure different things."
                            + " Keep only the rows with RTTs. Or, if that column orders the samples, "
                            + table.file().fix("columns: {time: \"" + other.text() + "\"}"));
                }
            }
        }
    }

    private double millis(RegionPair pair, TableRow row, boolean log) {
        String field = row.at(unitColumn);
        String own = field.isEmpty() ? "" : TableRow.withoutBrackets(field).replace(".", "");
        if (!field.isEmpty() && !ColumnName.isUnit(own)) {
            throw table.file().error(row.line(), "unknown time unit '" + field + "'. Use ms, us or s.");
        }
        double millis = values.millis(row.line(), pair, row.at(rtt.column()), own.isEmpty() ? unit : Optional.of(own),
                log);
        if (loss.isPresent() && millis > 0) {
            matrix.addDoubtful(pair, millis); // the row may give 100% loss
        }
        return millis;
    }
}
