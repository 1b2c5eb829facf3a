package dev.longhaul.chaos.tool.advice;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.text.FigureText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One setting, with the figures by which the advice compares it.
 *
 * @param values in the product's terms
 * @param timeout the election timeout or its equivalent, in nanoseconds
 */
record SettingFigures(String label, Map<String, Long> values, long timeout, List<Figure> figures) {
    /** The keys of advice.json, and the columns of the page's first table. */
    enum Kind {
        DOWNTIME_PER_KILL_MS("Downtime per leader kill", "simulated median"),
        DETECTION_MS("Time to notice a silent leader", "at most"),
        SILENCE_TOLERANCE_MS("Silence tolerance", "where elections start"),
        RESPONSE_TOLERANCE_MS("DCS response time", "that the primary survives"),
        DISTURBANCES_PER_MONTH("Longer disturbances", "a month, worst leader site"),
        ELECTIONS_PER_MONTH("Spurious elections", "a month, with 95% interval"),
        DOWNTIME_PER_YEAR_MS("Write downtime", "a year, with 95% interval");

        final String heading;
        final String note;

        Kind(String heading, String note) {
            this.heading = heading;
            this.note = note;
        }

        boolean isTime() {
            return name().endsWith("_MS");
        }

        String format(double value) {
            return isTime() ? Numbers.duration(value) : FigureText.expected(value);
        }
    }

    /** How the true figure relates to a value. */
    enum Bound {
        ESTIMATE,
        AT_LEAST,
        AT_MOST
    }

    /** Times are in nanoseconds. A bound has no interval, so its ends equal its value. */
    record Figure(Kind kind, Bound bound, double value, double low, double high) {
        static Figure of(Kind kind, Bound bound, double value) {
            return new Figure(kind, bound, value, value, value);
        }

        static Figure of(Kind kind, Estimate estimate) {
            return estimate.beyond()
                    ? of(kind, Bound.AT_LEAST, estimate.low())
                    : new Figure(kind, Bound.ESTIMATE, estimate.value(), estimate.low(), estimate.high());
        }

        /** Returns the value without its interval. */
        String text() {
            return switch (bound) {
                case ESTIMATE -> "";
                case AT_LEAST -> "at least ";
                case AT_MOST -> "at most ";
            } + kind.format(value);
        }

        /** Empty if there is none. */
        String interval() {
            return kind.format(low).equals(kind.format(high))
                    ? ""
                    : FigureText.range(new Estimate(value, false, low, high, 0), kind::format);
        }
    }

    Optional<Figure> get(Kind kind) {
        return figures.stream().filter(figure -> figure.kind() == kind).findFirst();
    }
}
