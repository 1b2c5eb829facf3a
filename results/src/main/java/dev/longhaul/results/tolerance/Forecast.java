package dev.longhaul.results.tolerance;

import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.WeightedCount;
import dev.longhaul.results.measure.summary.Estimate;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.tolerance.Cost.Bound;
import dev.longhaul.results.tolerance.Cost.Expected;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.PoissonDistribution;
import org.apiguardian.api.API;

/**
 * The elections and the write downtime that a configuration can expect from a topology's exposure. The estimates take
 * every node as equally likely to lead. The intervals cover the sampling error of measured rates, the interval of each
 * tolerance, the error of the mean downtimes, and the best and the worst site for the leader.
 */
@API(status = API.Status.INTERNAL)
public final class Forecast {
    public static final double DAY = 86_400e9;
    public static final double YEAR = 365.25 * DAY;
    public static final double MONTH = YEAR / 12;
    private static final double TAIL = 0.025;
    /** The two-sided 95% quantile of the normal distribution, and the upper bound of a Poisson count of 0. */
    private static final double Z = 1.96;
    private static final double UNSEEN = 3.69;
    /** In days. A longer recording is no useful advice. */
    private static final double MAX_EXTENSION = 10_000;

    private final WorldRecord topology;
    private final Effects effects;
    private final Map<DisturbanceKind, Cost> costs = new EnumMap<>(DisturbanceKind.class);
    private final Map<TrialKind, Estimate> failovers = new EnumMap<>(TrialKind.class);
    private final List<Tolerance> tolerances;
    private final Function<TrialKind, Sample> downtimes;
    /** The result of one disturbance of each bin, and the bins' rates, in the order of the exposure. */
    private final List<Term> terms = new ArrayList<>();
    private final Expected yearly;

    /** @param weight the events a year that one counted event stands for */
    private record Term(double count, double weight, boolean measured, Expected each) {}

    /** @param downtimes the write downtime after each kind of real failure */
    public Forecast(WorldRecord topology, List<Tolerance> tolerances, Function<TrialKind, Sample> downtimes) {
        this.topology = topology;
        this.tolerances = tolerances;
        this.downtimes = downtimes;
        effects = new Effects(topology);
        tolerances.forEach(one -> costs.put(one.kind(), new Cost(one)));
        topology.failures().stream().filter(rate -> !downtimes.apply(rate.kind()).isEmpty())
                .forEach(rate -> failovers.put(rate.kind(), Cost.mean(downtimes.apply(rate.kind()))));
        List<String> sites = effects.leaderSites();
        for (Series series : topology.disturbances()) {
            for (Bin bin : series.bins()) {
                Expected each = Expected.ZERO;
                for (String site : sites) {
                    each = each.plus(expected(series, bin, site, Bound.BEST), 1.0 / sites.size());
                }
                terms.add(new Term(bin.count(), YEAR / series.period(), series.measured(), each));
            }
        }
        yearly = terms.stream().reduce(Expected.ZERO, (sum, term) -> sum.plus(term.each, term.count * term.weight),
                (a, b) -> a.plus(b, 1));
    }

    /** Returns a forecast if the topology lists disturbances, and the configuration has a tolerance. */
    public static Optional<Forecast> of(WorldRecord topology, List<Tolerance> tolerances,
            Function<TrialKind, Sample> downtimes) {
        return topology.disturbances().isEmpty() || tolerances.isEmpty()
                ? Optional.empty()
                : Optional.of(new Forecast(topology, tolerances, downtimes));
    }

    private Expected expected(Series series, Bin bin, String leader, Bound bound) {
        return effects.of(series, leader).map(costs::get)
                .map(cost -> cost.of(bin, series.measured(), effects.blocksQuorum(series), bound))
                .orElse(Expected.ZERO);
    }

    /** Returns the expected spurious elections in a period of this many nanoseconds. */
    public Estimate elections(double period) {
        double share = period / YEAR;
        return new Estimate(share * yearly.elections(), false, share * bound(Bound.LOW, true),
                share * bound(Bound.HIGH, true), injections());
    }

    /** Returns the range in which the number of elections of a future period should lie. */
    public Interval count(double period) {
        Estimate mean = elections(period);
        return new Interval(poisson(mean.low(), TAIL), poisson(mean.high(), 1 - TAIL));
    }

    private static double poisson(double mean, double quantile) {
        return mean == 0 ? 0 : PoissonDistribution.of(mean).inverseCumulativeProbability(quantile);
    }

    /** Returns the expected nanoseconds of write downtime a year. */
    public Estimate downtime() {
        return new Estimate(failures() + yearly.downtime(), failovers.values().stream().anyMatch(Estimate::beyond),
                failures(Estimate::low) + bound(Bound.LOW, false), failures(Estimate::high) + bound(Bound.HIGH, false),
                injections());
    }

    /** Returns the yearly downtime of real failures. */
    public double failures() {
        return failures(Estimate::value);
    }

    /** Returns the yearly downtime of spurious elections. */
    public double falseAlarms() {
        return yearly.falseAlarm();
    }

    /** Returns the yearly downtime of the disturbances that cause no election. */
    public double tolerated() {
        return yearly.tolerated();
    }

    private double failures(ToDoubleFunction<Estimate> part) {
        return topology.failures().stream().filter(rate -> rate.perYear() > 0 && failovers.containsKey(rate.kind()))
                .mapToDouble(rate -> rate.perYear() * part.applyAsDouble(failovers.get(rate.kind()))).sum();
    }

    private long injections() {
        return tolerances.stream().mapToLong(one -> one.injections().size()).sum();
    }

    private double bound(Bound bound, boolean ofElections) {
        DoubleStream bySite = effects.leaderSites().stream().distinct().mapToDouble(site -> {
            double assumed = 0;
            WeightedCount measured = WeightedCount.ZERO;
            for (Series series : topology.disturbances()) {
                double weight = YEAR / series.period();
                for (Bin bin : series.bins()) {
                    Expected each = expected(series, bin, site, bound);
                    double value = weight * (ofElections ? each.elections() : each.downtime());
                    if (series.measured()) {
                        measured = measured.plus(bin.count(), value);
                    } else {
                        assumed += bin.count() * value;
                    }
                }
                if (series.measured() && effects.of(series, site).isPresent()) {
                    measured = measured.plus(0, weight * (ofElections ? 1 : electionDowntime()));
                }
            }
            return assumed + (bound == Bound.LOW ? measured.interval().low() : measured.interval().high());
        });
        return (bound == Bound.LOW ? bySite.min() : bySite.max()).orElse(0);
    }

    private double electionDowntime() {
        return costs.values().stream().mapToDouble(cost -> cost.election(Bound.BEST)).max().orElse(0);
    }

    /** Returns the disturbances of the exposure that the forecast leaves out, because their tolerance is unknown. */
    public List<DisturbanceKind> missingTolerances() {
        return effects.needed().stream().filter(kind -> !costs.containsKey(kind)).toList();
    }

    /** Returns whether the true figures may be any higher. Such a forecast confirms nothing and ranks nothing. */
    public boolean isLowerBound() {
        return !blindSpots().isEmpty();
    }

    /** Returns why this is only a lower bound, as clauses that can follow "because". */
    public List<String> blindSpots() {
        return missingTolerances().stream().map(kind -> "the tolerance of a " + kind.label() + " was not measured")
                .toList();
    }

    /** Returns whether the evidence decides that this configuration has less downtime than a rival. */
    public boolean beats(Forecast rival) {
        return !isLowerBound() && comparable(List.of(Optional.of(this), Optional.of(rival)))
                && recordingToBeat(rival).isEmpty();
    }

    /** Returns the failures of the exposure that the forecast leaves out, because no trial measured them. */
    public List<TrialKind> missingFailures() {
        return topology.failures().stream().filter(rate -> rate.perYear() > 0).map(FailureRate::kind)
                .filter(kind -> !failovers.containsKey(kind)).toList();
    }

    /** Returns whether probes measured the downtime of the disturbances. */
    public boolean hasDowntime() {
        return tolerances.stream().flatMap(one -> one.injections().stream()).allMatch(one -> one.downtime() >= 0);
    }

    public boolean hasFailureRates() {
        return !topology.failures().isEmpty();
    }

    /** Returns whether the downtime covers real failures. Without them, the longest timeouts would always win. */
    public boolean isBalanced() {
        return hasDowntime() && !failovers.isEmpty();
    }

    /** Returns whether the downtimes of these forecasts cover the same causes, so that they can rank configurations. */
    public static boolean comparable(List<Optional<Forecast>> all) {
        return all.stream().allMatch(one -> one.filter(Forecast::isBalanced).isPresent())
                && all.stream().flatMap(Optional::stream)
                        .map(one -> List.of(one.missingTolerances(), one.missingFailures(), one.terms.size()))
                        .distinct().count() == 1;
    }

    public boolean simulated() {
        return tolerances.stream().anyMatch(Tolerance::simulated);
    }

    /** Returns the shortest period of a measured series in nanoseconds, or 0 if all are assumed. */
    public long recorded() {
        return topology.disturbances().stream().filter(Series::measured).mapToLong(Series::period).min().orElse(0);
    }

    /**
     * Returns how many more nanoseconds of recording at the same rates would decide a daily limit on elections. Empty
     * if it is decided, or if the tolerance leaves it open.
     */
    public OptionalDouble recordingToDecide(double perDay) {
        return extension(factor -> {
            Estimate daily = new Forecast(topology.exposedTo(
                    topology.disturbances().stream().map(series -> extended(series, factor)).toList(),
                    topology.failures()), tolerances, downtimes).elections(DAY);
            return daily.high() <= perDay || daily.low() > perDay;
        });
    }

    private static Series extended(Series series, double factor) {
        long period = (long) (factor * series.period());
        double scale = (double) period / series.period();
        return new Series(series.kind(), series.sites(),
                series.bins().stream().map(bin -> new Bin(bin.shortest(), bin.longest(), scale * bin.count())).toList(),
                period, series.measured(), series.source());
    }

    /**
     * Returns how many more nanoseconds of recording at the same rates would show that this configuration has less
     * downtime than a {@link #comparable} rival. Empty if the recording is long enough, and infinite if the two are
     * too close.
     */
    public OptionalDouble recordingToBeat(Forecast rival) {
        double margin = rival.downtime().value() - downtime().value();
        double variance = IntStream.range(0, terms.size()).filter(at -> terms.get(at).measured).mapToDouble(at -> {
            Term own = terms.get(at);
            return own.count * Math.pow(own.weight * (own.each.downtime() - rival.terms.get(at).each.downtime()), 2);
        }).sum();
        // The recording may have missed disturbances that only the rival tolerates.
        boolean sensitive = tolerances.stream().anyMatch(own -> rival.tolerances.stream()
                .anyMatch(other -> other.kind() == own.kind() && other.exceeds(own)));
        double unseen = sensitive && recorded() > 0 ? UNSEEN * electionDowntime() * YEAR / recorded() : 0;
        DoublePredicate decides = factor -> Z * Math.sqrt(variance / factor) + unseen / factor <= margin;
        return decides.test(1)
                ? OptionalDouble.empty()
                : OptionalDouble.of(extension(decides).orElse(Double.POSITIVE_INFINITY));
    }

    private OptionalDouble extension(DoublePredicate decides) {
        return recorded() == 0 || decides.test(1)
                ? OptionalDouble.empty()
                : DoubleStream.iterate(1.1, factor -> factor < MAX_EXTENSION * DAY / recorded(), factor -> 1.1 * factor)
                        .filter(decides).map(factor -> (factor - 1) * recorded()).findFirst();
    }
}
