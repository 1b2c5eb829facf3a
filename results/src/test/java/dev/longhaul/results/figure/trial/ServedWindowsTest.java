package dev.longhaul.results.figure.trial;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ServedWindowsTest {
    private static final long MS = 1_000_000;
    private static final Span MINUTE = new Span(0, 60_000 * MS);

    @Test
    void writesAtRandomMomentsThatAreAllAcknowledgedLeaveNoOutage() {
        assertEquals(600, service(writes(10, 3 * MS)).hits());
    }

    @Test
    void theDistanceOfARegionIsNoOutage() {
        ServedWindows far = service(writes(1, 224 * MS));
        assertEquals(600, far.hits());
        assertEquals(Sample.EMPTY, far.outages());
    }

    @Test
    void writesThatWaitedForALeaderAreAnOutageBetweenTwoAcknowledgements() {
        List<Operation> writes = new ArrayList<>(List.of(write(0, 5 * MS, Outcome.OK), write(100 * MS, 5 * MS,
                Outcome.OK), write(300 * MS, 5 * MS, Outcome.OK), write(1010 * MS, 1995 * MS, Outcome.OK)));
        assertEquals(Sample.of(LongStream.of(2700 * MS)), service(writes).outages());
    }

    @Test
    void refusalsWithoutAnAcknowledgedWriteBetweenThemAreOneOutage() {
        List<Operation> writes = List.of(write(1000 * MS, MS, Outcome.REFUSED), write(1500 * MS, MS, Outcome.REFUSED),
                write(1700 * MS, MS, Outcome.OK));
        assertEquals(Sample.of(LongStream.of(701 * MS)), service(writes).outages());
    }

    @Test
    void anOutageThatNoAcknowledgedWriteEndsIsCensored() {
        ServedWindows service = ServedWindows.of(
                List.of(write(0, MS, Outcome.OK), write(250 * MS, 5000 * MS, Outcome.UNKNOWN)), new Span(0, 500 * MS),
                MS, Lateness.NONE);
        assertEquals(Sample.of(LongStream.empty(), LongStream.of(499 * MS)), service.outages());
        assertArrayEquals(new boolean[]{true, true, false, false, false}, service.served());
    }

    @Test
    void theTimeInWhichAClientIsIdleIsNoOutage() {
        List<Operation> writes = List.of(write(0, MS, Outcome.OK), write(5000 * MS, 300 * MS, Outcome.REFUSED),
                write(9000 * MS, MS, Outcome.OK));
        assertEquals(Sample.of(LongStream.of(300 * MS)), service(writes).outages());
    }

    @Test
    void aReadIsNoWrite() {
        Operation read = new Operation(0, "c1", "t1", "a", 0, "get", "k", "v", Outcome.UNKNOWN, 0, 900 * MS, 0, 1, 0,
                -1);
        assertEquals(Sample.EMPTY, service(List.of(read)).outages());
    }

    private static ServedWindows service(List<Operation> operations) {
        return ServedWindows.of(operations, MINUTE, ServedWindows.usual(operations), Lateness.NONE);
    }

    /** At random moments of a minute, so many a second in the mean. */
    private static List<Operation> writes(int rate, long latency) {
        return new Random(7).longs(60L * rate, 0, MINUTE.to()).sorted()
                .mapToObj(t -> write(t, latency, Outcome.OK)).toList();
    }

    private static Operation write(long t, long latency, Outcome outcome) {
        return new Operation(t, "c1", "t1", "a", 0, "put", "k", "v" + t, outcome, t, t + latency, 0, 1, 1, -1);
    }
}
