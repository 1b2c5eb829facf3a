package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.statistics.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrialLogTest {
    @Test
    void aStoredReasonKeepsTheFirstQuotedLineAndTheLogFile() {
        assertEquals("n0 ended: ERROR one | Full log: n0.log", TrialLog.oneLine(
                "n0 ended\n  Error lines:\n    ERROR one\n    ERROR two\n  Last lines:\n    bye\n  Full log: n0.log"));
        assertEquals("one | two", TrialLog.oneLine("one\n two\n"));
    }

    @Test
    void timeInsideTrialsOfSeveralWorldsCountsOnce() {
        assertEquals(25, TrialLog.covered(List.of(new Span(30, 40), new Span(0, 10), new Span(5, 15), new Span(6, 7))));
    }

    @Test
    void noTrialCoversNoTime() {
        assertEquals(0, TrialLog.covered(List.of()));
    }
}
