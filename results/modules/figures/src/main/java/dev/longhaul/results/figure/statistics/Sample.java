package dev.longhaul.results.figure.statistics;

import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialRecord;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Times in nanoseconds, some of them right-censored: for those it is only known that the true value is larger. A time may have an error, which
 * widens the interval of each quantile. Immutable; two samples with
 * the same values are equal.
 */
public final class Sample {
    /** No values. */
    public static final Sample EMPTY = of(LongStream.empty());
    private static final int MIN_FOR_P90 = 29;
    /** Fewest values that bound the p99 from above. */
    public static final int MIN_FOR_P99 = 299;

    private final long[] observed;
    private final long[] censored;
    /** The least and the most that the observed values may truly be, each in its own order. */
    private final long[] least;
    private final long[] most;
    /** Where each value came from; empty unless that is known of all of them. */
    private final List<Draw> draws;
    private Dependence dependence;

    private Sample(long[] observed, long[] censored, long[] least, long[] most, List<Draw> draws) {
        this.draws = draws.size() == observed.length + censored.length ? draws : List.of();
        this.observed = observed;
        this.censored = censored;
        this.least = least;
        this.most = most;
        Arrays.sort(observed);
        Arrays.sort(censored);
        if (!isExact()) {
            Arrays.sort(least);
            Arrays.sort(most);
        }
    }

    /** Observed values only. */
    public static Sample of(LongStream observed) {
        return of(observed, LongStream.empty());
    }

    /**
     * @param observed values in full, ns
     * @param censored for each of the others how long it was observed, ns
     */
    public static Sample of(LongStream observed, LongStream censored) {
        long[] exact = observed.toArray();
        return new Sample(exact, censored.toArray(), exact, exact, List.of());
    }

    /** The same, each observed value known to within {@code error} ns only. */
    public Sample within(long error) {
        return error == 0
                ? this
                : new Sample(observed, censored, Arrays.stream(least).map(v -> Math.max(0, v - error)).toArray(),
                        Arrays.stream(most).map(v -> v + error).toArray(), draws);
    }

    /** Returns the same values as those of one trial, so that pooled samples know which values belong together. */
    public Sample from(TrialRecord trial) {
        return from(trial.cluster(), trial.t());
    }

    /** Returns the same values as those of one trial of a run. Simulated trials count as independent. */
    public Sample from(TrialRecord trial, RunHeader run) {
        return run.backendDescription().simulated() ? this : from(trial);
    }

    private Sample from(String cluster, long start) {
        return new Sample(observed, censored, least, most,
                Stream.concat(observed().mapToObj(value -> new Draw(cluster, start, value, false)),
                        censored().mapToObj(value -> new Draw(cluster, start, value, true))).toList());
    }

    /** Returns the longest value of each trial, censored if any value of that trial is. */
    public Sample longestOfEachTrial() {
        if (draws.isEmpty()) {
            return this;
        }
        Map<List<Object>, Draw> longest = new LinkedHashMap<>();
        draws.forEach(draw -> longest.merge(List.of(draw.cluster(), draw.start()), draw, (a, b) -> new Draw(a.cluster(),
                a.start(), Math.max(a.value(), b.value()), a.censored() || b.censored())));
        return of(List.copyOf(longest.values()));
    }

    /** Returns whether the sample knows the trial of each value. */
    public boolean hasTrials() {
        return !draws.isEmpty();
    }

    /** Returns the same values, taken as independent. */
    public Sample independent() {
        return new Sample(observed, censored, least, most, List.of());
    }

    /** Returns the same values as lower bounds. */
    public Sample asLowerBounds() {
        return hasTrials()
                ? of(draws.stream().map(draw -> new Draw(draw.cluster(), draw.start(), draw.value(), true)).toList())
                : of(LongStream.empty(), LongStream.concat(observed(), censored()));
    }

    public Dependence dependence() {
        // Racing threads compute equal immutable values.
        Dependence known = dependence;
        if (known == null) {
            known = Dependence.of(draws);
            dependence = known;
        }
        return known;
    }

    public static Sample of(List<Draw> draws) {
        long[] exact = draws.stream().filter(draw -> !draw.censored()).mapToLong(Draw::value).toArray();
        return new Sample(exact, draws.stream().filter(Draw::censored).mapToLong(Draw::value).toArray(), exact, exact,
                draws);
    }

    /** Returns this sample with each observed 0 replaced, so that it can be part of a ratio. */
    public Sample withZerosAs(long floor) {
        if (observed().noneMatch(value -> value == 0)) {
            return this;
        }
        return hasTrials()
                ? of(draws.stream().map(draw -> draw.value() == 0
                        ? new Draw(draw.cluster(), draw.start(), floor, draw.censored())
                        : draw).toList())
                : of(observed().map(value -> value == 0 ? floor : value), censored());
    }

    /** Both together. */
    public Sample plus(Sample other) {
        long[] all = both(observed, other.observed);
        boolean exact = isExact() && other.isExact();
        return new Sample(all, both(censored, other.censored), exact ? all : both(least, other.least),
                exact ? all : both(most, other.most), Stream.concat(draws.stream(), other.draws.stream()).toList());
    }

    private static long[] both(long[] some, long[] others) {
        long[] both = Arrays.copyOf(some, some.length + others.length);
        System.arraycopy(others, 0, both, some.length, others.length);
        return both;
    }

    private boolean isExact() {
        return least == observed;
    }

    /** Number of values, censored included. */
    public int n() {
        return observed.length + censored.length;
    }

    public boolean isEmpty() {
        return n() == 0;
    }

    /** The observed values, ascending. */
    public LongStream observed() {
        return Arrays.stream(observed);
    }

    public int observedCount() {
        return observed.length;
    }

    /** What is known of the censored values, ascending. */
    public LongStream censored() {
        return Arrays.stream(censored);
    }

    public int censoredCount() {
        return censored.length;
    }

    /** Smallest observed value; empty when none was observed. */
    public Optional<Long> min() {
        return observed.length == 0 ? Optional.empty() : Optional.of(observed[0]);
    }

    /** Largest observed value; empty when none was observed. With censored values the true maximum is larger. */
    public Optional<Long> max() {
        return observed.length == 0 ? Optional.empty() : Optional.of(observed[observed.length - 1]);
    }

    /** The longest that was seen, whether it was over then or not; 0 of no values. */
    public long longest() {
        return Math.max(max().orElse(0L), censored().max().orElse(0L));
    }

    /** Mean of the values, the censored taken at their bound (so that it is a lower bound where there are any); NaN when empty. */
    public double mean() {
        return LongStream.concat(observed(), censored()).average().orElse(Double.NaN);
    }

    /** Sum of the values, the censored taken at their bound. */
    public long sum() {
        return LongStream.concat(observed(), censored()).sum();
    }

    /** The median; empty for an empty sample. */
    public Optional<Quantile> median() {
        return quantile(0.5);
    }

    /** p90 where n allows a bound (29 values). */
    public Optional<Quantile> p90() {
        return n() < MIN_FOR_P90 ? Optional.empty() : quantile(0.9);
    }

    /** p99 where n allows a bound (299 values). */
    public Optional<Quantile> p99() {
        return n() < MIN_FOR_P99 ? Optional.empty() : quantile(0.99);
    }

    /** Returns p1, p2, ... p99 by nearest rank. The array ends early where censored values hide a percentile. */
    public long[] percentiles() {
        return LongStream.rangeClosed(1, 99).map(percent -> (percent * n() + 99) / 100)
                .filter(rank -> rank >= 1 && rank <= observed.length).map(rank -> observed[(int) rank - 1]).toArray();
    }

    /**
     * Share of the values that are at most {@code value}: the empirical distribution function. Up to the smallest censoring bound it is
     * exact; beyond that it is a lower bound, as censored values count as larger than everything.
     */
    public double shareUpTo(long value) {
        if (isEmpty()) {
            return 0;
        }
        return (double) observed().takeWhile(v -> v <= value).count() / n();
    }

    /**
     * Any quantile, by the nearest rank; the median between the two middle values of an even number. Empty for an empty sample.
     *
     * @param q 0 to 1
     */
    public Optional<Quantile> quantile(double q) {
        int n = n();
        if (n == 0) {
            return Optional.empty();
        }
        long[] atLeast = with(observed);
        int rank = Math.max(1, (int) Math.ceil(q * n - 1e-9));
        // the usual median: between the two middle values of an even number
        int next = q == 0.5 && n % 2 == 0 ? rank + 1 : rank;
        long value = between(atLeast, rank, next);
        // exact only where taking the censored as infinite makes no difference
        boolean beyond = next > observed.length || observed[next - 1] != atLeast[next - 1]
                || observed[rank - 1] != atLeast[rank - 1];
        long[] lowest = isExact() ? atLeast : with(least);
        long error = isExact() || beyond
                ? 0
                : Math.max(value - between(lowest, rank, next), between(with(most), rank, next) - value);
        int[] ranks = Statistics.quantileRanks(q, n);
        if (q == 0.5 && hasTrials()) {
            ranks = dependence().widen(ranks, n);
        }
        double low = ranks[0] < 1 ? 0 : lowest[ranks[0] - 1];
        double high = ranks[1] > observed.length ? Double.POSITIVE_INFINITY : most[ranks[1] - 1];
        return Optional.of(new Quantile(q, n, value, beyond, new Interval(low, high), error));
    }

    /** The censored among others, ascending. */
    private long[] with(long[] others) {
        if (censored.length == 0) {
            return others;
        }
        long[] all = both(others, censored);
        Arrays.sort(all);
        return all;
    }

    private static long between(long[] values, int rank, int next) {
        return values[rank - 1] + (values[next - 1] - values[rank - 1]) / 2;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sample s && Arrays.equals(observed, s.observed) && Arrays.equals(censored, s.censored);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(observed) + Arrays.hashCode(censored);
    }

    @Override
    public String toString() {
        return "Sample" + Arrays.toString(observed) + (censored.length == 0 ? "" : " > " + Arrays.toString(censored));
    }
}
