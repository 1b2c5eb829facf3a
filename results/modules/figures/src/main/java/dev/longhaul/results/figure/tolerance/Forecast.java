package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Chain.Part;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Measurement.Injection.Winner;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The elections and the write downtime that a configuration can expect from a topology's exposure. See
 * docs/explanation/tolerance.md for the method.
 */
public final class Forecast {
    public static final double DAY = 86_400e9;
    public static final double YEAR = 365.25 * DAY;
    public static final double MONTH = YEAR / 12;
    /** A configuration beats another if it has less downtime in this share of the draws. */
    private static final double DECISIVE = 0.95;
    /** In days. A longer recording is no useful advice. */
    private static final double MAX_EXTENSION = 10_000;

    private final WorldRecord topology;
    private final List<Tolerance> tolerances;
    private final Map<TrialKind, Uncertain> failovers = new EnumMap<>(TrialKind.class);
    private final boolean censored;
    private final BlindSpots evidence;
    private final List<String> blindSpots;
    private final Bootstrap bootstrap;
    /** The length from which a silence causes an election; 0 if none did. */
    private final long critical;
    private final Chain best;
    private final Interval yearlyElections;
    private final Interval yearlyDowntime;
    private final Map<Forecast, Double> wins = new ConcurrentHashMap<>();

    private Forecast(WorldRecord topology, List<Tolerance> tolerances, Function<TrialKind, Sample> downtimes,
            boolean refuted) {
        this.topology = topology;
        this.tolerances = tolerances;
        topology.failures().stream().filter(rate -> !downtimes.apply(rate.kind()).isEmpty())
                .forEach(rate -> failovers.put(rate.kind(), Uncertain.mean(downtimes.apply(rate.kind()))));
        censored = failovers.keySet().stream().anyMatch(kind -> downtimes.apply(kind).censoredCount() > 0);
        evidence = new BlindSpots(new Effects(topology), tolerances);
        blindSpots = Stream.concat(evidence.all().stream(),
                Stream.of("your cluster had more elections than the disturbances explain").filter(any -> refuted))
                .toList();
        bootstrap = new Bootstrap(topology, tolerances);
        critical = evidence.find(DisturbanceKind.SILENCE).map(Tolerance::high)
                .filter(length -> length != Tolerance.UNKNOWN).orElse(0L);
        best = mostElections(bootstrap);
        yearlyElections = electionsAfter(1);
        yearlyDowntime = interval((draw, unseen) -> downtime(draw, unseen, 1));
    }

    /**
     * Returns a forecast if the topology lists disturbances, and the configuration has a tolerance.
     *
     * @param downtimes the write downtime after each kind of real failure
     * @param refuted whether the user's own cluster had more elections than the exposure explains
     */
    public static Optional<Forecast> of(WorldRecord topology, List<Tolerance> tolerances,
            Function<TrialKind, Sample> downtimes, boolean refuted) {
        return topology.disturbances().isEmpty() || tolerances.isEmpty()
                ? Optional.empty()
                : Optional.of(new Forecast(topology, tolerances, downtimes, refuted));
    }

    private Chain mostElections(Bootstrap chains) {
        return Stream.of(chains.best(0), chains.best(critical))
                .max(Comparator.comparingDouble(chain -> chain.mean(Part.ELECTIONS))).orElseThrow();
    }

    /** Spans the draws with and without unseen silences. Those can also help, by moving a leader off a bad site. */
    private Interval interval(ToDoubleBiFunction<Integer, Long> figure) {
        LongFunction<Interval> with = unseen -> Uncertain
                .interval(IntStream.range(0, Bootstrap.DRAWS).mapToDouble(draw -> figure.applyAsDouble(draw, unseen)));
        Interval seen = with.apply(0);
        Interval more = with.apply(critical);
        return new Interval(Math.min(seen.low(), more.low()), Math.max(seen.high(), more.high()));
    }

    private Interval electionsAfter(double extension) {
        return interval((draw, unseen) -> bootstrap.draw(draw, unseen, extension).mean(Part.ELECTIONS));
    }

    private double downtime(int draw, long unseen, double extension) {
        return failures(draw % Uncertain.VARIANTS)
                + bootstrap.draw(draw, unseen, extension).mean(Part.FALSE_ALARMS, Part.TOLERATED);
    }

    private Estimate estimate(double value, Interval interval, boolean open, double scale) {
        return new Estimate(scale * value, open, scale * Math.min(value, interval.low()),
                open ? Double.POSITIVE_INFINITY : scale * Math.max(value, interval.high()),
                tolerances.stream().mapToLong(one -> one.injections().size()).sum());
    }

    /** Returns the long-run rate of spurious elections, for a period of this many nanoseconds. */
    public Estimate elections(double period) {
        return estimate(best.mean(Part.ELECTIONS), yearlyElections, isLowerBound(), period / YEAR);
    }

    /** Returns the 95% predictive interval of the elections in a period that begins with the leader at any site. */
    public Interval count(double period) {
        return count(period, draw -> draw % bootstrap.sites().size());
    }

    /** Returns the same for a period that begins with the leader at one site. */
    public Interval count(double period, String site) {
        return count(period, any -> bootstrap.sites().indexOf(site));
    }

    private Interval count(double period, IntUnaryOperator first) {
        return interval((draw, unseen) -> bootstrap.draw(draw, unseen, 1).elections(first.applyAsInt(draw),
                period / YEAR, new SplittableRandom(draw)));
    }

    /** Returns the worst site at which to pin the leader, with its elections a month. */
    public Map.Entry<String, Double> pinned() {
        return IntStream.range(0, bootstrap.sites().size())
                .mapToObj(at -> Map.entry(bootstrap.sites().get(at), bootstrap.pinned(at) * MONTH / YEAR))
                .max(Map.Entry.comparingByValue()).orElseThrow();
    }

    /** Returns the elections a month if an operator moves each leader that wins its own election to another site. */
    public double electionsIfMoved() {
        List<Tolerance> moving = tolerances.stream().map(one -> new Tolerance(one.kind(),
                one.injections().stream().map(Forecast::withAnotherWinner).toList(), one.simulated())).toList();
        return mostElections(new Bootstrap(topology, moving)).mean(Part.ELECTIONS) * MONTH / YEAR;
    }

    private static Injection withAnotherWinner(Injection one) {
        return new Injection(one.t(), one.cluster(), one.trial(), one.length(), one.disturbance(), one.size(),
                one.election(), one.inferred(), one.downtime(), one.election() ? Winner.OTHER : one.winner());
    }

    /** Returns whether most elections that were seen left the leader in place. */
    public boolean reelects() {
        return tolerances.stream().flatMap(one -> one.injections().stream()).filter(Injection::election)
                .mapToInt(one -> switch (one.winner()) {
                    case SAME -> 1;
                    case OTHER -> -1;
                    case UNKNOWN -> 0;
                }).sum() > 0;
    }

    /** Returns the expected nanoseconds of write downtime a year. */
    public Estimate downtime() {
        return estimate(failures() + falseAlarms() + tolerated(), yearlyDowntime, censored || isLowerBound(), 1);
    }

    /** Returns the yearly downtime of real failures. */
    public double failures() {
        return failures(Uncertain.BEST);
    }

    /** Returns the yearly downtime of spurious elections. */
    public double falseAlarms() {
        return best.mean(Part.FALSE_ALARMS);
    }

    /** Returns the yearly downtime of the disturbances that cause no election. */
    public double tolerated() {
        return best.mean(Part.TOLERATED);
    }

    private double failures(int variant) {
        return topology.failures().stream().filter(rate -> failovers.containsKey(rate.kind()))
                .mapToDouble(rate -> rate.perYear() * failovers.get(rate.kind()).get(variant)).sum();
    }

    /** Returns the disturbances that may matter, but that the forecast leaves out because no search measured them. */
    public List<DisturbanceKind> missingTolerances() {
        return evidence.missingTolerances();
    }

    /** Returns why the forecast may be too high, as clauses that can follow "because". */
    public List<String> overestimates() {
        return Stream.of(tolerances.stream().anyMatch(Cost::lacksWinners)
                ? "the run does not show whether an election moves the leader"
                : "", bootstrap.lacksTimes() ? "counts without times cannot show bursts" : "")
                .filter(clause -> !clause.isEmpty()).toList();
    }

    /** Returns whether a search saw the leader, but did not record who won its elections. */
    public boolean lacksRecordedWinners() {
        return tolerances.stream().filter(Cost::lacksWinners).flatMap(one -> one.injections().stream())
                .anyMatch(one -> !one.inferred());
    }

    /** Returns whether the true figures may be any higher. Such a forecast confirms nothing and ranks nothing. */
    public boolean isLowerBound() {
        return !blindSpots().isEmpty();
    }

    /** Returns why this is only a lower bound, as clauses that can follow "because". */
    public List<String> blindSpots() {
        return blindSpots;
    }

    /** Returns whether the evidence decides that this configuration has less downtime than a rival. */
    public boolean beats(Forecast rival) {
        return !censored && comparable(List.of(Optional.of(this), Optional.of(rival))) && winShare(rival) >= DECISIVE;
    }

    /** Returns whether the silences of every leader's site were measured. Otherwise the forecast rests on guesses. */
    public boolean isMeasured() {
        return evidence.hasMeasuredSilences();
    }

    /** Returns whether this configuration may replace a rival with longer timeouts. A guess omits short silences. */
    public boolean justifiesReplacing(Forecast rival) {
        return isMeasured() && beats(rival);
    }

    /** Returns the share of the draws in which this configuration has less downtime than a rival. */
    public double winShare(Forecast rival) {
        return wins.computeIfAbsent(rival, any -> winShare(rival, 1));
    }

    /** A win must hold without unseen silences, and with the worst: the shortest that this configuration notices. */
    private double winShare(Forecast rival, double extension) {
        return (double) IntStream.range(0, Bootstrap.DRAWS)
                .filter(draw -> LongStream.of(critical, 0).allMatch(
                        unseen -> downtime(draw, unseen, extension) < rival.downtime(draw, unseen, extension)))
                .count() / Bootstrap.DRAWS;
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

    /** Returns whether the downtime covers real failures and all false alarms. */
    public boolean canRank() {
        return isBalanced() && !isLowerBound();
    }

    /** Returns whether the downtimes of these forecasts cover the same causes, so that they can rank configurations. */
    public static boolean comparable(List<Optional<Forecast>> all) {
        return all.stream().allMatch(one -> one.filter(Forecast::canRank).isPresent())
                && all.stream().flatMap(Optional::stream)
                        .map(one -> List.of(one.missingFailures(), one.topology.disturbances().size())).distinct()
                        .count() == 1;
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
            Interval yearly = electionsAfter(factor);
            return yearly.high() <= perDay * YEAR / DAY || yearly.low() > perDay * YEAR / DAY;
        });
    }

    /**
     * Returns how many more nanoseconds of recording at the same rates would show that this configuration has less
     * downtime than a {@link #comparable} rival. Empty if more recording is not needed, and infinite if it would not
     * suffice.
     */
    public OptionalDouble recordingToBeat(Forecast rival) {
        return recorded() == 0 || isLowerBound() || winShare(rival) >= DECISIVE
                ? OptionalDouble.empty()
                : OptionalDouble.of(extension(factor -> winShare(rival, factor) >= DECISIVE)
                        .orElse(Double.POSITIVE_INFINITY));
    }

    private OptionalDouble extension(DoublePredicate decides) {
        double enough = Math.max(1, MAX_EXTENSION * DAY / recorded());
        if (recorded() == 0 || isLowerBound() || decides.test(1) || !decides.test(enough)) {
            return OptionalDouble.empty();
        }
        double tooShort = 1;
        while (enough > 1.05 * tooShort) {
            double middle = Math.sqrt(tooShort * enough);
            if (decides.test(middle)) {
                enough = middle;
            } else {
                tooShort = middle;
            }
        }
        return OptionalDouble.of((enough - 1) * recorded());
    }
}
