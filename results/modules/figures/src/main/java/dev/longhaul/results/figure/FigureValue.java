package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;

/**
 * What one configuration showed for one {@link Figure}.
 *
 * @param times the observations of a time or a rate, with their censoring and clusters
 * @param count the items or events that were found
 * @param total the trials or items that were checked; for events, the nanoseconds observed
 * @param note narrows the scope, as "worst target: db" does; without a value, why the figure does not apply
 * @param simulated whether the value comes from the simulation that follows the trials
 * @param derived the number of a threshold or a forecast
 */
public record FigureValue(Sample times, long count, long total, String note, boolean simulated, Estimate derived) {
    static final FigureValue NONE = counted(0, 0);

    FigureValue(Sample times, long count, long total, String note, boolean simulated) {
        this(times, count, total, note, simulated, Estimate.NONE);
    }

    static FigureValue of(Estimate derived, boolean simulated) {
        return new FigureValue(Sample.EMPTY, 0, derived.n(), "", simulated, derived);
    }

    static FigureValue of(Sample times) {
        return of(times, times.n());
    }

    /** For something that not every trial has, such as split-brain. */
    static FigureValue of(Sample times, long trials) {
        return new FigureValue(times, 0, trials, "", false);
    }

    static FigureValue counted(long count, long total) {
        return new FigureValue(Sample.EMPTY, count, total, "", false);
    }

    static FigureValue of(Rate rate, boolean simulated) {
        return new FigureValue(Sample.EMPTY, rate.events(), rate.nanos(), "", simulated);
    }

    FigureValue with(String text) {
        return new FigureValue(times, count, total, text, simulated, derived);
    }

    public boolean measured() {
        return total > 0 || count > 0;
    }
}
