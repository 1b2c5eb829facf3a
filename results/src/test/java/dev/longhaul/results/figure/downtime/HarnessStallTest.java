package dev.longhaul.results.figure.downtime;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages that coincide with Longhaul's own stalls. Times are ms since the heal, and the leader tolerates 400 ms. */
class HarnessStallTest {
    private static final long HEAL = 10_000;
    private static final long INTERVAL = 100;
    private static final long LATENCY = 50;

    private final Drill drill = new Drill().system("longhaul", "Longhaul", new Timeouts(800 * MS, 1200 * MS, 400 * MS))
            .trial(TrialKind.KILL);
    private final TrialRecord trial = drill.run().trials().get(0);
    private final List<RunEvent> stalls = new ArrayList<>();
    private final List<Span> late = new ArrayList<>();

    private long at(long sinceHeal) {
        return trial.t() + (HEAL + sinceHeal) * MS;
    }

    private void stall(String where, long from, long to) {
        stalls.add(new RunEvent.Stall(at(from), trial.cluster(), trial.trial(), RunEvent.NO_NODE, (to - from) * MS,
                where));
        if (where.equals("harness")) {
            late.add(new Span(from, to));
        }
    }

    /** Returns the run in which no probe is answered between two instants. */
    private Run run(long from, long to) {
        List<Probe> probes = LongStream.iterate(-HEAL, due -> due < 50_000, due -> due + INTERVAL)
                .mapToObj(due -> late.stream().filter(one -> one.from() < due && due < one.to() - INTERVAL).findFirst()
                        .map(one -> probe(due, Probe.Result.SKIPPED, one.to()))
                        .orElse(probe(due, Probe.Result.OK, due >= from && due < to ? to : due + LATENCY)))
                .toList();
        return drill.run().withEvents(stalls).withProbes(probes);
    }

    /** Returns the cause and the bounds of each outage of that run. */
    private List<String> outages(long from, long to) {
        return Timelines.of(run(from, to)).of(trial.cell()).get(0).outages().stream()
                .map(one -> one.cause().type() + " " + one.length().least() / MS + "-" + one.length().most() / MS)
                .toList();
    }

    private Probe probe(long due, Probe.Result result, long end) {
        return new Probe(at(due), trial.cluster(), trial.trial(), "eu", Probe.Kind.WRITE, "k" + due, false, result,
                at(end), 1);
    }

    @Test
    void anOutageNeedsOneSecondInWhichLonghaulRan() {
        stall("harness", 50, 380);
        stall("harness", 600, 800);
        stall("harness", 1450, 1810);
        assertEquals(List.of("HEAL 50-1810"), outages(0, 1810));
    }

    @Test
    void aStallOfTheProxyIsNoPartOfAnOutage() {
        stall("links", 900, 1250);
        assertEquals(List.of("HEAL 900-1300"), outages(0, 1300));
    }

    @ParameterizedTest
    @ValueSource(strings = {"harness", "links"})
    void anElectionAfterAStallThatTheLeaderCannotTolerateIsNotBlamedOnTheHeal(String where) {
        stall(where, 50, 610);
        assertEquals(List.of("HOST 1250-1810"), outages(0, 1810));
    }

    @Test
    void skippedProbesExplainAnOutageWithoutARecordedStall() {
        late.add(new Span(50, 1810));
        assertEquals(List.of("HOST 100-1810"), outages(0, 1810));
    }

    @Test
    void skippedProbesAreNoOutageWithoutAKnownCause() {
        late.add(new Span(40_050, 41_810));
        assertEquals(List.of("HOST 100-1810"), outages(40_000, 41_810));
    }

    @Test
    void aRealOutageIsReportedDespiteAStallThatTheLeaderTolerates() {
        stall("harness", 50, 350);
        assertEquals(List.of("HEAL 1810-1810"), outages(0, 1810));
    }

    @Test
    void aRealOutageIsReportedIfItBeganBeforeALongStall() {
        stall("links", 1100, 1600);
        assertEquals(List.of("HEAL 2700-2700"), outages(0, 2700));
    }

    @Test
    void aRealOutageIsReportedIfItOutlastsAnElection() {
        stall("links", 50, 610);
        assertEquals(List.of("HEAL 5000-5000"), outages(0, 5000));
    }

    @Test
    void frequentStallsDoNotHideALongOutage() {
        LongStream.range(0, 13).forEach(second -> stall("harness", 1000 * second + 500, 1000 * second + 700));
        assertEquals(List.of("HEAL 12500-13000"), outages(0, 13_000));
    }

    @Test
    void aFailoverOnABusyHostCountsEvenIfItsFirstProbeOutlastsTheFault() {
        drill.fault("kill", 1, HEAL + 1000, HEAL + 1900);
        stall("crowding", 0, 3000);
        assertEquals(List.of("FAULT 1000-1000"), outages(1000, 2000));
    }

    @Test
    void aDowntimeThatAStallHidesIsChartedAsUnknown() {
        drill.leaderless();
        stall("harness", -8500, -7000);
        String page = new RunReport(new Facts(Analysis.of(run(-9000, -7000))), Optional.empty(), List.of()).page()
                .html();
        assertTrue(page.contains("write downtime is unknown"));
        assertFalse(page.contains("): no write downtime"));
    }
}
