package dev.longhaul.results.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.verdict.Finding.Outcome;
import org.junit.jupiter.api.Test;

class EvidenceTest {
    private static final double SECOND = 1e9;

    @Test
    void oneFailureIsAnAccidentAndTwoOfThreeSpeakAgainstASetting() {
        assertEquals(Outcome.NOT_MEASURED, Evidence.ofTrials(0, 1, false));
        assertEquals(Outcome.MISSED, Evidence.ofTrials(0, 2, false));
        assertEquals(Outcome.MISSED, Evidence.ofTrials(1, 3, false));
        assertEquals(Outcome.NOT_MEASURED, Evidence.ofTrials(2, 4, false));
    }

    @Test
    void inVirtualTimeOneThatWaitedInVainIsNoAccident() {
        assertEquals(Outcome.MISSED, Evidence.ofTrials(0, 1, true));
        assertEquals(Outcome.NOT_MEASURED, Evidence.ofTrials(1, 1, true));
    }

    @Test
    void fiveTrialsThatDidWhatTheyShouldSpeakForASettingAndFourDoNot() {
        assertEquals(Outcome.NOT_MEASURED, Evidence.ofTrials(4, 4, false));
        assertEquals(Outcome.MET, Evidence.ofTrials(5, 5, false));
        assertEquals(Outcome.NOT_MEASURED, Evidence.ofTrials(6, 8, false));
        assertEquals(Outcome.MET, Evidence.ofTrials(7, 8, false));
    }

    @Test
    void anOutageShorterThanOneReplacementBoundsTheShareFromAboveOnly() {
        Interval share = Evidence.leaderlessShare(10 * SECOND, 0.2 * SECOND, 0.3 * SECOND);
        assertEquals(0, share.low());
        assertEquals(3.6889 * 0.03, share.high(), 1e-5);
    }

    @Test
    void aLongOutageIsManyReplacementsThatFailed() {
        assertTrue(Evidence.leaderlessShare(10 * SECOND, 9 * SECOND, 0.3 * SECOND).low() > 0.5);
    }
}
