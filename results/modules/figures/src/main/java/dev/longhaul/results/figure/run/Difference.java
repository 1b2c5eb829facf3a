package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Bootstrap;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Ranks;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Statistics;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * One figure of a cell in two runs. A bootstrap of few values gives an interval that is too narrow, and two runs of one cell would be called
 * different too often (of two trials each, in a third of the comparisons): below {@link #LEAST_FOR_MEDIAN} and {@link #LEAST_FOR_MEAN}
 * values in either run, or with a censored one, there is none.
 *
 * @param figure what is compared
 * @param about what of it: a kind of trial, a client region and the leader's; may be empty
 * @param before of the first run, in ns or per hour; NaN when not measured
 * @param after of the second run
 * @param nBefore trials, operations or events behind it
 * @param ratio 95 % interval of after / before; unknown where the data give none
 */
public record Difference(Figure figure, String about, double before, double after, long nBefore, long nAfter,
        Interval ratio) {
    /** Fewest values of either run for the interval of a ratio of medians: with fewer the median itself has none at 95 %. */
    public static final int LEAST_FOR_MEDIAN = 6;
    /**
     * Fewest values of either run for the interval of a ratio of means. In simulated comparisons of times-to-leader of one distribution the
     * interval left out 1 in 7-9 % from here on, in 11-13 % at 4 to 6 values.
     */
    public static final int LEAST_FOR_MEAN = 10;
    private static final double NORMAL_95 = 1.96;

    /** What is compared, and how its interval comes about. */
    public enum Figure {
        /** Median time-to-leader, ns; bootstrap. */
        TIME_TO_LEADER,
        /** Mean time-to-leader, ns; bootstrap. */
        MEAN_TIME_TO_LEADER,
        /** Median time-to-first-write, ns; bootstrap. */
        TIME_TO_FIRST_WRITE,
        /** Median write latency, ns; bootstrap. */
        WRITE_LATENCY,
        /** Elections per hour; exact for the ratio of two Poisson rates. */
        ELECTIONS,
        /** Campaigns per hour; exact for the ratio of two Poisson rates. */
        CAMPAIGNS,
        /** Median time from the heal of a partition until the returned region is served, ns; bootstrap. */
        SERVICE_RECOVERY,
        /** Median time from the heal of a partition until the cluster can survive another failure, ns; bootstrap. */
        REDUNDANCY_RECOVERY;

        /** Returns the stage of recovery that the figure measures, if it is a recovery time. */
        public Optional<RecoveryTimes.Stage> stage() {
            return switch (this) {
                case SERVICE_RECOVERY -> Optional.of(RecoveryTimes.Stage.SERVICE);
                case REDUNDANCY_RECOVERY -> Optional.of(RecoveryTimes.Stage.REDUNDANCY);
                default -> Optional.empty();
            };
        }
    }

    /** What the interval says. */
    public enum Answer {
        /** The interval holds 1 and is no wider than +-20 %, or lies within [0.9, 1.1]. */
        SAME,
        /** It leaves 1 out and goes beyond [0.9, 1.1]. */
        DIFFERENT,
        /** It holds 1 and is wider, or there is none: not enough trials. */
        NOT_ENOUGH
    }

    /** The medians of two samples of times; empty where one has no value. */
    public static Optional<Difference> medians(Figure figure, String about, Sample before, Sample after, long seed) {
        return times(figure, about, before, after, LEAST_FOR_MEDIAN, sample -> sample.median().orElseThrow().value(),
                () -> ratioOfMedians(before, after, seed), uncensored(before, after));
    }

    /** The bootstrap takes values as independent, so for trials the intervals of the two medians widen it. */
    private static Interval ratioOfMedians(Sample before, Sample after, long seed) {
        Interval plain = new Bootstrap(seed).ratioOfMedians(after, before);
        Interval trials = before.hasTrials() || after.hasTrials() ? MedianDifference.ratio(before, after) : plain;
        return new Interval(Math.min(plain.low(), trials.low()), Math.max(plain.high(), trials.high()));
    }

    /** For trials, the bootstrap's interval is stretched by the larger design effect and from normal to Student's t. */
    private static Interval ratioOfMeans(Sample before, Sample after, long seed) {
        Interval plain = new Bootstrap(seed).ratioOfMeans(after, before);
        if (!before.hasTrials() && !after.hasTrials()) {
            return plain;
        }
        if (before.dependence().tooStrong() || after.dependence().tooStrong() || !plain.bounded() || plain.low() <= 0) {
            return Interval.UNKNOWN;
        }
        double stretch = Statistics.student(Math.min(before.n(), after.n()) - 1) / NORMAL_95
                * Math.sqrt(Math.max(before.dependence().designEffect(), after.dependence().designEffect()));
        double ratio = after.mean() / before.mean();
        return new Interval(ratio * Math.pow(plain.low() / ratio, stretch),
                ratio * Math.pow(plain.high() / ratio, stretch));
    }

    /**
     * The medians of real trials and of their simulated twin. Censored trials of the twin all lie at its cap, beyond every other, so that a
     * few of them leave its median and the median's interval as they are. The ratio's interval is at least as wide as the exact one of the
     * real median makes it: of simulated comparisons of one distribution at n = 6 to 20 the bootstrap's alone calls 6-10 % different, this
     * one 1-5 %, and each such error would deny a cell its verdict. Fewer real trials are held against the twin by {@link Ranks}.
     */
    static Optional<Difference> mediansOfTwin(String about, Sample real, Sample twin, long seed) {
        boolean known = real.censoredCount() == 0
                && twin.median().filter(q -> !q.beyond() && q.interval().bounded()).isPresent();
        return times(Figure.TIME_TO_LEADER, about, real, twin, 1, sample -> sample.median().orElseThrow().value(),
                () -> real.n() < LEAST_FOR_MEDIAN ? Ranks.ratio(twin, real) : ratioToTwin(real, twin, seed), known);
    }

    private static Interval ratioToTwin(Sample real, Sample twin, long seed) {
        Interval ratio = new Bootstrap(seed).ratioOfMedians(twin, real);
        Interval exact = real.median().orElseThrow().interval();
        double median = twin.median().orElseThrow().value();
        if (!ratio.bounded() || exact.low() <= 0) {
            return Interval.UNKNOWN;
        }
        return new Interval(Math.min(ratio.low(), median / exact.high()), Math.max(ratio.high(), median / exact.low()));
    }

    /** The means of two samples of times-to-leader; empty where one has no value. */
    public static Optional<Difference> means(String about, Sample before, Sample after, long seed) {
        return times(Figure.MEAN_TIME_TO_LEADER, about, before, after, LEAST_FOR_MEAN, Sample::mean,
                () -> ratioOfMeans(before, after, seed), uncensored(before, after));
    }

    /**
     * The means of real trials and of their simulated twin. Few values happen to lie close together, and their bootstrap is too narrow then: the
     * interval is at least as wide as the spread of the twin's many values makes it for the mean of so few.
     */
    static Optional<Difference> meansOfTwin(String about, Sample real, Sample twin, long seed) {
        return means(about, real, twin, seed).map(found -> found.ratio().bounded()
                ? found.with(
                        wider(found.ratio(), found.after() / found.before(), Statistics.spreadOfMean(twin, real.n())))
                : found);
    }

    private static Interval wider(Interval interval, double ratio, double spread) {
        return new Interval(Math.min(interval.low(), ratio / (1 + spread)),
                Math.max(interval.high(), ratio * (1 + spread)));
    }

    private Difference with(Interval other) {
        return new Difference(figure, about, before, after, nBefore, nAfter, other);
    }

    private static boolean uncensored(Sample before, Sample after) {
        return before.censoredCount() + after.censoredCount() == 0;
    }

    private static Optional<Difference> times(Figure figure, String about, Sample before, Sample after, int least,
            ToDoubleFunction<Sample> value, Supplier<Interval> ratio, boolean known) {
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        boolean enough = Math.min(before.n(), after.n()) >= least;
        return Optional.of(new Difference(figure, about, value.applyAsDouble(before), value.applyAsDouble(after),
                before.n(), after.n(), known && enough ? ratio.get() : Interval.UNKNOWN));
    }

    /** Two rates; empty where one was not observed. */
    public static Optional<Difference> rates(Figure figure, Rate before, Rate after) {
        if (before.nanos() == 0 || after.nanos() == 0) {
            return Optional.empty();
        }
        return Optional.of(new Difference(figure, "", before.perHour(), after.perHour(), before.events(),
                after.events(),
                Statistics.ratioOfRates(after.events(), after.nanos(), before.events(), before.nanos())));
    }

    /**
     * Whether it differs also as one of many that were looked at: one in twenty does by chance. Its interval is widened to the confidence that
     * keeps the chance for all of them together at 5 % (Bonferroni), as if the ratio's logarithm were normal.
     *
     * @param figures that were looked at
     */
    boolean differsAmong(int figures) {
        if (answer() != Answer.DIFFERENT) {
            return false;
        }
        double kept = ratio.low() > 1 ? Math.log(ratio.low()) : -Math.log(ratio.high());
        double seen = Math.abs(Math.log(after / before));
        double spread = seen > kept && Double.isFinite(seen) ? seen - kept : 1;
        return kept > (Statistics.widening(figures) - 1) * spread;
    }

    /** Returns after / before, or NaN if the first figure is 0. */
    public double quotient() {
        return before > 0 ? after / before : Double.NaN;
    }

    /** Returns the 95% interval of median(after) / median(before), which is unknown for few or censored values. */
    public static Interval medianRatio(Sample before, Sample after, long seed) {
        return uncensored(before, after) && Math.min(before.n(), after.n()) >= LEAST_FOR_MEDIAN
                ? ratioOfMedians(before, after, seed)
                : Interval.UNKNOWN;
    }

    public Answer answer() {
        return answer(ratio);
    }

    /** Returns what the interval of a ratio says. */
    public static Answer answer(Interval ratio) {
        if (ratio.low() >= 0.9 && ratio.high() <= 1.1) {
            return Answer.SAME;
        }
        if (!ratio.contains(1)) {
            return Answer.DIFFERENT;
        }
        return ratio.low() >= 0.8 && ratio.high() <= 1.2 ? Answer.SAME : Answer.NOT_ENOUGH;
    }
}
