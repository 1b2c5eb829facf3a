package dev.longhaul.results.report.sweep;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Rate;
import java.util.function.DoubleFunction;
import org.apiguardian.api.API;

/**
 * One number of a cell with its interval.
 *
 * @param value in the unit of its {@link Swept}; NaN: not measured
 * @param beyond the true value is larger: it fell among those that were given up
 * @param low 95 %; NaN: not known
 * @param high 95 %; NaN: not known
 * @param n trials, events or operations behind it
 */
@API(status = API.Status.INTERNAL)
public record SweptFigure(double value, boolean beyond, double low, double high, long n) {
    public static final SweptFigure NONE = new SweptFigure(Double.NaN, false, Double.NaN, Double.NaN, 0);

    /** In nanoseconds. */
    public static SweptFigure of(Quantile q) {
        return of(q.value(), q.beyond(), q.interval(), q.n());
    }

    public static SweptFigure of(Proportion share) {
        return share.n() == 0 ? NONE : of(share.share(), false, share.interval(), share.n());
    }

    /** @param times what an hour is multiplied by */
    public static SweptFigure of(Rate rate, double times) {
        return rate.nanos() == 0
                ? NONE
                : new SweptFigure(times * rate.perHour(), false, times * rate.interval().low(),
                        times * rate.interval().high(), rate.events());
    }

    private static SweptFigure of(double value, boolean beyond, Interval interval, long n) {
        return new SweptFigure(value, beyond, known(interval.low()), known(interval.high()), n);
    }

    /** NaN for an end that is not known. */
    public static double known(double end) {
        return Double.isFinite(end) ? end : Double.NaN;
    }

    public boolean measured() {
        return !Double.isNaN(value);
    }

    /** "1.62 s", "> 10 s". */
    public String text(DoubleFunction<String> unit) {
        return measured() ? (beyond ? "> " : "") + unit.apply(value) : "not measured";
    }

    /** "1.1–2.9 s", "up to 0.9", "from 7 s", "no interval" where too little was seen for one, or nothing where nothing was measured. */
    public String interval(DoubleFunction<String> unit) {
        if (!measured()) {
            return "";
        }
        boolean below = low > 0;
        if (Double.isNaN(high)) {
            return below ? "from " + unit.apply(low) : "no interval";
        }
        return below || high == 0 ? range(unit.apply(Math.max(0, low)), unit.apply(high)) : "up to " + unit.apply(high);
    }

    /** A unit that both have is written once. */
    private static String range(String low, String high) {
        if (low.startsWith("<") || high.startsWith(">")) {
            return low + " to " + high;
        }
        int unit = high.indexOf(' ');
        return (unit > 0 && low.endsWith(high.substring(unit))
                ? low.substring(0, low.length() - high.length() + unit)
                : low) + "–" + high;
    }

    /** Both, for a table; sorts by the value. */
    public Table.Cell cell(DoubleFunction<String> unit) {
        String interval = interval(unit);
        return measured()
                ? Table.Cell.of(text(unit) + (interval.isEmpty() ? "" : " (" + interval + ")"),
                        value)
                : Table.Cell.of(Numbers.significant(Double.NaN), -1);
    }
}
