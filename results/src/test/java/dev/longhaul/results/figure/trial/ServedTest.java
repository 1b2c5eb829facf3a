package dev.longhaul.results.figure.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedTest {
    private static Operation write(long t, long end, Outcome outcome) {
        return new Operation(t, "c1", "t1", "a", 0, "put", "k", "v", outcome, t, end, 0, 1, 0, -1);
    }

    @Test
    void theLongestTimeWithoutWritesIsBetweenTwoThatWereAcknowledged() {
        assertEquals(70, Served.longestWithout(List.of(write(0, 10, Outcome.OK), write(30, 35, Outcome.REFUSED),
                write(40, 80, Outcome.OK), write(85, 90, Outcome.OK))));
    }

    /** Else a cluster that never takes writes again would look like one that lost none. */
    @Test
    void itLastsUntilTheLastOneThatWasWantedIfNoneComesAnyMore() {
        assertEquals(490, Served.longestWithout(
                List.of(write(0, 10, Outcome.OK), write(20, 30, Outcome.REFUSED), write(500, 510, Outcome.UNKNOWN))));
    }
}
