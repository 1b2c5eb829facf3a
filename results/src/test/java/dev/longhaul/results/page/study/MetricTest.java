package dev.longhaul.results.page.study;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.statistics.Estimate;
import org.junit.jupiter.api.Test;

class MetricTest {
    private static String interval(Metric metric, double low, double high) {
        return metric.interval(new Estimate(1, false, low, high, 10));
    }

    @Test
    void anIntervalNamesASharedUnitOnce() {
        assertEquals("1.07–1.27 s", interval(Metric.WRITE_LATENCY, 1.07e9, 1.27e9));
        assertEquals("987 ms–1.34 s", interval(Metric.WRITE_LATENCY, 987e6, 1.34e9));
        assertEquals("0–0 ms", interval(Metric.WRITE_LATENCY, 0, 0));
        assertEquals("72–75%", interval(Metric.FAILED_TERMS, 0.72, 0.75));
        assertEquals("< 0.1% to 5.4%", interval(Metric.FAILED_TERMS, 0.0002, 0.054));
        assertEquals("3–8", interval(Metric.ELECTIONS_PER_DAY, 3, 8));
    }

    @Test
    void anOpenIntervalSaysWhichEndIsKnown() {
        assertEquals("up to 20 ms", interval(Metric.WRITE_LATENCY, 0, 20e6));
        assertEquals("up to 20 ms", interval(Metric.WRITE_LATENCY, Double.NaN, 20e6));
        assertEquals("at least 7 s", interval(Metric.WRITE_LATENCY, 7e9, Double.NaN));
        assertEquals("no CI", interval(Metric.WRITE_LATENCY, 0, Double.NaN));
        assertEquals("", Metric.WRITE_LATENCY.interval(Estimate.NONE));
    }
}
