package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The size at which one kind of disturbance starts to cause elections. The phase of the timers matters, so there can
 * be a range in which only some disturbances do.
 */
public final class Tolerance {
    /** The {@link #high()} of a search in which no disturbance caused an election. */
    public static final long UNKNOWN = Long.MAX_VALUE;
    /** A real injection may lie this far on the wrong side of a simulated threshold, and still confirm it. */
    private static final double AGREEMENT = 1.25;
    /** Without an election, a shorter wait is latency and no outage. */
    private static final long LEAST_OUTAGE = 1_000_000_000;
    /** The chance of an election at the lower end of the interval, and of none at the upper end. */
    private static final double TAIL = 0.05;

    private final DisturbanceKind kind;
    private final List<Injection> injections;
    private final boolean simulated;
    /** The injections that show what a tolerated disturbance costs. */
    private final List<Injection> tolerated;
    /** Empty unless both outcomes occurred. */
    private final Optional<ThresholdFit> fit;

    public Tolerance(DisturbanceKind kind, List<Injection> injections, boolean simulated) {
        this(kind, injections, simulated, injections);
    }

    /**
     * @param related the injections of all settings of the system. Without an election, the timeouts do not affect the
     *            downtime, so one common estimate keeps its noise out of their comparison.
     */
    Tolerance(DisturbanceKind kind, List<Injection> injections, boolean simulated, List<Injection> related) {
        this.kind = kind;
        tolerated = related.stream().filter(one -> one.disturbance() == kind && !one.election() && one.downtime() >= 0)
                .toList();
        this.injections = injections.stream().sorted(Comparator.comparingLong(Injection::size)).toList();
        this.simulated = simulated;
        fit = Optional.of(this.injections).filter(all -> all.stream().map(Injection::election).distinct().count() > 1)
                .map(ThresholdFit::new);
    }

    public DisturbanceKind kind() {
        return kind;
    }

    /** Returns the injections by rising size. */
    public List<Injection> injections() {
        return injections;
    }

    public boolean simulated() {
        return simulated;
    }

    /** Returns the size at which an election has a chance; empty unless both outcomes occurred. */
    public Optional<Long> size(double chance) {
        return fit.map(curve -> curve.size(chance));
    }

    /** Returns the size below which an election is unlikely; 0 if every injection caused one. */
    public long low() {
        return size(TAIL).orElseGet(() -> sizes(false).max().orElse(0));
    }

    /** Returns the size above which an election is almost certain. */
    public long high() {
        return size(1 - TAIL).orElseGet(() -> sizes(true).min().orElse(UNKNOWN));
    }

    /** Returns the sizes of the injections with or without an election. */
    public LongStream sizes(boolean election) {
        return with(election).mapToLong(Injection::size);
    }

    private Stream<Injection> with(boolean election) {
        return injections.stream().filter(one -> one.election() == election);
    }

    /** Returns the size at which half of the disturbances cause an election, or else the only known bound. */
    public long threshold() {
        return size(0.5).orElseGet(() -> high() == UNKNOWN ? low() : high());
    }

    /** Returns the threshold with its interval. */
    public Estimate estimate() {
        boolean open = high() == UNKNOWN;
        return new Estimate(threshold(), open, low(), open ? Double.NaN : high(), injections.size());
    }

    /** Returns whether elections were inferred from downtime, because the leader was not visible. */
    public boolean inferred() {
        return injections.stream().anyMatch(Injection::inferred);
    }

    /** Returns whether this threshold lies above the whole interval of another, and the other's below this one. */
    public boolean exceeds(Tolerance other) {
        return threshold() > other.high() && low() > other.threshold();
    }

    /** Returns whether none of these injections contradicts another tolerance. */
    public boolean confirms(Tolerance other) {
        return sizes(true).allMatch(size -> AGREEMENT * size > other.low())
                && sizes(false).allMatch(size -> size < AGREEMENT * other.high());
    }

    /** Returns the chance of an election for each size. Outside the interval, the fit has too little evidence. */
    DoubleUnaryOperator chance() {
        long low = low();
        long high = high();
        return size -> size <= low || high == UNKNOWN
                ? 0
                : size >= high ? 1 : fit.map(curve -> curve.chance(size)).orElse(size / high);
    }

    /** Returns equally likely alternatives to {@link #chance()}. */
    List<DoubleUnaryOperator> chances(int count) {
        long high = high();
        return fit.map(curve -> curve.ramps(count)).orElseGet(() -> IntStream.range(0, count)
                .<DoubleUnaryOperator>mapToObj(at -> size -> size > (at + 0.5) / count * high ? 1 : 0).toList());
    }

    /** Returns the write downtimes of the injections with or without an election. */
    public Sample downtime(boolean election) {
        return Sample.of(with(election).mapToLong(Injection::downtime).filter(time -> time >= 0));
    }

    /** Returns the downtime of each tolerated injection, for one second of its length. */
    Sample waitsPerSecond() {
        return Sample.of(tolerated.stream().mapToLong(one -> Math.round(1e9 * one.downtime() / one.size())));
    }

    /** Returns the downtime of a tolerated disturbance for each length. TCP's backoff makes it grow in proportion. */
    DoubleUnaryOperator toleratedDowntime() {
        double lengths = tolerated.stream().mapToLong(Injection::size).sum();
        double ratio = lengths == 0 ? 1 : tolerated.stream().mapToLong(Injection::downtime).sum() / lengths;
        return length -> ratio * length < LEAST_OUTAGE ? 0 : ratio * length;
    }
}
