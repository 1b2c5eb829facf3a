package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.report.sweep.SweptFigure;
import org.junit.jupiter.api.Test;

class SweptFigureTest {
    private static String duration(double value, double low, double high) {
        return new SweptFigure(value, false, low, high, 10).interval(Numbers::duration);
    }

    @Test
    void anIntervalIsWrittenWithOneUnitWhereBothEndsHaveIt() {
        assertEquals("1.07–1.27 s", duration(1.1e9, 1.07e9, 1.27e9));
        assertEquals("987 ms–1.34 s", duration(1.1e9, 987e6, 1.34e9));
        assertEquals("72–75%", new SweptFigure(0.74, false, 0.72, 0.75, 10).interval(Numbers::percent));
        assertEquals("< 0.1% to 5.4%", new SweptFigure(0.01, false, 0.0002, 0.054, 10).interval(Numbers::percent));
        assertEquals("3–8", new SweptFigure(5, false, 3, 8, 10).interval(Numbers::significant));
        assertEquals("0–0 ms", duration(0, 0, 0));
    }

    @Test
    void anOpenIntervalSaysWhichEndIsKnown() {
        assertEquals("up to 20 ms", duration(10e6, 0, 20e6));
        assertEquals("up to 20 ms", duration(10e6, Double.NaN, 20e6));
        assertEquals("from 7 s", duration(8e9, 7e9, Double.NaN));
        assertEquals("no interval", duration(8e9, 0, Double.NaN));
        assertEquals("", SweptFigure.NONE.interval(Numbers::duration));
    }
}
