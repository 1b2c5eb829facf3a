package dev.longhaul.regions;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns of a table that give packet loss: a share, or the numbers of packets sent and received. */
final class LossColumns {
    /** The values of {@code lossUnit}. */
    static final List<String> UNITS = List.of("percent", "fraction", "packets");
    private static final Pattern LOSS = Pattern.compile("\\blos[st]\\b|packetloss");
    private static final Pattern PERCENT = Pattern.compile("\\b(pct|per ?cent(age)?)\\b");
    private static final Pattern FRACTION = Pattern.compile("\\b(fraction|ratio)\\b");
    private static final Pattern SENT = Pattern.compile("(packets )?(sent|transmitted)( packets)?");
    private static final Pattern RECEIVED = Pattern.compile("(packets )?received( packets)?");
    private static final double MOST_PACKETS = 1e12;

    private final Table table;
    private final Matrix matrix;
    private final Optional<ColumnName> sent;
    private final Optional<ColumnName> received;
    private final Optional<ColumnName> loss;
    private final Optional<String> unit;
    private final boolean byCounts;

    /** Finds the columns among the given ones, unless the topology file names them. */
    LossColumns(Table table, List<ColumnName> names, Matrix matrix) {
        this.matrix = matrix;
        this.table = table;
        sent = table.named("sent").or(() -> first(names, name -> SENT.matcher(name.phrase()).matches()));
        received = table.named("received").or(() -> first(names, name -> RECEIVED.matcher(name.phrase()).matches()));
        List<ColumnName> losses = names.stream().filter(LossColumns::isLoss).toList();
        loss = table.named("loss").or(() -> first(losses, name -> unitOf(name).isPresent()))
                .or(() -> losses.stream().findFirst());
        unit = table.file().option("lossUnit").or(() -> loss.flatMap(this::unitOf));
        byCounts = sent.isPresent() && received.isPresent() && table.named("loss").isEmpty();

    }

    static boolean isLoss(ColumnName name) {
        return LOSS.matcher(name.phrase()).find();
    }

    private static Optional<ColumnName> first(List<ColumnName> names, Predicate<ColumnName> which) {
        return names.stream().filter(which).findFirst();
    }

    private Optional<String> unitOf(ColumnName name) {
        if ((name.text() + table.units().at(name.column())).contains("%") || PERCENT.matcher(name.phrase()).find()) {
            return Optional.of("percent");
        }
        if (FRACTION.matcher(name.phrase()).find()) {
            return Optional.of("fraction");
        }
        return Optional.of("packets").filter(packets -> sent.isPresent() && name.phrase().matches("(packets )?lost"));
    }

    boolean uses(int column) {
        return Stream.of(sent, received, loss).flatMap(Optional::stream).anyMatch(name -> name.column() == column);
    }

    boolean isPresent() {
        return byCounts || loss.isPresent();
    }

    /**
     * The sample of a row.
     *
     * @param millis NaN if the row has no RTT
     * @param single whether the RTT column has single pings, as far as its name says
     */
    Sample sample(RegionPair pair, TableRow row, double seconds, double millis, boolean single) {
        double counted = sent.map(name -> number(pair, row, name, MOST_PACKETS)).orElse(Double.NaN);
        double pings = counted > 0 ? counted : 1;
        double share = Double.isNaN(millis) ? 1 : isPresent() ? share(pair, row, counted) : 0;
        if (Double.isNaN(share) || !isPresent() && !single) {
            return new Sample(seconds, millis, 0, 0, single && pings == 1, Double.NaN);
        }
        return new Sample(seconds, share == 1 ? Double.NaN : millis, pings, pings * share,
                single && pings == 1 && (share == 0 || share == 1), Double.NaN);
    }

    /** The share of the row's pings that were lost; NaN if the row does not say. */
    private double share(RegionPair pair, TableRow row, double counted) {
        if (byCounts) {
            double share = 1 - number(pair, row, received.get(), counted >= 0 ? counted : MOST_PACKETS) / counted;
            if (!Double.isNaN(share) || loss.isEmpty()) {
                return share;
            }
        }
        ColumnName name = loss.orElseThrow();
        String field = row.at(name.column());
        if (field.endsWith("%") || unit.equals(Optional.of("percent"))) {
            return number(pair, row, name, 100) / 100;
        }
        if (unit.equals(Optional.of("fraction"))) {
            return number(pair, row, name, 1);
        }
        double value = number(pair, row, name, counted >= 0 && unit.isPresent() ? counted : MOST_PACKETS);
        if (unit.isEmpty() && value > 0) {
            matrix.ignoreLoss(table.file().label());
            return doubt(row, name, "the column '" + name.text() + "' is ambiguous: '" + field + "' can be a"
                    + " percentage, a fraction or a number of packets. Rename the column to loss_pct or"
                    + " loss_fraction. Or, with percent, fraction or packets as the UNIT, "
                    + table.file().fix("lossUnit: UNIT"));
        }
        if (!(value > 0)) {
            return value;
        }
        if (Double.isNaN(counted)) {
            matrix.ignoreLoss(table.file().label());
            return doubt(row, name, "the column '" + name.text() + "' counts lost packets, so the loss is unknown"
                    + " without the number of packets sent. To name that column, "
                    + table.file().fix("columns: {sent: NAME}"));
        }
        return value / counted;
    }

    /** NaN for an empty field. */
    private double number(RegionPair pair, TableRow row, ColumnName name, double most) {
        String field = row.at(name.column());
        if (TableRow.isNothing(field)) {
            return Double.NaN;
        }
        // Percentages take no part in the table's choice of decimal mark, and have no thousands.
        Optional<Double> value = field.endsWith("%")
                ? TableNumber.of(field.substring(0, field.length() - 1).replace(',', '.'))
                        .filter(found -> found.fits(TableNumber.Mark.POINT))
                        .map(found -> found.value(TableNumber.Mark.POINT))
                : table.number(field).map(found -> found.value(table.mark()));
        if (value.filter(found -> found >= 0 && found <= most).isPresent()) {
            return value.get();
        }
        if (!table.file().isSite(pair.from()) || !table.file().isSite(pair.to())) {
            return Double.NaN; // no result depends on this row
        }
        return doubt(row, name, "the value '" + field + "' in the column '" + name.text() + "' does not say whether"
                + " packets were lost. Use a number from 0 to " + (long) most + ", or leave the field empty.");
    }

    private double doubt(TableRow row, ColumnName name, String message) {
        matrix.doubt(table.file().label(), row.line(), name.text(), message);
        return Double.NaN;
    }
}
