package dev.longhaul.results.figure.statistics;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.commons.statistics.distribution.NormalDistribution;

/** The one-sided Mann-Whitney test, stratified: a time is only ranked against the times of its own pair of samples. */
public final class RankTest {
    /** With more comparisons, the exact distribution is slow to compute and the normal one is close to it. */
    private static final int EXACT_UP_TO = 400;

    /** Two samples that were measured under the same conditions. */
    public record Pair(Sample fast, Sample slow) {
        private long comparisons() {
            return (long) fast.n() * slow.n();
        }

        /** A tie, and a censored time of the fast sample, count against the fast sample. */
        private long losses() {
            long[] slower = LongStream.concat(slow.observed(), slow.censored()).toArray();
            return comparisons()
                    - fast.observed().map(time -> Arrays.stream(slower).filter(other -> time < other).count()).sum();
        }
    }

    private RankTest() {
    }

    /** Returns the probability that the fast samples would lead so clearly by chance alone. */
    public static double pValue(List<Pair> pairs) {
        long losses = pairs.stream().mapToLong(Pair::losses).sum();
        long comparisons = pairs.stream().mapToLong(Pair::comparisons).sum();
        if (comparisons > EXACT_UP_TO) {
            double variance = pairs.stream()
                    .mapToDouble(pair -> pair.comparisons() * (pair.fast.n() + pair.slow.n() + 1) / 12.0).sum();
            return NormalDistribution.of(comparisons / 2.0, Math.sqrt(variance)).cumulativeProbability(losses + 0.5);
        }
        double[] ways = {1};
        for (Pair pair : pairs) {
            ways = convolve(ways, Ranks.ways(pair.fast.n(), pair.slow.n()));
        }
        return Arrays.stream(ways).limit(losses + 1).sum() / Arrays.stream(ways).sum();
    }

    private static double[] convolve(double[] first, double[] second) {
        double[] both = new double[first.length + second.length - 1];
        for (int i = 0; i < first.length; i++) {
            for (int j = 0; j < second.length; j++) {
                both[i + j] += first[i] * second[j];
            }
        }
        return both;
    }
}
