package dev.longhaul.results.figure.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.statistics.RankTest.Pair;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RankTestTest {
    private static Sample of(long... times) {
        return Sample.of(LongStream.of(times));
    }

    @Test
    void smallSamplesGetTheExactShareOfAllOrders() {
        Pair separated = new Pair(of(1, 2, 3), of(4, 5, 6));
        assertEquals(1.0 / 20, RankTest.pValue(List.of(separated)));
        assertEquals(2.0 / 20, RankTest.pValue(List.of(new Pair(of(1, 2, 4), of(4, 5, 6)))));
        assertEquals(1.0 / 40, RankTest.pValue(List.of(separated, new Pair(of(70), of(80)))));
    }

    @Test
    void aLowerBoundCanProveThatATimeIsSlowerButNotThatItIsFaster() {
        Sample overFive = Sample.of(LongStream.empty(), LongStream.of(5));
        assertEquals(0.5, RankTest.pValue(List.of(new Pair(of(1), overFive))));
        assertEquals(1, RankTest.pValue(List.of(new Pair(overFive, of(9)))));
    }

    /** For 30 against 30 values, the tables give U = 338 as the critical value at 5%. */
    @Test
    void largeSamplesAgreeWithTheTables() {
        Sample slow = Sample.of(LongStream.range(0, 30).map(rank -> 2 * rank + 1));
        Sample fast = Sample.of(LongStream.range(0, 30).map(rank -> rank < 8 ? 24 : 22));
        assertEquals(0.05, RankTest.pValue(List.of(new Pair(fast, slow))), 0.001);
    }
}
