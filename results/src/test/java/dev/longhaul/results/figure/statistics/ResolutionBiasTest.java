package dev.longhaul.results.figure.statistics;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResolutionBiasTest {
    private static final long MILLI = 1_000_000;
    /** Between resolutions of 200 ms and 2 s. */
    private static final long BIAS = 1800 * MILLI;

    private static Sample around(long millis, int trials) {
        return Sample.of(LongStream.range(0, trials).map(trial -> (millis + trial) * MILLI));
    }

    /** Three trials give no confidence interval. */
    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void aDifferenceWithinTheResolutionIsNotClear(int trials) {
        Sample fine = around(3000, trials);

        assertTrue(new MedianDifference(fine, around(4000, trials)).clear());
        assertFalse(new MedianDifference(fine, around(4000, trials), BIAS).clear());
        assertTrue(new MedianDifference(fine, around(5000, trials), BIAS).clear());
    }
}
