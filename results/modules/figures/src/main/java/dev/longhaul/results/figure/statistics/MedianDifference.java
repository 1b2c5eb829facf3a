package dev.longhaul.results.figure.statistics;

import java.util.Optional;
import java.util.stream.LongStream;

/**
 * By how much the median of one sample exceeds that of another. The interval combines those of the two medians (MOVER,
 * Zou and Donner 2008), so it allows for shared clusters, censoring and measurement error as they do.
 *
 * @param shorter not empty
 * @param longer not empty
 * @param bias the nanoseconds that different resolutions of the samples can add to the difference, or hide
 */
public record MedianDifference(Sample shorter, Sample longer, long bias) {
    /** Without a confidence interval, a smaller ratio of two medians does not count as a difference. */
    private static final double CLEAR_LEAD = 1.25;

    /** Compares samples of the same resolution. */
    public MedianDifference(Sample shorter, Sample longer) {
        this(shorter, longer, 0);
    }

    /** Returns the difference in nanoseconds. It is a lower bound if the longer median is one. */
    public long value() {
        return median(longer).value() - median(shorter).value();
    }

    /** Returns the 95% interval of the difference, if the trials bound it from below. It may be open above. */
    public Optional<Interval> interval() {
        Quantile a = median(shorter);
        Quantile b = median(longer);
        return Double.isFinite(a.interval().high()) && (b.interval().low() > 0 || b.interval().bounded())
                ? Optional.of(difference(a.value(), a.interval(), b.value(), b.interval()))
                        .map(plain -> new Interval(plain.low() - bias, plain.high() + bias))
                : Optional.empty();
    }

    /** Returns whether the interval excludes 0 or, without an interval, whether the samples lie far apart. */
    public boolean clear() {
        return interval().map(interval -> interval.low() > 0).orElseGet(() -> shorter.censoredCount() == 0
                && LongStream.concat(longer.observed(), longer.censored())
                        .allMatch(time -> time > shorter.longest() + bias)
                && CLEAR_LEAD * median(shorter).value() < median(longer).value());
    }

    /** Returns the 95% interval of median(after) / median(before), by the same method on logarithms. */
    public static Interval ratio(Sample before, Sample after) {
        Quantile a = median(before);
        Quantile b = median(after);
        Interval first = logarithm(a.interval());
        Interval second = logarithm(b.interval());
        if (!first.bounded() || !second.bounded()) {
            return Interval.UNKNOWN;
        }
        Interval logs = difference(Math.log(a.value()), first, Math.log(b.value()), second);
        return new Interval(Math.exp(logs.low()), Math.exp(logs.high()));
    }

    private static Interval logarithm(Interval interval) {
        return interval.low() > 0
                ? new Interval(Math.log(interval.low()), Math.log(interval.high()))
                : Interval.UNKNOWN;
    }

    private static Interval difference(double a, Interval first, double b, Interval second) {
        return new Interval(b - a - Math.hypot(b - second.low(), first.high() - a),
                b - a + Math.hypot(second.high() - b, a - first.low()));
    }

    private static Quantile median(Sample sample) {
        return sample.median().orElseThrow();
    }
}
