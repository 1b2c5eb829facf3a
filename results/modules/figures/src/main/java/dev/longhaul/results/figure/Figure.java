package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import java.util.function.Function;

/**
 * The definition of one figure. {@link Figures} is the registry.
 *
 * @param key the name in exports, which never changes
 * @param label figures that differ only in their fault share it
 * @param definition what the figure measures, as a phrase that names its statistic
 * @param sensor the evidence without which the figure is not measured
 */
public record Figure(String key, String label, String definition, Statistic statistic, Sensor sensor, Scope scope,
        Function<FigureSet, FigureValue> measure) {
    /** The unit of a figure. */
    public enum Unit {
        NANOSECONDS,
        COUNT,
        /** From 0 to 1. */
        SHARE,
        PER_SECOND
    }

    /** How the observations of a {@link FigureValue} become one number. */
    public enum Statistic {
        MEDIAN(Unit.NANOSECONDS),
        MAXIMUM(Unit.NANOSECONDS),
        /** How many of the items that were checked. */
        TOTAL(Unit.COUNT),
        /** How many in the time that was observed. */
        EVENTS(Unit.COUNT),
        /** Which share of the items that were checked. */
        PROPORTION(Unit.SHARE),
        /** The highest rate that was sustained. */
        RATE(Unit.PER_SECOND),
        /** The length at which something starts to happen. */
        THRESHOLD(Unit.NANOSECONDS),
        /** A predicted number of events. */
        EXPECTED_COUNT(Unit.COUNT),
        /** A predicted total of time. */
        EXPECTED_TIME(Unit.NANOSECONDS);

        private final Unit unit;

        Statistic(Unit unit) {
            this.unit = unit;
        }
    }

    /**
     * The trials and clients that a figure covers.
     *
     * @param fault the only kind of trial that counts, if there is one
     * @param text for a column heading; may be empty
     */
    public record Scope(Optional<TrialKind> fault, String text) {
        static final Scope ALL = of("");

        static Scope of(String text) {
            return new Scope(Optional.empty(), text);
        }

        static Scope after(TrialKind fault) {
            return new Scope(Optional.of(fault), "after " + fault.label());
        }
    }

    public Unit unit() {
        return statistic.unit;
    }

    /** Returns the figure's number. A count or a share has no interval, because requests are not independent. */
    public Estimate estimate(FigureValue value) {
        if (!value.measured()) {
            return Estimate.NONE;
        }
        return switch (statistic) {
            case MEDIAN -> Estimate.of(value.times().median());
            case MAXIMUM, RATE -> plain(value.times().longest(), value, value.total());
            case THRESHOLD, EXPECTED_COUNT, EXPECTED_TIME -> value.derived();
            case TOTAL -> plain(value.count(), value, value.total());
            case EVENTS -> plain(value.count(), value, value.count());
            case PROPORTION -> plain((double) value.count() / value.total(), value, value.total());
        };
    }

    private static Estimate plain(double number, FigureValue value, long n) {
        return new Estimate(number, value.times().censoredCount() > 0, Double.NaN, Double.NaN, n);
    }
}
