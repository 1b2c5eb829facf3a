package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ExposureRecord.Observed;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the elections of the user's own cluster say about one configuration of the same product. They give the rate of
 * the same timeouts, an upper bound for longer ones, and a lower bound for shorter ones.
 *
 * @param timeout the minimum election timeout of the user's cluster
 */
public record ObservedRate(Observed count, long timeout, Cell cell) {
    /** Returns nothing unless the count's product and timeouts are certain. */
    public static Optional<ObservedRate> of(RunHeader run, Cell cell) {
        return topology(run, cell).stream().flatMap(topology -> topology.observed().stream())
                .filter(count -> !run.leaderless(cell) && applies(count, run, cell)).findFirst()
                .flatMap(count -> timeout(count, run, cell).map(timeout -> new ObservedRate(count, timeout, cell)));
    }

    private static Optional<WorldRecord> topology(RunHeader run, Cell cell) {
        return run.worlds().stream().filter(one -> one.name().equals(cell.world())).findFirst();
    }

    private static boolean applies(Observed count, RunHeader run, Cell cell) {
        if (count.system().isEmpty()) {
            return run.cells().stream().map(RunHeader.PlannedCell::cell)
                    .allMatch(other -> run.sameProduct(cell, other) || other.yardstick() && !cell.yardstick());
        }
        return settings(run, cell).flatMap(one -> Stream.of(one.system().replaceFirst("\\+.*", ""), one.timersOf()))
                .anyMatch(count.system()::equalsIgnoreCase);
    }

    private static Stream<Cell> settings(RunHeader run, Cell cell) {
        return run.cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(other -> other.world().equals(cell.world()) && run.sameProduct(cell, other));
    }

    /** Only a tested configuration can tell what a product's own settings mean. */
    private static Optional<Long> timeout(Observed count, RunHeader run, Cell cell) {
        if (count.minimum() > 0) {
            return Optional.of(count.minimum());
        }
        if (count.timeouts().equals("default")) {
            return DefaultTimeout.of(run, cell).filter(timeout -> timeout != DefaultTimeout.UNKNOWN);
        }
        List<Long> matches = settings(run, cell).filter(one -> terms(one.timeouts().terms() + "+"
                + run.system(one).map(system -> system.settings().get(one.timeouts().label())).orElse(""))
                .containsAll(terms(count.timeouts()))).map(one -> one.timeouts().least()).distinct().toList();
        return matches.stream().findFirst().filter(any -> matches.size() == 1);
    }

    private static List<String> terms(String text) {
        return List.of(text.replace(" = ", "=").split("(\\+|\\s|--)+"));
    }

    /** Returns 0 if the configuration has the cluster's timeouts, 1 if it has longer ones, and -1 otherwise. */
    public int order() {
        return Long.signum(cell.timeouts().least() - timeout);
    }

    /** Returns a count's elections in a period of this many nanoseconds, with their exact Poisson interval. */
    public static Estimate elections(Observed count, double period) {
        Rate rate = Rate.of(count.elections(), count.period());
        double days = period / Forecast.DAY;
        return new Estimate(days * rate.perDay(), false, days * rate.dailyInterval().low(),
                days * rate.dailyInterval().high(), count.elections());
    }

    /** Returns what follows for the configuration's elections a day. */
    public Estimate daily() {
        Estimate own = elections(count, Forecast.DAY);
        return new Estimate(own.value(), order() < 0, order() > 0 ? 0 : own.low(),
                order() < 0 ? Double.POSITIVE_INFINITY : own.high(), own.n());
    }

    /** Returns whether the count exceeds a forecast for the same or shorter timeouts, so that a cause is missing. */
    public static boolean refutes(Run run, Cell cell) {
        return of(run.header(), cell).filter(rate -> rate.exceedsForecast(run)).isPresent();
    }

    private boolean exceedsForecast(Run run) {
        WorldRecord topology = topology(run.header(), cell).orElseThrow();
        return settings(run.header(), cell).filter(one -> one.timeouts().least() <= timeout)
                .flatMap(one -> Forecast.of(topology, Tolerances.of(run, one).reported(), any -> Sample.EMPTY, false)
                        .stream())
                .anyMatch(forecast -> forecast.count(count.period()).high() < count.elections());
    }
}
