package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import dev.longhaul.text.yaml.ProfileException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Converts the RTT fields of one table to milliseconds, and checks that their unit is clear. */
final class RttValues {
    /** With one mark, which may be a thousands or a decimal separator. */
    private static final Pattern EITHER = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");
    /** A single ping may be far slower than any link's usual RTT. */
    private static final double MOST_PING_MILLIS = 3_600_000;

    private final Table table;
    private final Matrix matrix;
    /** The first number whose mark is ambiguous, and whether another number settles the question. */
    private Optional<ProfileException> doubt = Optional.empty();
    private boolean certain;
    /** The largest median RTT between two different sites. */
    private double longest;
    private boolean any;
    private boolean unitNamed;
    private boolean otherUnit;

    RttValues(Table table, Matrix matrix) {
        this.table = table;
        this.matrix = matrix;
    }

    /** The unit from the topology file, or else from the column's name, or else from a title. */
    Optional<String> unit(Supplier<Optional<String>> ofColumn) {
        try {
            return table.file().option("unit").or(ofColumn).or(this::unitOfTitles);
        } catch (IllegalArgumentException unclear) {
            throw unknownUnit(unclear.getMessage());
        }
    }

    ProfileException unknownUnit(String message) {
        return table.error(message + " Or, with s, ms or us as the UNIT, " + table.file().fix("unit: UNIT"));
    }

    /** The name of a column, with the unit that stands below the header in the given column. */
    ColumnName withUnit(ColumnName name, int column) {
        String unit = TableRow.withoutBrackets(table.units().at(column));
        return ColumnName.isUnit(unit) ? ColumnName.of(name.column(), name.text() + " (" + unit + ")") : name;
    }

    private Optional<String> unitOfTitles() {
        if (table.titles().isEmpty()) {
            return Optional.empty();
        }
        double largest = table.data().stream().flatMap(row -> row.fields().stream().skip(1))
                .flatMap(field -> table.number(field).stream()).mapToDouble(found -> found.value(table.mark())).max()
                .orElse(0);
        return table.titles().stream().flatMap(text -> Title.unit(text, Matrix.MOST_MILLIS / largest).stream())
                .findFirst();
    }

    /**
     * The RTT in a field. NaN if the field is empty or marks a failed ping: -1, or 0 between different sites.
     *
     * @param log whether the field is one of many samples
     */
    double millis(int line, RegionPair pair, String field, Optional<String> unit, boolean log) {
        Optional<TableNumber> number = table.number(field);
        boolean self = pair.from().equals(pair.to());
        double value = number.map(found -> found.value(table.mark())).orElse(Double.NaN);
        if (number.isEmpty() && (self || TableRow.isNothing(field)) || value == -1) {
            return Double.NaN;
        }
        if (value == 0 && !self) {
            matrix.addDoubtful(pair, 0);
            return Double.NaN;
        }
        Optional<String> own = number.map(TableNumber::unit).filter(text -> !text.isEmpty());
        double nanos = TimeUnits.nanos(own.or(() -> unit).orElse("ms")).doubleValue();
        double millis = value * nanos / 1e6;
        if (!(millis >= 0 && millis <= (log ? MOST_PING_MILLIS : Matrix.MOST_MILLIS))) {
            String shown = number.isPresent() && own.isEmpty() ? unit.map(" "::concat).orElse("") : "";
            throw table.file().error(line, "invalid RTT '" + field + shown + "' from " + pair.from() + " to "
                    + pair.to() + ". Use a number of milliseconds from 0 to " + (long) Matrix.MOST_MILLIS
                    + (TableRow.BOUND.matcher(field).matches()
                            ? ", such as 0.5."
                            : log ? ", or -1 for a failed ping." : "."));
        }
        String digits = number.get().digits();
        if (nanos < 1e6 && (digits.contains(".") || digits.contains(","))) {
            certain |= !EITHER.matcher(digits).matches();
            doubt = doubt.or(() -> Optional.of(table.file().error(line, "'" + field + "' is ambiguous: it can contain a"
                    + " thousands or a decimal separator. Write numbers like 24500 or 24.5.")));
        }
        unitNamed |= unit.isPresent() || own.isPresent();
        otherUnit |= nanos != 1e6;
        return millis;
    }

    void add(RegionPair pair, Samples samples) {
        any = true;
        if (!pair.from().equals(pair.to())) {
            longest = Math.max(longest, samples.median().orElse(0));
        }
        matrix.add(pair.from(), pair.to(), samples);
    }

    /** Adds a pair whose field has no RTT, so that an error or a note can give its line. */
    void addFailed(int line, RegionPair pair, String field) {
        any |= !TableRow.isNothing(field);
        matrix.add(pair.from(), pair.to(), new Samples(table.file().label(), line, false).add(Sample.failed(1)));
    }

    /** Adds the regions of an empty field in a square. A square often gives only one direction. */
    void addEmpty(RegionPair pair) {
        matrix.unmeasured(pair.from(), pair.to());
    }

    boolean isEmpty() {
        return !any;
    }

    /** Whether any RTT was in another unit than milliseconds. */
    boolean hasOtherUnit() {
        return otherUnit;
    }

    /** @param afterOtherUnit whether an earlier table of the file was not in milliseconds */
    void checkUnit(boolean afterOtherUnit) {
        if (doubt.isPresent() && !certain) {
            throw doubt.get();
        }
        String rename = " Rename the RTT column (or the top-left cell of a matrix) to rtt_s, rtt_ms or rtt_us.";
        if (!unitNamed) {
            RttDoubts.unit(longest).ifPresent(text -> matrix.doubt(table.file().label(), table.header().line(), "unit",
                    text + rename + " Or, with s or ms as the UNIT, " + table.file().fix("unit: UNIT")));
        }
        if (!unitNamed && longest > 0 && afterOtherUnit) {
            throw unknownUnit("this table names no unit, and the table before it is not in milliseconds." + rename);
        }
    }
}
