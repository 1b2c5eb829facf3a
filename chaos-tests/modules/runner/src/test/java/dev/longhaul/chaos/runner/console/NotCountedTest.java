package dev.longhaul.chaos.runner.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.List;
import org.junit.jupiter.api.Test;

class NotCountedTest {
    private static final long MILLI = 1_000_000;
    private static final Cell CELL = new Cell("three-az", new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all");

    private static String told(String reason, PairProbe... after) {
        return NotCounted.told(new TrialRecord(1, "c1", "t1", CELL, "processes", TrialKind.KILL, List.of(), 1, 0,
                new Phases(1, 2, 3, 4, 5, 6, 7), Outcome.OK, false, reason, -1, List.of(), List.of(after), List.of()));
    }

    @Test
    void lateLinksAreOneShortReasonHoweverManyThereWere() {
        assertEquals("discarded: the host was busy, and link latency was up to 12 ms above target",
                told("calibration after: pair 0-1 takes 4.33 ms instead of 1.33 ms; pair 0-2 takes 13.33 ms instead of"
                        + " 1.33 ms; pair 1-2 did not answer", new PairProbe(0, 1, 1_330_000, 4_330_000, false),
                        new PairProbe(0, 2, 1_330_000, 13_330_000, false), new PairProbe(1, 2, 1_330_000, -1, false)));
    }

    @Test
    void anythingElseIsToldByItsFirstReason() {
        assertEquals("discarded: the fault did not take effect: nobody is leader",
                told("the fault did not take effect: nobody is leader; no leader within 10.0 s"));
    }

    @Test
    void nodesThatDoNotAnswerAreNotListed() {
        assertEquals("discarded: some nodes did not respond to latency probes",
                told("the latency probe after the trial got no response between nodes 0-1, 0-2"));
        assertEquals("discarded: some nodes did not respond to latency probes",
                told("calibration after: pair 0-1 did not answer; pair 0-2 did not answer",
                        new PairProbe(0, 1, 1_330_000, -1, false)));
    }
}
