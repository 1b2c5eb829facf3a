package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A quantity with its best estimate and equally likely alternatives. Those are evenly spaced quantiles in a shuffled
 * order, so that several quantities form a Latin hypercube.
 */
final class Uncertain {
    static final int VARIANTS = 100;
    /** The index of the best estimate, which follows the variants. */
    static final int BEST = VARIANTS;
    private static final double TAIL = 0.025;

    private final double[] values;

    /** @param seed quantities with the same seed vary together */
    Uncertain(double best, DoubleUnaryOperator quantile, long seed) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, VARIANTS).boxed().toList());
        Collections.shuffle(order, new Random(new SplittableRandom(seed).nextLong()));
        values = DoubleStream.concat(order.stream().mapToDouble(at -> (at + 0.5) / VARIANTS).map(quantile),
                DoubleStream.of(best)).toArray();
    }

    /** Returns the mean of some times. Censored ones count as they are. */
    static Uncertain mean(Sample sample) {
        return mean(sample, Sample.EMPTY);
    }

    /** @param alike times with another mean but a similar spread, which a small sample cannot show by itself */
    static Uncertain mean(Sample sample, Sample alike) {
        double mean = times(sample).average().orElse(0);
        long seed = Arrays.hashCode(times(sample).toArray());
        double freedom = sample.n() - 1 + Math.max(0, alike.n() - 1);
        if (sample.isEmpty() || freedom < 1) {
            return new Uncertain(mean, share -> 2 * share * mean, seed);
        }
        double error = Math.sqrt((squares(sample) + squares(alike)) / freedom / sample.n());
        TDistribution student = TDistribution.of(freedom);
        return new Uncertain(mean, share -> Math.max(0, mean + error * student.inverseCumulativeProbability(share)),
                seed);
    }

    private static double squares(Sample sample) {
        double mean = times(sample).average().orElse(0);
        return times(sample).map(time -> (time - mean) * (time - mean)).sum();
    }

    private static DoubleStream times(Sample sample) {
        return LongStream.concat(sample.observed(), sample.censored()).asDoubleStream();
    }

    /** Returns the central 95% of some draws. */
    static Interval interval(DoubleStream draws) {
        double[] sorted = draws.sorted().toArray();
        int tail = (int) (TAIL * sorted.length);
        return new Interval(sorted[tail], sorted[sorted.length - 1 - tail]);
    }

    /** Returns a variant as a multiple of the best estimate. */
    double relative(int variant) {
        return values[BEST] == 0 ? 1 : values[variant] / values[BEST];
    }

    double get(int variant) {
        return values[variant];
    }
}
