package dev.longhaul.results.figure.statistics;

import java.util.Optional;

/**
 * A measured value with its 95% confidence interval. NaN stands for a value or an interval end that is not known.
 *
 * @param beyond the true value is larger, because trials timed out
 * @param n the number of trials, events or operations behind the value
 */
public record Estimate(double value, boolean beyond, double low, double high, long n) {
    public static final Estimate NONE = new Estimate(Double.NaN, false, Double.NaN, Double.NaN, 0);

    /** Returns a quantile of times, in nanoseconds. */
    public static Estimate of(Optional<Quantile> quantile) {
        return quantile.map(q -> of(q.value(), q.beyond(), q.interval(), q.n(), 1)).orElse(NONE);
    }

    public static Estimate of(Proportion share) {
        return share.n() == 0 ? NONE : of(share.share(), false, share.interval(), share.n(), 1);
    }

    /** Returns the number of events in a period of this many hours. */
    public static Estimate of(Rate rate, double hours) {
        return rate.nanos() == 0 ? NONE : of(rate.perHour(), false, rate.interval(), rate.events(), hours);
    }

    public static Estimate of(double value, boolean beyond, Interval interval, long n, double scale) {
        return new Estimate(scale * value, beyond, scale * known(interval.low()), scale * known(interval.high()), n);
    }

    private static double known(double end) {
        return Double.isFinite(end) ? end : Double.NaN;
    }

    public boolean measured() {
        return !Double.isNaN(value);
    }
}
