package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    private static final long MS = 1_000_000;

    @ParameterizedTest
    @ValueSource(strings = {"5m", "5min", "5 min", "5 minutes", "5M", "300s", "300 sec", "300000 ms", "4m 60s",
            "0.5m270s"})
    void fiveMinutesAreWrittenInManyWays(String text) {
        assertEquals(300_000 * MS, Durations.nanos(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"5 | invalid duration '5'. Use a number and a unit", "fast | invalid"
            + " duration 'fast'",
            "5 parsecs | unknown time unit 'parsecs'", "1,5s | Use a point as the decimal separator",
            "1q | 'q' (valid", "3mth | 'mth' (valid", "3mn | 'mn' (valid", "2ds | 'ds' (valid", "3mons | 'mons' (valid",
            "3 monts | did you mean 'month'?", "2 weks | did you mean 'wks'?",
            "999999999999d | is too long", "1 500 ms | Do not use thousands separators",
            "1.5e3 ms | Do not use an exponent"})
    void whatIsNoTimeIsToldWithWhatWouldBeOne(String text, String told) {
        String message = assertThrows(IllegalArgumentException.class, () -> Durations.nanos(text)).getMessage();
        assertTrue(message.contains(told), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"150-300", "150 - 300", "150\u2013300", "150 \u2014 300", "150..300", "150 to 300",
            "150-300ms",
            "0.15 - 0.3 s", "150ms-300ms"})
    void aRangeHasItsEndsWithAnyDashBetweenThem(String text) {
        assertEquals(List.of(150 * MS, 300 * MS), Durations.span(text, "ms"));
    }

    @Test
    void aNumberBehindAUnitHasTheUsualOneAndIsNotGuessed() {
        assertEquals(List.of(1_000 * MS, 1_200 * MS), Durations.span("1s-1200", "ms"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Durations.span("1s-2", "ms")).getMessage()
                .contains("Put the unit on the second value, or on both."));
        assertThrows(IllegalArgumentException.class, () -> Durations.span("1s-2", ""));
    }

    @Test
    void decimalsStandBehindAPointHoweverManyThereAre() {
        assertEquals(List.of(1_500_000L, 2_500_000L), Durations.span("1.500-2.500", "ms"));
        assertEquals(10 * MS, Durations.nanos("10.000 ms"));
        assertEquals(List.of(1_250 * MS, 2_500 * MS), Durations.span("1.250-2.500 s", "ms"));
        assertEquals(2_345 * MS, Durations.nanos("2.345 s"));
        assertEquals(500 * MS, Durations.nanos(".5 s"));
    }

    @Test
    void aLimitMayBeLongerThanAnyRun() {
        assertEquals(Duration.ofMinutes(90), Durations.limit("1h30m"));
        assertEquals(Duration.ofNanos(Long.MAX_VALUE), Durations.limit("999999999h"));
    }
}
