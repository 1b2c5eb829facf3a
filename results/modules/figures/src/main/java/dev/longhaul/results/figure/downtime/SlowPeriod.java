package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;

/**
 * A period in which one region's writes or reads succeeded, but far more slowly than usual. It is not downtime.
 *
 * @param latency the median during the period
 * @param over whether latency returned to normal while the probes ran
 */
public record SlowPeriod(String client, boolean writes, Span span, long latency, boolean over, Cause cause) {
    /** Returns the duration as a sample of one, which is censored unless the period is over. */
    public Sample length() {
        return new Wait(span.length(), span.length(), over).sample();
    }
}
