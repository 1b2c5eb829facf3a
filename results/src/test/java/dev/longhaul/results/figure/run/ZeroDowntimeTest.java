package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.statistics.Sample;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ZeroDowntimeTest {
    private static final long RESOLUTION = 200;

    private static Difference.Answer compare(long before, long after) {
        return Difference.answer(Difference.medianRatio(trials(before), trials(after), 1));
    }

    private static Sample trials(long downtime) {
        return Sample.of(LongStream.range(100, 112).map(percent -> downtime * percent / 100)).withZerosAs(RESOLUTION);
    }

    @Test
    void aChangeFromOrToNoDowntimeIsFound() {
        assertEquals(Difference.Answer.DIFFERENT, compare(0, 3000));
        assertEquals(Difference.Answer.DIFFERENT, compare(3000, 0));
        assertEquals(Difference.Answer.SAME, compare(0, 0));
    }
}
