package dev.longhaul.regions;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which columns of a list of pairs have the two names and the round trip.
 *
 * @param from name of the column
 */
record PairColumns(ColumnName from, ColumnName to, ColumnName value) {
    private static final Set<String> FROM = Set.of("from", "source", "src", "origin", "a", "client", "node1", "site");
    private static final Set<String> TO = Set.of("to", "destination", "dest", "dst", "target", "b", "server", "node2",
            "peer");
    /** Of text beside the names. */
    private static final Set<String> BESIDE = Set.of("date", "day", "week", "month", "time", "timestamp", "when",
            "unit");
    /** Names that the questions below ask for. */
    private static final Set<String> ASKED = Set.of("rtt_ms", "rtt_us", "rtt_s", "avg_ms");

    /**
     * Looks for them.
     *
     * @param numbers columns with numbers
     * @param others columns with anything else alone
     * @param square whether rows and columns have the same names
     * @param hasUnit whether a column's name or fields give a unit of time
     * @return nothing where the table is a square
     * @throws IllegalArgumentException if it cannot be told which column is meant: with those there are
     */
    static Optional<PairColumns> of(List<ColumnName> numbers, List<ColumnName> others, boolean square,
            Predicate<ColumnName> hasUnit) {
        boolean named = numbers.stream().anyMatch(PairColumns::isNamed)
                || others.stream().anyMatch(PairColumns::isNamed);
        List<ColumnName> texts = only(others, name -> !name.isClear());
        // places may have numbers for names
        List<ColumnName> all = Stream.concat(texts.stream(), only(numbers, name -> !name.speaksOfTime()).stream())
                .toList();
        Optional<List<ColumnName>> told = ends(texts).or(() -> square || !named ? Optional.empty() : ends(all));
        if (told.isEmpty() && (square || !named && texts.size() < 2)) {
            return Optional.empty();
        }
        List<ColumnName> places = only(texts, name -> !name.has(BESIDE));
        List<ColumnName> ends = told.orElse(texts.size() == 2 ? texts : places);
        if (ends.size() != 2) {
            throw new IllegalArgumentException(texts.size() < 2
                    ? "a list of region pairs needs two columns of region names. Name them 'from' and 'to'."
                    : "cannot determine which two columns contain the region names: " + list(texts)
                            + ". Rename them to 'from' and 'to'.");
        }
        ColumnName value = value(numbers.isEmpty() ? only(others, ColumnName::isClear) : numbers, hasUnit);
        Optional<ColumnName> kind = places.stream().filter(name -> !ends.contains(name)).findFirst();
        if (kind.isPresent() && !value.speaksOfTime()) {
            throw new IllegalArgumentException(
                    "the column '" + value.text() + "' may mix RTTs with other metrics, depending on the column '"
                            + kind.get().text()
                            + "'. Keep only the rows with RTTs, and rename the value column to rtt_ms.");
        }
        return Optional.of(new PairColumns(ends.get(0), ends.get(1), value));
    }

    /**
     * Two columns of places, which may have numbers for names, and behind them one that surely is the round trip: read so since the first version.
     *
     * @param texts columns without numbers
     */
    static Optional<PairColumns> inUsualOrder(List<ColumnName> all, List<ColumnName> texts) {
        List<ColumnName> values = only(all, name -> name.column() > 1 && name.text().matches("(avg|rtt).*"));
        boolean usual = values.size() == 1 && values.get(0).isClear()
                && texts.stream().allMatch(name -> name.column() < 2)
                && only(all.subList(0, 2), name -> name.isOther() || name.speaksOfTime()).isEmpty();
        return usual ? Optional.of(new PairColumns(all.get(0), all.get(1), values.get(0))) : Optional.empty();
    }

    /** Whether its whole name says that it has times, however they are written. */
    static boolean isTime(ColumnName name) {
        return BESIDE.contains(name.phrase()) && !name.phrase().equals("unit");
    }

    /** Where their names tell them. */
    private static Optional<List<ColumnName>> ends(List<ColumnName> names) {
        Optional<ColumnName> to = end(names, "to");
        return end(names, "from").filter(from -> to.isPresent() && !from.equals(to.get()))
                .map(from -> List.of(from, to.get()));
    }

    /** @param name {@code from} or {@code to} */
    static Optional<ColumnName> end(List<ColumnName> names, String name) {
        Set<String> others = name.equals("from") ? FROM : TO;
        List<ColumnName> called = only(names, column -> column.text().equalsIgnoreCase(name));
        List<ColumnName> right = called.isEmpty() ? only(names, column -> column.has(others)) : called;
        return right.size() == 1 ? Optional.of(right.get(0)) : Optional.empty();
    }

    /** Whether it surely is the name of a column of round trips; {@code us} may be a region. */
    static boolean isNamed(ColumnName name) {
        return name.column() > 0 && name.isClear() && !ColumnName.SHORTEST.contains(name.text());
    }

    /** The typical one before any other; of a lowest and a highest none. */
    static ColumnName value(List<ColumnName> numbers, Predicate<ColumnName> hasUnit) {
        List<ColumnName> possible = only(numbers, name -> !name.isOther());
        List<ColumnName> both = only(possible, name -> !name.isOneWay());
        if (both.isEmpty() && !possible.isEmpty()) {
            throw new IllegalArgumentException("'" + possible.get(0).text()
                    + "' indicates one-way delays, but a matrix must contain RTTs. Put these values under"
                    + " 'oneWay' in the topology file.");
        }
        List<ColumnName> clear = only(both, name -> name.isClear() && !name.isSpread());
        List<List<String>> asked = clear.stream().filter(name -> ASKED.contains(name.text().toLowerCase(Locale.ROOT)))
                .map(ColumnName::subject)
                .toList();
        List<ColumnName> told = only(clear, name -> asked.isEmpty() || asked.contains(name.subject()));
        List<ColumnName> typical = only(told, ColumnName::isTypical);
        List<ColumnName> surest = typical.isEmpty() ? told : typical;
        if (surest.isEmpty() && both.size() > 1) {
            // in any language, the only column with a unit of time is the RTT
            List<ColumnName> timed = only(both, hasUnit);
            if (timed.size() == 1 && !timed.get(0).isSpread()) {
                return timed.get(0);
            }
        }
        List<ColumnName> right = surest.isEmpty() ? both : surest;
        if (right.isEmpty()) {
            throw new IllegalArgumentException(numbers.isEmpty()
                    ? "no numeric column found. Add a column named rtt_ms."
                    : "no RTT column found among " + list(numbers) + ". Name the RTT column rtt_ms.");
        }
        boolean same = !surest.isEmpty() && right.stream().map(ColumnName::subject).distinct().count() == 1
                && right.stream().map(ColumnName::words).distinct().count() == right.size();
        if (right.size() > 1 && !same) {
            throw new IllegalArgumentException(
                    "cannot determine which column contains the RTT: " + list(right)
                            + ". Rename that column to avg_ms or rtt_ms.");
        }
        return right.stream().filter(name -> name.words().contains("ms")).findFirst().orElse(right.get(0));
    }

    private static List<ColumnName> only(List<ColumnName> names, Predicate<ColumnName> which) {
        return names.stream().filter(which).toList();
    }

    private static String list(List<ColumnName> names) {
        return String.join(", ", names.stream().map(ColumnName::text).toList());
    }
}
