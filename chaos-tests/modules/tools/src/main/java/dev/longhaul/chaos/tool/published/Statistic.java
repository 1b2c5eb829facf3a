package dev.longhaul.chaos.tool.published;

import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a distribution of times can be summed up as.
 *
 * @param name of its column: mean, sd, min, median, max or a quantile such as p50 or p99.9
 * @param q which quantile it is, 0 to 1; NaN: none
 */
record Statistic(String name, double q) {
    /** All names, for messages. */
    static final String NAMES = "mean, sd, min, median, max and quantiles such as p50 or p99.9";
    static final String MEAN = "mean";
    private static final String SD = "sd";
    private static final Pattern QUANTILE = Pattern.compile("p(\\d{1,2}(?:\\.\\d+)?)");
    private static final double MILLI = 1e6;

    static Optional<Statistic> named(String name) {
        Matcher quantile = QUANTILE.matcher(name);
        if (quantile.matches()) {
            return Optional.of(new Statistic(name, Double.parseDouble(quantile.group(1)) / 100));
        }
        return Optional.ofNullable(switch (name) {
            case MEAN, SD -> new Statistic(name, Double.NaN);
            case "min" -> new Statistic(name, 0);
            case "median" -> new Statistic(name, 0.5);
            case "max" -> new Statistic(name, 1);
            default -> null;
        });
    }

    boolean isQuantile() {
        return !Double.isNaN(q);
    }

    boolean isMean() {
        return name.equals(MEAN);
    }

    /** Of simulated times, in ms; infinite where too many elections were given up to tell. */
    double of(Sample times) {
        if (isQuantile()) {
            return quantile(times, q);
        }
        if (times.censoredCount() > 0) {
            return Double.POSITIVE_INFINITY;
        }
        double mean = times.mean();
        double squares = times.observed().mapToDouble(time -> (time - mean) * (time - mean)).sum();
        return (isMean() ? mean : Math.sqrt(squares / times.n())) / MILLI;
    }

    /** In ms; infinite where too many elections were given up to tell. */
    static double quantile(Sample times, double q) {
        if (q == 0) {
            return times.min().map(least -> least / MILLI).orElse(Double.POSITIVE_INFINITY);
        }
        Quantile quantile = times.quantile(q).orElseThrow();
        return quantile.beyond() ? Double.POSITIVE_INFINITY : quantile.value() / MILLI;
    }
}
