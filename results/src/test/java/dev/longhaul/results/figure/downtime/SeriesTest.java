package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each character is a second: '.' is a success, 'x' a failure, 'F' a failure as a fault begins, and ' ' a pause. 'T'
 * is like 'F' and 't' like 'x', but they begin a trial.
 */
class SeriesTest {
    private static final long SECOND = 1_000_000_000;

    private static Series series(String seconds) {
        List<Probe> probes = IntStream.range(0, seconds.length()).filter(at -> seconds.charAt(at) != ' ')
                .mapToObj(at -> new Probe(at * SECOND, "c1", "t" + seconds.toLowerCase().lastIndexOf('t', at), "us",
                        Probe.Kind.WRITE, "key" + at, false,
                        seconds.charAt(at) == '.' ? Probe.Result.OK : Probe.Result.FAILED, at * SECOND + 1, 0))
                .toList();
        return new Series(probes, SECOND);
    }

    private static List<Long> outageStarts(String seconds) {
        return outages(seconds).stream().map(outage -> outage.span().from() / SECOND).toList();
    }

    private static List<OutageFinder.Found> outages(String seconds) {
        Periods faults = new Periods(IntStream.range(0, seconds.length())
                .filter(at -> "FT".indexOf(seconds.charAt(at)) >= 0)
                .mapToObj(at -> new Span(at * SECOND - 2, at * SECOND - 1)));
        return new OutageFinder(series(seconds), faults, faults).find(0, Lateness.NONE);
    }

    private static boolean isPartial(String seconds) {
        Series series = series("....." + seconds + ".".repeat(PartialOutage.MAX_GAP));
        OutageFinder.Found found = new OutageFinder(series, Periods.NONE, Periods.NONE).find(0, Lateness.NONE)
                .getFirst();
        return new OutageProbes(series, found, 0).partial().isPresent();
    }

    @Test
    void aFewSuccessesAtItsEdgesDoNotMakeAnOutagePartial() {
        assertEquals(List.of(false, false, true, true), Stream
                .of("x".repeat(60) + "..xx", "x." + "x".repeat(60), "x".repeat(30) + "." + "x".repeat(30),
                        "x.".repeat(30))
                .map(SeriesTest::isPartial).toList());
    }

    @Test
    void anOutageOnBothSidesOfAPauseIsOneOutage() {
        assertEquals(List.of(3L), outageStarts("...x.x.x.x.         ..xxxx......"));
        assertEquals(List.of(3L), outageStarts("...xxxxxxxx         Fxxxxx......"));
    }

    @Test
    void aNewFaultDoesNotContinueAPartialOutageFromBeforeAPause() {
        assertEquals(List.of(3L, 30L), outageStarts("...x.x.x.x.         ..........Fxxx......"));
    }

    @Test
    void anOutageGoesOnIntoTheNextTrialOnlyIfAProbeFailsBeforeItsFault() {
        assertEquals(List.of(3L, 6L), outageStarts("...FxxTxx..."));
        assertEquals(List.of(3L, 12L), outageStarts("...Fxx      Txx..."));
        assertEquals(List.of(3L), outageStarts("...FxxtFxx..."));
    }

    @Test
    void anOutageWithoutAnEndLastsUntilItsLastFailure() {
        for (String seconds : List.of("...Fxx", "...FxxTxx...")) {
            OutageFinder.Found first = outages(seconds).getFirst();

            assertFalse(first.over(), seconds);
            assertEquals(new Span(3 * SECOND, 5 * SECOND),
                    first.measured(Series.during(series(seconds).probes, first.span())), seconds);
        }
    }

    /** Every third probe of a failover goes to a lost region, and is answered when that returns after 9 s. */
    @Test
    void anOutageEndsWhenLaterProbesSucceedAlthoughEarlierOnesStillWait() {
        long interval = SECOND / 5;
        List<Probe> probes = IntStream.range(0, 100).mapToObj(at -> {
            boolean down = at >= 10 && at < 25;
            boolean late = down && at % 3 == 0;
            boolean failed = down && at % 3 == 1;
            return new Probe(at * interval, "c1", "t1", "eu", Probe.Kind.WRITE, "key" + at, false,
                    failed ? Probe.Result.FAILED : Probe.Result.OK, late ? 9 * SECOND : at * interval + 1, 0);
        }).toList();

        assertEquals(List.of(new Span(2 * SECOND, 5 * SECOND + 1)),
                new OutageFinder(new Series(probes, interval), Periods.NONE, Periods.NONE).find(0, Lateness.NONE)
                        .stream()
                        .map(OutageFinder.Found::span).toList());
    }

    /** Returns the number of outages if latencies rise from 0.3 s to 2.5 s, with or without a change of node. */
    private static int outagesAtRise(int laterNode) {
        List<Probe> probes = IntStream.range(0, 60)
                .mapToObj(at -> new Probe(at * SECOND / 2, "c1", "t1", "ap", Probe.Kind.WRITE, "key" + at, false,
                        Probe.Result.OK, at * SECOND / 2 + (at < 20 ? 3 : 25) * SECOND / 10, at < 20 ? 0 : laterNode))
                .toList();
        return new OutageFinder(new Series(probes, SECOND / 2), Periods.NONE, Periods.NONE).find(0, Lateness.NONE)
                .size();
    }

    @Test
    void aReturnToASlowerEndpointIsNoOutage() {
        assertEquals(0, outagesAtRise(2));
        assertEquals(1, outagesAtRise(0));
    }

    /** Returns the number of slow periods if latencies rise from 10 ms, in a topology with an RTT of 200 ms. */
    private static int slowPeriods(long keptMillis, long newMillis) {
        return slowPeriods(10, keptMillis, newMillis);
    }

    private static int slowPeriods(long firstMillis, long keptMillis, long newMillis) {
        List<Probe> probes = IntStream.range(0, 60)
                .mapToObj(at -> new Probe(at * SECOND, "c1", "t1", "ap", Probe.Kind.READ, "key", at % 2 == 0,
                        Probe.Result.OK,
                        at * SECOND + (at < 20 ? firstMillis : at % 2 == 0 ? newMillis : keptMillis) * 1_000_000, 0))
                .toList();
        return new SlowPeriodFinder(new Series(probes, SECOND), SECOND, Periods.NONE, 20 * SECOND)
                .find(span -> new Cause(Cause.Type.UNKNOWN, "t1", span.from()))
                .size();
    }

    @Test
    void theHandshakeWithADistantDatabaseIsNoDegradation() {
        assertEquals(0, slowPeriods(200, 1450));
        assertEquals(1, slowPeriods(200, 3000));
        assertEquals(1, slowPeriods(1450, 1450));
    }

    @Test
    void aFailoverToANearerLeaderDoesNotMakeTheEarlierLatencyDegraded() {
        assertEquals(0, slowPeriods(1450, 30, 30));
    }
}
