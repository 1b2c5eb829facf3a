package dev.longhaul.results.tolerance;

import java.util.function.DoubleUnaryOperator;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.summary.Estimate;
import dev.longhaul.results.record.ExposureRecord.Bin;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.apache.commons.statistics.distribution.TDistribution;

/** What one disturbance costs a configuration on average, and the least and the most that its tolerance allows. */
final class Cost {
    /** Lengths at which a bin is evaluated. */
    private static final int STEPS = 32;

    private final long low;
    private final long high;
    private final DoubleUnaryOperator chance;
    private final DoubleUnaryOperator tolerated;
    private final Estimate election;

    /**
     * The expected result of one disturbance. Downtimes are in nanoseconds.
     *
     * @param falseAlarm the downtime of its election, times the chance of one
     * @param tolerated its downtime without an election, times the chance of none
     */
    record Expected(double elections, double falseAlarm, double tolerated) {
        static final Expected ZERO = new Expected(0, 0, 0);

        double downtime() {
            return falseAlarm + tolerated;
        }

        Expected plus(Expected other, double weight) {
            return new Expected(elections + weight * other.elections, falseAlarm + weight * other.falseAlarm,
                    tolerated + weight * other.tolerated);
        }
    }

    /** Which end of each uncertainty to take. */
    enum Bound {
        LOW,
        BEST,
        HIGH
    }

    Cost(Tolerance tolerance) {
        low = tolerance.low();
        high = tolerance.high();
        chance = tolerance.chance();
        tolerated = tolerance.toleratedDowntime();
        election = mean(tolerance.downtime(true));
    }

    /** Returns the mean with about a 95% CI. Censored values count as they are, and leave no upper bound. */
    static Estimate mean(Sample sample) {
        double[] all = LongStream.concat(sample.observed(), sample.censored()).asDoubleStream().toArray();
        double mean = DoubleStream.of(all).average().orElse(0);
        double margin = all.length < 2
                ? mean
                : TDistribution.of(all.length - 1).inverseSurvivalProbability(0.025) * Math.sqrt(
                        DoubleStream.of(all).map(x -> (x - mean) * (x - mean)).sum() / (all.length - 1) / all.length);
        boolean beyond = sample.censoredCount() > 0;
        return new Estimate(mean, beyond, Math.max(0, mean - margin), beyond ? Double.POSITIVE_INFINITY : mean + margin,
                all.length);
    }

    /** Returns the downtime of one election. */
    double election(Bound bound) {
        return bound == Bound.LOW ? election.low() : bound == Bound.HIGH ? election.high() : election.value();
    }

    /**
     * Returns the result of one disturbance of a bin. Its lengths are spread evenly, except that the bounds take the
     * ends of a measured bin.
     *
     * @param blocking whether writes stop until the disturbance ends, even after an election
     */
    Expected of(Bin bin, boolean measured, boolean blocking, Bound bound) {
        boolean open = bin.longest() == Long.MAX_VALUE;
        double longest = open ? 2.0 * bin.shortest() : bin.longest();
        if (measured && bound != Bound.BEST || bin.shortest() == bin.longest()) {
            return bound == Bound.HIGH
                    ? at(longest, open, blocking, bound)
                    : at(bin.shortest(), false, blocking, bound);
        }
        Expected sum = Expected.ZERO;
        for (int step = 0; step < STEPS; step++) {
            sum = sum.plus(at(bin.shortest() + (longest - bin.shortest()) * (step + 0.5) / STEPS, open, blocking,
                    bound), 1.0 / STEPS);
        }
        return sum;
    }

    private Expected at(double length, boolean open, boolean blocking, Bound bound) {
        double elects = switch (bound) {
            case LOW -> length >= high ? 1 : 0;
            case BEST -> chance.applyAsDouble(length);
            case HIGH -> length > low || open ? 1 : 0;
        };
        double without = tolerated.applyAsDouble(length);
        double with = election.n() == 0 ? without : Math.max(election(bound), blocking ? length : 0);
        // An election can also shorten the downtime, so each bound takes the outcome that suits it.
        if (bound != Bound.BEST && length > low && length < high) {
            return new Expected(elects, 0, bound == Bound.LOW ? Math.min(with, without) : Math.max(with, without));
        }
        return new Expected(elects, elects * with, (1 - elects) * without);
    }
}
