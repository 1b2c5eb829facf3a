package dev.longhaul.results.report.distance;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Sample;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** What breaks at which distance, in sentences for whoever places nodes. */
@API(status = API.Status.INTERNAL)
public final class RoundTripWords {
    private static final double MONTH = 30;
    /** So many times the shortest wait for a leader is worth a word. */
    private static final double SLOW = 3;

    private RoundTripWords() {
    }

    public static String milliseconds(double milliseconds) {
        return Numbers.significant(milliseconds) + " ms";
    }

    /** @param simulated of one system, by round trip; at least one */
    public static String finding(List<RoundTripRow> simulated) {
        String farthest = milliseconds(simulated.get(simulated.size() - 1).roundTrip());
        Optional<RoundTripRow> lost = first(simulated, row -> !row.leads());
        Optional<RoundTripRow> nervous = first(simulated, row -> !row.calm()).filter(RoundTripRow::leads);
        List<String> parts = new ArrayList<>();
        nervous.ifPresent(row -> parts.add("from " + milliseconds(row.roundTrip())
                + " on a working leader is replaced without need, " + often(row.elections())));
        lost.ifPresent(
                row -> parts.add("from " + milliseconds(row.roundTrip()) + " on no leader lasts: nobody leads for "
                        + Numbers.percent(row.leaderless()) + " of the time"));
        slow(simulated).ifPresent(row -> parts.add(0, "from " + milliseconds(row.roundTrip())
                + " on clients wait at least " + (int) SLOW + " times as long for the next leader as at "
                + milliseconds(simulated.get(0).roundTrip())));
        if (parts.isEmpty()) {
            return "Simulated: no distance up to " + farthest
                    + " costs a working leader its place; it costs time, for each write and "
                    + "for the next leader";
        }
        return "Simulated: " + String.join("; ", parts);
    }

    private static Optional<RoundTripRow> slow(List<RoundTripRow> rows) {
        return rows.get(0).outage().flatMap(near -> first(rows, row -> row.outage()
                .filter(far -> far.beyond() || far.value() >= SLOW * near.value()).isPresent()));
    }

    private static Optional<RoundTripRow> first(List<RoundTripRow> rows, Predicate<RoundTripRow> which) {
        return rows.stream().filter(which).findFirst();
    }

    /** In the unit in which it is at least one. */
    private static String often(Rate rate) {
        if (rate.perHour() >= 1) {
            return Numbers.significant(rate.perHour()) + " times an hour there";
        }
        return rate.perDay() >= 1
                ? Numbers.significant(rate.perDay()) + " times a day there"
                : Numbers.significant(MONTH * rate.perDay()) + " times a month there";
    }

    /** How sure that is. */
    public static String evidence(List<RoundTripRow> simulated) {
        List<RoundTripRow> calm = simulated.stream().filter(RoundTripRow::calm).toList();
        if (calm.isEmpty()) {
            return "At no distance was the time without a fault free of elections.";
        }
        long watched = calm.stream().mapToLong(row -> row.elections().nanos()).min().orElseThrow();
        double most = calm.stream().mapToDouble(row -> row.elections().interval().high()).max().orElseThrow();
        String where = calm.size() == simulated.size()
                ? "At each distance"
                : "At " + calm.size() + " of " + simulated.size() + " distances";
        return where + " there was no election in " + Numbers.duration(watched)
                + " without a fault, so that there are " + Numbers.significant(24 * MONTH * most) + " a month at most.";
    }

    /** What happens to machines at any distance; empty where it does no harm. */
    public static Optional<String> pauses(List<RoundTripRow> simulated) {
        return first(simulated, row -> row.paused().hits() > 0)
                .map(row -> "But a leader whose machine stands still for "
                        + Numbers.duration(Pauses.USUAL) + " is replaced, from " + milliseconds(row.roundTrip())
                        + " on: in "
                        + row.paused().hits() + " of " + row.paused().n() + " such pauses there.");
    }

    /** What to reckon with, by the same source throughout. */
    public static String price(List<RoundTripRow> rows) {
        boolean measured = rows.get(0).measured();
        return (measured ? "On real nodes" : "In the simulation") + " a write from another region takes "
                + each(rows, RoundTripRow::far) + ". After the leader is killed, clients wait "
                + each(rows, RoundTripRow::unserved) + " for their next write (medians)"
                + (measured ? "." : "; what the product itself needs comes on top.");
    }

    private static String each(List<RoundTripRow> rows, Function<RoundTripRow, Sample> figure) {
        List<String> all = rows.stream()
                .flatMap(row -> figure.apply(row).median().stream()
                        .map(median -> value(median) + " at " + milliseconds(row.roundTrip())))
                .toList();
        return all.isEmpty() ? "a time that was not measured" : list(all);
    }

    private static String list(List<String> all) {
        return all.size() < 2
                ? String.join("", all)
                : all.stream().limit(all.size() - 1L).collect(Collectors.joining(", ")) + " and "
                        + all.get(all.size() - 1);
    }

    public static String value(Quantile quantile) {
        return (quantile.beyond() ? "over " : "") + Numbers.duration(quantile.value());
    }

    /** Elections an hour, or what the time watched leaves open. */
    public static String elections(Rate rate) {
        if (rate.nanos() == 0) {
            return "–";
        }
        return rate.events() == 0
                ? "none; at most " + small(rate.interval().high())
                : small(rate.perHour()) + " (" + small(rate.interval().low()) + "–" + small(rate.interval().high())
                        + ")";
    }

    /** Two digits, however small. */
    private static String small(double number) {
        return number >= 1 || number == 0
                ? Numbers.significant(number)
                : new BigDecimal(number).round(new MathContext(2)).stripTrailingZeros()
                        .toPlainString();
    }
}
