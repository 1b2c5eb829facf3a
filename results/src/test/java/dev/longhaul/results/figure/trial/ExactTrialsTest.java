package dev.longhaul.results.figure.trial;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExactTrialsTest {
    private static final Phases PHASES = new Phases(1, 1, 1, 20_000 * MS, 0, 0, 20_000 * MS);

    private final List<TrialResult> trials = new ArrayList<>();

    /** A leader after so many ms, where a link took {@code late} ms too long and the fault was in effect after {@code moment} ms. */
    private TrialResult trial(long least, long time, double late, long moment, long stalled) {
        Cell cell = new Cell("w", new Timeouts(least * MS, 2 * least * MS, least / 2 * MS), "all");
        long measured = (long) ((1 + late) * MS);
        TrialRecord trial = new TrialRecord(0, "c", "t" + trials.size(), cell, "processes", TrialKind.CUT_OFF,
                List.of(), 1, 10_000 * MS, PHASES, Outcome.OK, true, "", 0,
                List.of(new PairProbe(0, 1, MS, measured, late <= 1)), List.of(), List.of());
        FaultRecord fault = new FaultRecord(1000 * MS - moment * MS, "c", trial.trial(), "cut_off", "leader",
                List.of(0), 0, 1000 * MS, 0, 0, "");
        TrialResult result = new TrialResult(trial, Optional.of(fault),
                Optional.of(new Takeover(1000 * MS, 0, 0, (1000 + time) * MS, 0, 1, 2)), new TreeMap<>(),
                new TreeMap<>(), new TreeSet<>(), List.of(), List.of(), List.of(), 0, 0, StaleLeaders.NONE,
                stalled * MS);
        trials.add(result);
        return result;
    }

    @Test
    void aLinkThatTakesTwoMillisecondsTooLongSpoilsAnElectionOf50MillisecondsAndNotOneOf1000() {
        trial(50, 50, 2, 0, 0);
        assertEquals(List.of(), ExactTrials.ofLeader(trials));
        trials.clear();
        assertEquals(6 * MS, trial(800, 1000, 2, 0, 0).error().ofElection());
        assertEquals(trials, ExactTrials.ofLeader(trials));
    }

    @Test
    void cutOffsThatTookATenthOfASecondCountWhereALeaderComesAfterThreeSeconds() {
        trial(1000, 2780, 0, 104, 0);
        trial(1000, 1640, 0, 68, 0);
        trial(1000, 3620, 0, 109, 0);
        trial(1000, 3620, 0, 180, 0);
        assertEquals(trials, ExactTrials.ofLeader(trials));
    }

    @Test
    void aShortTimeIsNotLeftOutWhereALongOneWithTheSameErrorCounts() {
        trial(50, 80, 10, 0, 0);
        trial(50, 400, 10, 0, 0);
        trial(50, 420, 10, 0, 0);
        assertEquals(trials, ExactTrials.ofLeader(trials));
    }

    @Test
    void aTimeInWhichTheMachineStoodStillTellsNothingOfASetting() {
        TrialResult stalled = trial(150, 1000, 0, 0, 600);
        trial(150, 300, 0, 0, 0);
        trial(150, 320, 0, 0, 0);
        assertFalse(ExactTrials.ofLeader(trials).contains(stalled));
        assertFalse(ExactTrials.waitedInVain(stalled));
        assertTrue(ExactTrials.waitedInVain(trials.get(1)));
    }

    @Test
    void theErrorOfAMedianIsWhatThoseOfItsTrialsCanMakeOfIt() {
        Sample times = Sample.of(LongStream.of(100, 300)).plus(
                Sample.of(LongStream.of(200)).within(15));
        Quantile median = times.median().orElseThrow();
        assertEquals(200, median.value());
        assertEquals(15, median.error());
        assertEquals(0, Sample.of(LongStream.of(100, 300)).median().orElseThrow().error());
    }
}
