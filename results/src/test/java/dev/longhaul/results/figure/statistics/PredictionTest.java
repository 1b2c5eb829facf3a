package dev.longhaul.results.figure.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PredictionTest {
    /** Of an odd number n = 2k + 1 of uniform values the median has a Beta distribution: for 9 its 2.5 % and 97.5 % are at 0.212 and 0.788. */
    @Test
    void theMedianOfAFewLiesWhereTheoryHasIt() {
        Interval nine = Prediction.median(Sample.of(LongStream.range(0, 1000)), 9);

        assertEquals(212, nine.low(), 12);
        assertEquals(788, nine.high(), 12);
    }

    @Test
    void whatHadNoEndLeavesTheIntervalOpen() {
        Interval ten = Prediction.median(Sample.of(LongStream.range(0, 60), LongStream.range(0, 40)), 10);

        assertTrue(Double.isInfinite(ten.high()) && ten.low() >= 0, ten::toString);
        assertEquals(Interval.UNKNOWN, Prediction.median(Sample.EMPTY, 10));
    }
}
