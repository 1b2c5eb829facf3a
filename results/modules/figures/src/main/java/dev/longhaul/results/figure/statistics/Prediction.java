package dev.longhaul.results.figure.statistics;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;

/** What a few trials to come should show, if they are like those that there were. */
public final class Prediction {
    private static final int DRAWS = 10_000;
    private static final double TAIL = 0.025;

    private Prediction() {
    }

    /**
     * Where the median of a few further values lies in 95 of 100 cases.
     *
     * @param sample many more values than that; a censored one counts as longer than all
     * @param further how many will be drawn
     * @return {@link Interval#UNKNOWN} for an empty sample; the same for the same arguments
     */
    public static Interval median(Sample sample, int further) {
        if (sample.isEmpty()) {
            return Interval.UNKNOWN;
        }
        double[] values = DoubleStream.concat(sample.observed().asDoubleStream(),
                sample.censored().mapToDouble(bound -> Double.POSITIVE_INFINITY)).toArray();
        SplittableRandom random = new SplittableRandom(further);
        double[] medians = new double[DRAWS];
        double[] drawn = new double[further];
        for (int i = 0; i < DRAWS; i++) {
            for (int one = 0; one < further; one++) {
                drawn[one] = values[random.nextInt(values.length)];
            }
            Arrays.sort(drawn);
            medians[i] = (drawn[(further - 1) / 2] + drawn[further / 2]) / 2;
        }
        Arrays.sort(medians);
        int tail = (int) (TAIL * DRAWS);
        return new Interval(medians[tail], medians[DRAWS - 1 - tail]);
    }
}
