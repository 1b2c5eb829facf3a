package dev.longhaul.chaos.product.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogStampTest {
    private static final long NANOS = 1_797_926_789_216_934_861L;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "1797926789216934861 | 1797926789216934861 | 1", "1797926789216934 | 1797926789216934000 | 1000",
            "1797926789216 | 1797926789216000000 | 1000000", "1797926789 | 1797926789000000000 | 1000000000",
            "1797926789.216934861 | 1797926789216934861 | 1", "1797926789.2 | 1797926789200000000 | 100000000",
            "2026-12-22T08:46:29.216934861Z | 1797929189216934861 | 1",
            "2026-12-22 08:46:29.216 UTC | 1797929189216000000 | 1000000",
            "2026/12/22 08:46:29.216934 | 1797929189216934000 | 1000",
            "2026-12-22T09:46:29+01:00 | 1797929189000000000 | 1000000000",
            "2026-12-22T16:46:29.216+0800 | 1797929189216000000 | 1000000",
            "2026-12-22 08:46:29,216 | 1797929189216000000 | 1000000"})
    void aStampIsAsExactAsItsLastDigit(String text, long nanos, long error) {
        assertEquals(Optional.of(new LogStamp(nanos, error)), LogStamp.of(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "now", "08:46:29", "12345", "17979267892", "179792678921693486112"})
    void whatIsNoMomentIsNone(String text) {
        assertEquals(Optional.empty(), LogStamp.of(text));
    }

    @Test
    void oneOfAnotherZoneIsNotOfAboutNow() {
        assertTrue(LogStamp.of(Instant.now().toString()).orElseThrow().isPresent());
        assertFalse(LogStamp.of(LocalDateTime.now(ZoneOffset.ofHours(2)).toString()).orElseThrow().isPresent());
        assertFalse(new LogStamp(NANOS, 1).isPresent());
    }
}
