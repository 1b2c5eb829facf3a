package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** 02/01/2026 is a day in January to some, and in February to others. */
class SlashedDatesTest {
    /** The lines on which operations begin, in the order in which they did; the logs of two clients are joined, the later one first. */
    private static List<Integer> order(String earlier, String later) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int process = 0; process < 2; process++) {
            for (String type : List.of("invoke", "ok")) {
                text.append(String.format(
                        "{\"process\":%d,\"type\":\"%s\",\"f\":\"write\",\"value\":1,\"time\":\"%s 10:00:0%d\"}%n",
                        process, type, process == 0 ? later : earlier, type.length() == 2 ? 2 : 1));
            }
        }
        return Written.read(text.toString()).operations().stream().map(Op::line).toList();
    }

    @ParameterizedTest
    @CsvSource({"02/02/2026, 31/03/2026", "12/01/2026, 13/01/2026", "02/01/2026, 31/01/2026", "01/12/2026, 01/13/2027",
            "01/31/2026, 02/01/2026", "01/02/2026, 02/03/2026", "03/04/2026, 03/05/2026", "02.01.2026, 01.02.2026"})
    void oneDayAboveTwelveTellsOfAllAndSoDoesAnOrderThatIsTheSame(String earlier, String later) throws IOException {
        assertEquals(List.of(3, 1), order(earlier, later));
    }

    @ParameterizedTest
    @CsvSource({"02/01/2026, 01/02/2026, the order of events depends on",
            "01/02/2026, 02/01/2026, the order of events depends on",
            "31/01/2026, 02/28/2026, the dates in this file disagree"})
    void whereTheOrderDependsOnItWhoeverWroteItIsAsked(String earlier, String later, String why) {
        String message = assertThrows(HistoryFormatException.class, () -> order(earlier, later)).getMessage();
        assertTrue(message.contains(why) && message.contains("Write dates as 2026-01-31"), message);
    }

    @Test
    void allOfOneDayNeedNoAnswer() throws IOException {
        assertEquals(2, order("02/01/2026", "02/01/2026").size());
    }
}
