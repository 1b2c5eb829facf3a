package dev.longhaul.results.tolerance;

import dev.longhaul.results.measure.summary.Estimate;
import java.util.function.DoubleUnaryOperator;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The size at which one kind of disturbance starts to cause elections. The phase of the timers matters, so there can
 * be a range in which only some disturbances do.
 *
 * @param injections by rising size
 * @param simulated whether they ran in the simulation
 */
@API(status = API.Status.INTERNAL)
public record Tolerance(DisturbanceKind kind, List<Injection> injections, boolean simulated) {
    /** The {@link #high()} of a search whose largest disturbance caused no election. */
    public static final long UNKNOWN = Long.MAX_VALUE;
    /** A real injection may lie this far on the wrong side of a simulated threshold, and still confirm it. */
    private static final double AGREEMENT = 1.25;
    /** Without an election, a shorter wait is latency and no outage. */
    private static final long LEAST_OUTAGE = 1_000_000_000;

    public Tolerance {
        injections = injections.stream().sorted(Comparator.comparingLong(Injection::size)).toList();
    }

    /** Returns the largest tested size up to which no disturbance caused an election, or 0. */
    public long low() {
        long first = sizes(true).min().orElse(UNKNOWN);
        return sizes(false).filter(size -> size < first).max().orElse(0);
    }

    /** Returns the smallest tested size from which every disturbance caused an election. */
    public long high() {
        long last = sizes(false).max().orElse(0);
        return sizes(true).filter(size -> size > last).min().orElse(UNKNOWN);
    }

    /** Returns the sizes of the injections with or without an election. */
    public LongStream sizes(boolean election) {
        return with(election).mapToLong(Injection::size);
    }

    private Stream<Injection> with(boolean election) {
        return injections.stream().filter(one -> one.election() == election);
    }

    /** Returns the middle of the interval, or its lower end if it has no upper one. */
    public long threshold() {
        return high() == UNKNOWN ? low() : (low() + high()) / 2;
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

    /** Returns whether both ends of the interval lie beyond those of another, whose upper end is known. */
    public boolean exceeds(Tolerance other) {
        return other.high() != UNKNOWN && low() > other.low() && high() > other.high() && low() > other.threshold();
    }

    /** Returns whether none of these injections contradicts another tolerance. */
    public boolean confirms(Tolerance other) {
        return sizes(true).allMatch(size -> AGREEMENT * size > other.low())
                && sizes(false).allMatch(size -> size < AGREEMENT * other.high());
    }

    /** Returns the chance of an election for each size. It rises evenly within the interval. */
    DoubleUnaryOperator chance() {
        long low = low();
        long high = high();
        double beyond = (double) sizes(true).count()
                / Math.max(1, injections.stream().filter(one -> one.size() > low).count());
        return size -> size <= low ? 0 : high == UNKNOWN ? beyond : Math.min(1, (size - low) / (high - low));
    }

    /** Returns the write downtimes of the injections with or without an election. */
    public Sample downtime(boolean election) {
        return Sample.of(with(election).mapToLong(Injection::downtime).filter(time -> time >= 0));
    }

    /** Returns the downtime of a tolerated disturbance for each length. TCP's backoff makes it grow in proportion. */
    DoubleUnaryOperator toleratedDowntime() {
        double lengths = with(false).filter(one -> one.downtime() >= 0).mapToLong(Injection::size).sum();
        double ratio = lengths == 0 ? 1 : downtime(false).sum() / lengths;
        return length -> ratio * length < LEAST_OUTAGE ? 0 : ratio * length;
    }
}
