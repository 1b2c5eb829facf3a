package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.longhaul.results.safety.history.Moment.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MomentTest {
    private static final Duration TEN = Duration.ofSeconds(1_709_287_203);

    @ParameterizedTest
    @ValueSource(strings = {"2024-03-01T10:00:03Z", "2024-03-01 10:00:03", "2024-03-01 10:00:03,000",
            "2024/03/01 10:00:03",
            "01.03.2024 10:00:03", "1.3.2024, 10:00:03", "3/1/2024 10:00:03", "3/1/2024, 10:00:03 AM",
            "2024-03-01 10:00:03 UTC", "2024-03-01 10:00:03 CET", "Fri, 01 Mar 2024 10:00:03 GMT",
            "2024-03-01T11:00:03+01:00", "1709287203 s", "1709287203000 ms"})
    void oneMomentIsWrittenInManyWays(String text) {
        assertEquals(TEN, Moment.of(text, "").time());
    }

    @Test
    void theDigitsOfANumberSince1970TellItsUnit() {
        for (long number = TEN.getSeconds(); number > 0 && number < 2e18; number *= 1000) {
            assertEquals(new Moment(Clock.EPOCH, TEN), Moment.of(number, "").dated());
        }
        assertEquals(Clock.NUMBER, Moment.of(33_227_098_364L, "").dated().clock());
    }

    @Test
    void numbersMayHaveAUnit() {
        assertEquals(new Moment(Clock.ELAPSED, Duration.ofMillis(14)), Moment.of("14 ms", ""));
        assertEquals(Duration.ofMillis(3500), Moment.of("3,5 s", "").time());
        assertEquals(Duration.ofNanos(14), Moment.of(14L, "ns").time());
        assertEquals(Duration.ofHours(12), Moment.of("2024-03-01 10:00:03 PM", "").time().minus(TEN));
        assertNull(Moment.of("soon", ""));
        assertNull(Moment.of("14 ticks", ""));
    }
}
