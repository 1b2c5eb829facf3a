package dev.longhaul.results.figure.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

class RanksTest {
    private static final Sample MANY = Sample.of(LongStream.rangeClosed(1, 1000));

    @Test
    void oneValueIsHeldAgainstTheMiddleOfTheOthers() {
        // 25 of 1001 places below it have 2.5 %
        assertEquals(new Interval(25 / 500.0, 976 / 500.0), Ranks.ratio(MANY, Sample.of(LongStream.of(500))));
        assertTrue(Ranks.ratio(MANY, Sample.of(LongStream.of(990))).high() < 1);
        assertTrue(Ranks.ratio(MANY, Sample.of(LongStream.of(10))).low() > 1);
    }

    @Test
    void smallTablesAreThePublishedOnes() {
        // Mann and Whitney's table: at 5 % two-sided the critical U of 5 and 5 values is 2, of 4 and 4 it is 0, and 3 and 3 have none
        assertEquals(new Interval(ratio(5, 3), 1 / ratio(5, 3)), Ranks.ratio(powers(5), powers(5)));
        assertEquals(new Interval(ratio(4, 1), 1 / ratio(4, 1)), Ranks.ratio(powers(4), powers(4)));
        assertEquals(Interval.UNKNOWN, Ranks.ratio(powers(3), powers(3)));
    }

    @Test
    void ofTwoSamplesOfOneDistributionTheIntervalLeavesOutOneAsOftenAsItSays() {
        Random random = new Random(1);
        int wrong = 0;
        for (int i = 0; i < 2000; i++) {
            Sample twin = Sample.of(LongStream.generate(() -> 1000 + random.nextInt(9000)).limit(200));
            Sample real = Sample.of(LongStream.generate(() -> 1000 + random.nextInt(9000)).limit(1 + i % 5));
            wrong += Ranks.ratio(twin, real).contains(1) ? 0 : 1;
        }
        assertTrue(wrong > 40 && wrong <= 110, wrong + " of 2000");
    }

    /** The c-th smallest ratio of n powers of 2 to themselves. */
    private static double ratio(int n, int c) {
        return LongStream.range(0, n * n).mapToDouble(i -> Math.pow(2, i / n - i % n)).sorted().skip(c - 1).findFirst()
                .orElseThrow();
    }

    private static Sample powers(int n) {
        return Sample.of(LongStream.range(0, n).map(i -> 1L << i));
    }
}
