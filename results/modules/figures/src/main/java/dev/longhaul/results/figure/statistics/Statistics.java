package dev.longhaul.results.figure.statistics;

import org.apache.commons.statistics.distribution.BetaDistribution;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.apache.commons.statistics.distribution.GammaDistribution;
import org.apache.commons.statistics.distribution.NormalDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/** Exact intervals. All are at 95 %. */
public final class Statistics {
    private static final double TAIL = 0.025;
    static final double ONE_SIDED = 0.05;

    private Statistics() {
    }

    /** Exact two-sided interval of a Poisson mean of which {@code events} were seen (Garwood 1936). */
    public static Interval poisson(long events) {
        if (events < 0) {
            throw new IllegalArgumentException("events: " + events);
        }
        double low = events == 0 ? 0 : GammaDistribution.of(events, 1).inverseCumulativeProbability(TAIL);
        return new Interval(low, GammaDistribution.of(events + 1.0, 1).inverseSurvivalProbability(TAIL));
    }

    /**
     * Two-sided interval of the mean of a sum of weights whose counts are Poisson (Fay &amp; Feuer 1997); where all weights are equal it is that
     * of {@link #poisson}.
     *
     * @param sum of the weights seen
     * @param squares sum of their squares
     * @param largest above 0 and not below any weight that there can be
     * @param most of the mean
     */
    public static Interval weightedPoisson(double sum, double squares, double largest, double most) {
        if (!(sum >= 0 && squares >= 0 && largest > 0)) {
            throw new IllegalArgumentException("sum " + sum + ", squares " + squares + ", largest " + largest);
        }
        double low = sum == 0 ? 0 : gamma(sum, squares).inverseCumulativeProbability(TAIL);
        double high = gamma(sum + largest, squares + largest * largest).inverseSurvivalProbability(TAIL);
        return new Interval(Math.min(low, most), Math.min(high, most));
    }

    private static GammaDistribution gamma(double mean, double variance) {
        return GammaDistribution.of(mean * mean / variance, variance / mean);
    }

    /** Exact two-sided interval of a share (Clopper & Pearson 1934); [0, 1] when n is 0. */
    static Interval clopperPearson(long hits, long n) {
        if (hits < 0 || hits > n) {
            throw new IllegalArgumentException(hits + " of " + n);
        }
        return clopperPearson(hits, n, 1);
    }

    /** The same interval for counts that a design effect has shrunk (Korn &amp; Graubard 1998). */
    static Interval clopperPearson(long seen, long trials, double designEffect) {
        double hits = seen / designEffect;
        double n = trials / designEffect;
        double low = hits == 0 ? 0 : BetaDistribution.of(hits, n - hits + 1.0).inverseCumulativeProbability(TAIL);
        double high = hits == n ? 1 : BetaDistribution.of(hits + 1.0, n - hits).inverseSurvivalProbability(TAIL);
        return new Interval(low, high);
    }

    /**
     * Exact two-sided interval of the ratio of two Poisson rates: given their sum, the first count is binomial (Przyborowski &amp; Wilenski
     * 1940).
     */
    public static Interval ratioOfRates(long events, double time, long otherEvents, double otherTime) {
        Interval share = clopperPearson(events, events + otherEvents);
        double scale = otherTime / time;
        return new Interval(scale * share.low() / (1 - share.low()),
                share.high() == 1 ? Double.POSITIVE_INFINITY : scale * share.high() / (1 - share.high()));
    }

    /** Returns the factor of a two-sided 95% interval by Student's t. */
    public static double student(int degreesOfFreedom) {
        return TDistribution.of(degreesOfFreedom).inverseSurvivalProbability(TAIL);
    }

    /** How many times as wide as at 95 % a normal interval is that leaves each of {@code figures} its part of the 5 %. */
    public static double widening(int figures) {
        NormalDistribution normal = NormalDistribution.of(0, 1);
        return normal.inverseSurvivalProbability(TAIL / figures) / normal.inverseSurvivalProbability(TAIL);
    }

    /** Half the 95 % interval of the mean of {@code n} values that are drawn as these were, as a share of it. */
    public static double spreadOfMean(Sample drawn, int n) {
        double mean = drawn.mean();
        double variance = drawn.observed().mapToDouble(value -> (value - mean) * (value - mean)).average().orElse(0);
        return NormalDistribution.of(0, 1).inverseSurvivalProbability(TAIL) * Math.sqrt(variance / n) / mean;
    }

    /** Whether {@code hits} of {@code n} are more than a share of {@code share} explains, at 95 %. */
    public static boolean moreThan(double share, long hits, long n) {
        return hits > 0 && BinomialDistribution.of((int) n, share).survivalProbability((int) hits - 1) <= ONE_SIDED;
    }

    /**
     * Ranks (from 1) whose order statistics bound quantile {@code q} of {@code n} values: two-sided for the median, each end one-sided
     * for other quantiles, so that an upper bound exists from n = 29 for p90 and from n = 299 for p99.
     *
     * @return low and high rank; 0 and n + 1 where there is no bound
     */
    static int[] quantileRanks(double q, int n) {
        if (n == 0) {
            return new int[]{0, 1};
        }
        double tail = q == 0.5 ? TAIL : ONE_SIDED;
        BinomialDistribution below = BinomialDistribution.of(n, q);
        // x(r) <= quantile fails with probability P(Bin < r); the largest r for which that is at most the tail
        int low = below.inverseCumulativeProbability(tail);
        while (low > 0 && below.cumulativeProbability(low - 1) > tail) {
            low--;
        }
        // x(s) >= quantile fails with probability P(Bin >= s); the smallest s for which that is at most the tail
        int high = below.inverseSurvivalProbability(tail);
        while (high <= n && below.survivalProbability(high - 1) > tail) {
            high++;
        }
        return new int[]{low, high};
    }
}
