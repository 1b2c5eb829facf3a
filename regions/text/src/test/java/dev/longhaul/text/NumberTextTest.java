package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NumberTextTest {
    @Test
    void whoMayHaveMeantAThousandIsTold() {
        assertEquals(Optional.of("'1.500' is ambiguous: it can mean 1.5 or 1500. Write 1.5 or 1500."),
                NumberText.thousands("1.500-2.500"));
        assertTrue(NumberText.thousands("12.345 ms").orElseThrow().endsWith("Write 12.3450 or 12345."));
        assertEquals(List.of(),
                Stream.of("1.250-2.500 s", "2.345 s", "0.125", "12.5", "1.0000", "10.1.000.1", "150-300")
                        .flatMap(text -> NumberText.thousands(text).stream()).toList());
    }

    @Test
    void wholeNumbersHave64Bits() {
        assertEquals(OptionalLong.of(Long.MIN_VALUE), NumberText.whole("-9223372036854775808"));
        assertEquals(OptionalLong.empty(), NumberText.whole("9223372036854775808"));
    }

    @Test
    void whatOnlyJavaTakesForANumberIsNone() {
        assertEquals(List.of(0.5, -200.0, 3.0),
                Stream.of(".5", "-2e2", " 3. ").map(text -> NumberText.decimal(text).orElseThrow()).toList());
        assertEquals(List.of(),
                Stream.of("4d", "0x1p3", "NaN", "1,5", "").map(NumberText::decimal).filter(OptionalDouble::isPresent)
                        .toList());
    }
}
