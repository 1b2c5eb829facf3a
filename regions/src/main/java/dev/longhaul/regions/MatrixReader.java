package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a file of measurements into a matrix. The file is the output of a tool, or has tables of three shapes: a square
 * (the first row names the destinations, the first column the sources), a list with a pair in each row, or an export
 * with a time in each row and a column for each pair.
 */
final class MatrixReader {
    private static final int MOST_LINES = 1_000_000;
    private static final int HEADER_LINES = 20;
    /** Common names of numbers that are neither an RTT nor loss. */
    private static final Pattern NOT_LOSS = Pattern.compile("(.* )?(id|index|n|no|nr|number|row|hop|port|samples?|count"
            + "|pings|probes|size|distance|miles|bandwidth|[kmg]bps|[kmg]bit|mtu|year|month|week|day|hour)( .*)?");

    private final Table table;
    private final Matrix matrix;
    private final MatrixFile file;
    private final RttValues values;
    private final Optional<ColumnName> time;
    private final LossColumns loss;

    private MatrixReader(Table table, RttValues values, Matrix matrix) {
        this.matrix = matrix;
        this.table = table;
        this.file = table.file();
        this.values = values;
        this.time = table.named("time").or(() -> table.names(table::hasTimes).stream()
                .max(Comparator.comparing((ColumnName name) -> table.data().get(0).at(name.column()).contains(":"))
                        .thenComparing(name -> -name.column())));
        this.loss = new LossColumns(table, table.names(column -> !table.isText(column)), matrix);
    }

    static Matrix read(ProfileFiles.Found found) {
        Matrix matrix = new Matrix();
        read(MatrixFile.plain(found, found.label(), List.of()), matrix);
        return matrix;
    }

    static void read(MatrixFile file, Matrix matrix) {
        matrix.addFile(file.label());
        List<PingRun> runs = Timestamps.read(file, matrix, times -> ToolOutput.runs(file, times));
        if (quotesTool(file, runs, matrix) || !ToolReader.read(file, runs, matrix)) {
            readTables(file, matrix);
        }
    }

    /** Whether the file is a table of the topology's sites, and has a tool's output only in a title or a note. */
    private static boolean quotesTool(MatrixFile file, List<PingRun> runs, Matrix matrix) {
        if (file.found().large().isPresent()
                || (runs.isEmpty() ? !file.found().text().contains(" rtt: ") : !runs.get(0).origin.isEmpty())) {
            return false;
        }
        boolean header = file.found().text().lines().limit(HEADER_LINES)
                .filter(line -> !line.startsWith(ToolOutput.MTR_CSV))
                .anyMatch(line -> new TableRow(0, List.of(line.split("[,;\t|]"))).isHeaderOfPairs());
        if (file.option("from").isPresent() && !header) {
            return false;
        }
        try {
            Matrix trial = new Matrix();
            readTables(file, trial);
            return file.sites().stream().filter(trial::has).count() > 1;
        } catch (ProfileException noTable) {
            return false;
        }
    }

    private static void readTables(MatrixFile file, Matrix matrix) {
        if (file.found().text().lines().count() > MOST_LINES) {
            throw file.error(MOST_LINES + 1, "the file has more than " + MOST_LINES + " lines. Use a shorter period.");
        }
        boolean empty = true;
        boolean otherUnit = false;
        for (Table table : Table.all(file)) {
            table.titles().forEach(matrix::comment);
            RttValues values = new RttValues(table, matrix);
            if (!table.data().isEmpty()) {
                new MatrixReader(table, values, matrix).read();
            }
            values.checkUnit(otherUnit);
            empty &= values.isEmpty();
            otherUnit |= values.hasOtherUnit();
        }
        if (empty) {
            throw file.error(1, "no RTTs found. The file needs a header row such as from,to,rtt_ms, followed by rows"
                    + " with an RTT in milliseconds. Separate fields with commas, semicolons or tabs. Longhaul also"
                    + " reads the English output of ping, fping -c, mtr --report or --csv, and consul rtt.");
        }
    }

    private void read() {
        if (table.named("rtt").isEmpty()) {
            refuseOthers();
        }
        int corner = corner();
        boolean square = regionsIn(corner) > 0;
        boolean decimals = table.header().fields().stream().flatMap(field -> TableNumber.of(field).stream())
                .anyMatch(number -> !number.digits().matches("\\d+"));
        if (decimals || !square && table.header().hasNumber()) {
            throw table.error("the header row is missing. Add one above the data, such as from,to,rtt_ms.");
        }
        List<ColumnName> numbers = table.names(column -> table.hasRoundTrips(column) && (square || isFree(column)));
        List<ColumnName> texts = table.names(column -> table.isText(column) && (square || isFree(column)));
        try {
            if (!square && time.isPresent() && texts.isEmpty() && readColumnsOfPairs()) {
                return;
            }
            if (!square && texts.size() == 1 && readColumnOfArrows(texts.get(0), numbers)) {
                return;
            }
            if (Stream.of("from", "to", "rtt")
                    .anyMatch(key -> file.option(key).isPresent() || file.columns().containsKey(key))) {
                readNamed(numbers, texts);
                return;
            }
            Optional<PairColumns> pairs = pairColumns(numbers, texts, square);
            if (pairs.isPresent()) {
                readList(pairs.get().value(), List.of(pairs.get().from(), pairs.get().to()),
                        row -> row.at(pairs.get().from().column()), row -> row.at(pairs.get().to().column()));
            } else if (!square && time.filter(name -> name.column() == corner).isPresent()) {
                throw table.error("cannot determine the pair of sites of each column. Name the columns like 'a -> b'."
                        + " Or, if all were measured from one site, "
                        + file.fix("from: SITE, hosts: {COLUMN: SITE}"));
            } else {
                readSquare(corner);
            }
        } catch (IllegalArgumentException unclear) {
            throw table.error(unclear.getMessage() + " Or " + file.fix(texts.isEmpty() && time.isPresent()
                    ? "from: SITE, to: SITE, columns: {rtt: NAME}"
                    : "columns: {from: NAME, to: NAME, rtt: NAME}"));
        }
    }

    /** Whether a column may have sites or RTTs. */
    private boolean isFree(int column) {
        return !loss.uses(column) && time.filter(name -> name.column() == column).isEmpty() && !table.hasTimes(column);
    }

    /** Monitoring exports one-way delays, loss and distances in tables of the same form. */
    private void refuseOthers() {
        List<String> header = table.header().fields();
        List<String> texts = Stream.concat(table.titles().stream(), header.stream().limit(1)).toList();
        texts.stream().filter(Title::isOneWay).findFirst().ifPresent(text -> {
            throw table.error("'" + text + "' indicates one-way delays, but a matrix must contain RTTs."
                    + " Put these values under 'oneWay' in the topology file.");
        });
        if (Stream.concat(texts.stream(), header.stream()).noneMatch(text -> ColumnName.of(0, text).speaksOfTime())) {
            texts.stream().filter(text -> ColumnName.of(0, text).isOther()).findFirst().ifPresent(text -> {
                throw table.error("'" + text + "' does not look like an RTT. If the values are RTTs, rename their"
                        + " column (or the top-left cell of a matrix) to rtt_ms.");
            });
        }
    }

    /** The column that names the rows: the one with the most regions of the header, or the first without numbers. */
    private int corner() {
        return table.names(column -> true).stream().map(ColumnName::column).max(Comparator.comparing(this::regionsIn)
                .thenComparing(column -> !table.isNumeric(column)).thenComparing(Comparator.reverseOrder())).orElse(0);
    }

    private long regionsIn(int column) {
        Set<String> regions = new HashSet<>(table.header().fields());
        regions.remove(table.header().at(column));
        return table.data().stream().map(row -> row.at(column))
                .filter(name -> regions.contains(name) && !TableRow.isNothing(name)).distinct().count();
    }

    private Optional<PairColumns> pairColumns(List<ColumnName> numbers, List<ColumnName> texts, boolean square) {
        try {
            return PairColumns.of(numbers, texts, square, this::hasUnit);
        } catch (IllegalArgumentException unclear) {
            return Optional.of(PairColumns.inUsualOrder(table.names(column -> true), table.names(table::isText))
                    .filter(usual -> time.isEmpty() || time.get().column() > 1)
                    .orElseThrow(() -> unclear));
        }
    }

    private boolean hasUnit(ColumnName name) {
        return values.withUnit(name, name.column()).words().stream().anyMatch(ColumnName::isUnit)
                || table.hasUnits(name.column());
    }

    /** Reads a list for which the topology file names a site or a column. */
    private void readNamed(List<ColumnName> numbers, List<ColumnName> texts) {
        List<ColumnName> free = new ArrayList<>(texts);
        List<ColumnName> ends = new ArrayList<>();
        List<Function<TableRow, String>> sites = new ArrayList<>();
        List<String> roles = List.of("from", "to");
        List<Optional<ColumnName>> found = roles.stream()
                .map(role -> table.named(role).or(() -> PairColumns.end(texts, role))).toList();
        found.forEach(column -> column.ifPresent(free::remove));
        long open = roles.stream()
                .filter(role -> found.get(roles.indexOf(role)).isEmpty() && file.option(role).isEmpty())
                .count();
        if (open > 0 && open != free.size()) {
            throw new IllegalArgumentException("cannot determine which columns contain the region names."
                    + " Name them 'from' and 'to'.");
        }
        for (String role : roles) {
            Optional<ColumnName> column = found.get(roles.indexOf(role));
            if (file.option(role).isPresent()) {
                column.filter(name -> table.data().stream().map(row -> row.at(name.column())).distinct().count() > 1)
                        .ifPresent(name -> {
                            throw table.error("the topology file sets '" + role + "' to one site, but the column '"
                                    + name.text() + "' names several. Remove '" + role + "'.");
                        });
                sites.add(row -> file.options().get(role));
            } else {
                ColumnName name = column.orElseGet(() -> free.remove(0));
                ends.add(name);
                sites.add(row -> row.at(name.column()));
            }
        }
        readList(rtt(numbers.stream().filter(name -> !ends.contains(name)).toList()), ends, sites.get(0), sites.get(1));
    }

    private ColumnName rtt(List<ColumnName> numbers) {
        return table.named("rtt").orElseGet(() -> PairColumns.value(numbers, this::hasUnit));
    }

    /** Reads a list that names each pair in one field. Returns false if this column does not. */
    private boolean readColumnOfArrows(ColumnName column, List<ColumnName> numbers) {
        Function<TableRow, Optional<RegionPair>> pair = row -> PairHeaders.pair(row.at(column.column()));
        if (!table.data().stream().map(pair).allMatch(Optional::isPresent)) {
            return false;
        }
        readList(rtt(numbers), List.of(column), row -> pair.apply(row).orElseThrow().from(),
                row -> pair.apply(row).orElseThrow().to());
        return true;
    }

    private void readList(ColumnName rtt, List<ColumnName> ends, Function<TableRow, String> from,
            Function<TableRow, String> to) {
        new PairList(table, matrix, values, time, loss, rtt).read(from, to);
        if (!loss.isPresent() && table.named("rtt").isEmpty()) {
            table.names(this::isFree).stream()
                    .filter(name -> name.column() != rtt.column() && !ends.contains(name) && !name.speaksOfTime())
                    .forEach(name -> doubtIfLoss(name, "If it does, "
                            + file.fix("columns: {loss: \"" + name.text() + "\"}")
                            + ". If not, write columns: {rtt: \"" + table.header().at(rtt.column()) + "\"} there."));
        }
    }

    /** A loss column in another language looks like any other column of numbers, so the user has to decide. */
    private void doubtIfLoss(ColumnName name, String fix) {
        if (mayBeLoss(name)) {
            String header = table.header().at(name.column());
            matrix.doubt(file.label(), table.header().line(), header, "the column '" + header + "' is ambiguous: it"
                    + " can give packet loss, or something else. " + fix);
        }
    }

    private boolean mayBeLoss(ColumnName name) {
        List<String> fields = table.data().stream().map(row -> row.at(name.column())).toList();
        if (LossColumns.isLoss(name)) {
            return !fields.stream().allMatch(TableRow::isNothing);
        }
        if (table.isText(name.column()) || NOT_LOSS.matcher(name.phrase()).matches()) {
            return false;
        }
        if (name.isOther() && !name.text().contains("%")) {
            return false;
        }
        return fields.stream().anyMatch(field -> field.chars().anyMatch(c -> c >= '1' && c <= '9'));
    }

    /** Returns false if no column names a pair. */
    private boolean readColumnsOfPairs() {
        if (file.columns().keySet().stream().anyMatch(role -> !role.equals("time"))) {
            return false; // a named column would apply to every pair
        }
        Map<RegionPair, List<ColumnName>> pairs = PairHeaders.of(file,
                table.names(column -> column != time.orElseThrow().column()));
        pairs.forEach((pair, columns) -> {
            LossColumns lossOfPair = new LossColumns(table, columns, matrix);
            ColumnName rtt = PairColumns.value(columns, this::hasUnit);
            new PairList(table, matrix, values, time, lossOfPair, rtt).read(pair);
            columns.stream().filter(name -> !lossOfPair.isPresent() && !name.equals(rtt) && !name.isKnown())
                    .forEach(name -> doubtIfLoss(name, "If it does, name it like 'a -> b loss %'. If not, remove it."));
        });
        return !pairs.isEmpty();
    }

    /** A column without numbers whose name is not a region holds remarks. */
    private void readSquare(int corner) {
        TableRow header = table.header();
        Optional<String> unit = values
                .unit(values.withUnit(ColumnName.of(corner, header.at(corner)), header.width() - 1)::unitOfCorner);
        Set<String> sources = new HashSet<>();
        table.data().forEach(row -> sources.add(row.at(corner)));
        for (TableRow row : table.data()) {
            if (row.at(corner).isEmpty()) {
                throw file.error(row.line(), "this row has no region name. Put the source region in the first column.");
            }
            for (int column = 0; column < header.width(); column++) {
                if (column == corner || header.at(column).isEmpty()
                        || !table.isNumeric(column) && !sources.contains(header.at(column))) {
                    continue;
                }
                RegionPair pair = new RegionPair(file.site(row.at(corner)), file.site(header.at(column)));
                double millis = values.millis(row.line(), pair, row.at(column), unit, false);
                if (TableRow.isNothing(row.at(column))) {
                    values.addEmpty(pair);
                } else if (Double.isNaN(millis)) {
                    values.addFailed(row.line(), pair, row.at(column));
                } else {
                    values.add(pair, new Samples(file.label(), row.line(), false).add(Sample.value(millis)));
                }
            }
        }
    }
}
