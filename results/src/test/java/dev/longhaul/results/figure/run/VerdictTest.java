package dev.longhaul.results.figure.run;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.election.Story;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Finding.Outcome;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Objectives;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private static final long SECOND = 1000 * MS;
    private static final long DAY = 86_400 * SECOND;
    private static final Sample QUICK = times(200, 210, 220, 230, 240, 250);

    private long quiet = 30 * SECOND;
    private long spurious;
    private long leaderless;
    private long paused;
    private int violations;
    private boolean simulated;
    private Sample timeToLeader = QUICK;
    private Sample firstWrite = QUICK;
    private Sample writes = all(110);
    private Map<String, Long> chosen = Map.of();
    private long sync;
    private List<LostRegion> losses = List.of();

    @Test
    void realTrialsWithNothingAgainstThemSayForHowLongTheyWereWatched() {
        assertEquals(Status.PROVISIONAL, verdict().status());
        assertEquals(30 * SECOND, verdict().finding(Metric.QUIET_TIME).value());
    }

    @Test
    void fourQuietSimulatedDaysFitAndThreeDoNot() {
        simulated = true;
        quiet = 4 * DAY;
        assertEquals(Status.PASS, verdict().status());
        quiet = 3 * DAY;
        assertEquals(Status.PROVISIONAL, verdict().status());
        quiet = 4 * DAY;
        simulated = false;
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void aViolationIsUnsafeWhateverElseIsGood() {
        violations = 1;
        assertEquals(Status.UNSAFE, verdict().status());
        assertEquals(Metric.VIOLATIONS, verdict().deciding().metric());
    }

    @Test
    void moreThanATwentiethWithoutALeaderIsUnfit() {
        leaderless = quiet / 20;
        assertEquals(Status.PROVISIONAL, verdict().status());
        leaderless = quiet / 6;
        assertEquals(Status.FAIL, verdict().status());
        assertTrue(verdict().deciding().interval().low() > 0.05);
    }

    @Test
    void aLittleMoreTimeWithoutALeaderThanATwentiethMayBeChanceAndDecidesNothing() {
        leaderless = quiet / 12;
        assertEquals(Status.UNKNOWN, verdict().status());
        assertEquals(Metric.LEADERLESS_SHARE, verdict().deciding().metric());
    }

    @Test
    void aThirdOfASecondOfQuietTimeSaysNothingOfALeaderThatWasMissingInMostOfIt() {
        quiet = SECOND / 3;
        leaderless = quiet * 4 / 5;
        assertEquals(Status.UNKNOWN, verdict().status());
    }

    @Test
    void timeWithoutALeaderThatPausesOfTheMachineExplainDoesNotCountAgainstASetting() {
        leaderless = quiet / 2;
        paused = leaderless;
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void fewTrialsThatAllFoundALeaderDoNotSayThatASettingCanBeUsed() {
        timeToLeader = times(200, 210, 220, 230);
        assertEquals(Status.UNKNOWN, verdict().status());
        assertEquals(Metric.LEADER_FOUND, verdict().deciding().metric());
        timeToLeader = times(200, 210, 220, 230, 240);
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void oneTrialWithoutALeaderIsAnAccidentAndTwoOfTwoAreNot() {
        timeToLeader = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND));
        assertEquals(Status.UNKNOWN, verdict().status());
        timeToLeader = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Status.FAIL, verdict().status());
    }

    @Test
    void aLeaderFoundInFewerThanHalfOfTheTrialsIsUnfit() {
        timeToLeader = Sample.of(LongStream.of(900 * MS), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Status.FAIL, verdict().status());
        assertEquals(Metric.LEADER_FOUND, verdict().deciding().metric());
    }

    @Test
    void twoSpuriousElectionsInHalfAMinuteAreACostAndOneIsAnAccident() {
        spurious = 1;
        assertEquals(Status.PROVISIONAL, verdict().status());
        spurious = 2;
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(5760, verdict().deciding().value(), 1e-9);
    }

    @Test
    void writesBeyondThreeTimesTheirBoundAndWhatAProcessTakesAreACost() {
        writes = all(302);
        assertEquals(Status.PROVISIONAL, verdict().status());
        writes = all(306);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals("a to a leader in b", verdict().deciding().about());
    }

    @Test
    void aFewSlowWritesAreNoCost() {
        writes = times(400, 400, 400);
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void whatADiskTakesIsNoCostOfDistance() {
        writes = all(330);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        sync = 10 * MS;
        assertEquals(Status.PROVISIONAL, verdict().status());
        writes = all(336);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(336 / 110.0, verdict().deciding().value(), 1e-9);
    }

    @Test
    void anExcessThatOtherClustersOnTheHostCanCauseIsInconclusive() {
        sync = 10 * MS;
        writes = all(335);
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Outcome.NOT_MEASURED));
    }

    @Test
    void slowWritesAreNoCostOfDistanceWhereNobodyMeasuredTheDisk() {
        writes = all(14_200);
        sync = WorldWrites.UNMEASURED;
        assertEquals(Status.PROVISIONAL, verdict().status());
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Outcome.NOT_MEASURED));
        writes = all(299);
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Outcome.MET));
    }

    @Test
    void aSettingThatTakesNoWriteWhileTheLeaderOfARegionIsLostIsUnfitHoweverQuicklyItElects() {
        losses = List.of(new LostRegion("a", 4, 0), new LostRegion("b", 2, 1), new LostRegion("c", 3, 2));
        assertEquals(Status.FAIL, verdict().status());
        assertEquals(Metric.WRITES_GO_ON, verdict().deciding().metric());
        assertEquals("c", verdict().deciding().about());
        losses = losses.subList(0, 2);
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void aFewFirstWritesMissTheirLimitWhereMoreAreBeyondItThanOneInAHundredExplains() {
        firstWrite = times(200, 210, 220, 230, 240, 10_001);
        assertEquals(Status.PROVISIONAL, verdict().status());
        assertEquals(Outcome.NOT_MEASURED, verdict().findings().get(1).status());
        firstWrite = times(200, 210, 220, 230, 10_001, 10_001);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(10_001 * MS, verdict().deciding().value());
    }

    @Test
    void aFirstWriteAfterMoreThanTenSecondsIsACostAlsoWhenItNeverCame() {
        firstWrite = times(10_001);
        assertEquals(Status.PROVISIONAL, verdict().status(), "one trial is an accident");
        firstWrite = times(10_001, 10_001);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        firstWrite = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertTrue(verdict().deciding().beyond());
    }

    @Test
    void fewSecondsAreNotEnoughAlsoToSayAtWhatCostASettingCanBeUsed() {
        quiet = 4 * SECOND;
        assertEquals(Status.UNKNOWN, verdict().status());
        spurious = 2;
        assertEquals(Status.UNKNOWN, verdict().status());
    }

    @Test
    void anObjectiveOfTheUsersIsHeldAgainstTheMedian() {
        chosen = Map.of("timeToLeader", 225 * MS);
        assertEquals(Status.PROVISIONAL, verdict().status());
        chosen = Map.of("timeToLeader", 224 * MS);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(Metric.TIME_TO_LEADER, verdict().deciding().metric());
    }

    @Test
    void aMedianThatItsErrorMayHavePutBeyondTheLimitMissesNothing() {
        chosen = Map.of("timeToLeader", 224 * MS);
        timeToLeader = QUICK.within(2 * MS);
        assertEquals(Status.PROVISIONAL, verdict().status());
        chosen = Map.of("timeToLeader", 220 * MS);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
    }

    @Test
    void anUnknownObjectiveAndAnImpossibleLimitAreRefusedByName() {
        String unknown = assertThrows(IllegalArgumentException.class, () -> Objectives.of(Map.of("speed", 1L)))
                .getMessage();
        assertTrue(unknown.contains("speed") && unknown.contains("timeToLeader"), unknown);
        assertThrows(IllegalArgumentException.class, () -> Objectives.of(Map.of("timeToLeader", 0L)));
    }

    private Tuning verdict() {
        Quiet time = new Quiet(quiet, 3, Rate.of(spurious, quiet), Rate.of(spurious, quiet), Rate.of(spurious, quiet),
                0, 0, 0, 0, leaderless, paused, (double) leaderless / quiet, 0, 0);
        TreeMap<String, Sample> clients = new TreeMap<>(Map.of("a", firstWrite));
        Recovery kill = new Recovery(TrialKind.KILL, timeToLeader, Sample.EMPTY, Sample.EMPTY, Sample.EMPTY,
                Proportion.of(0, 0), clients,
                new TreeMap<>(), 0,
                Optional.empty());
        WriteLatency pair = new WriteLatency("a", "b", OptionalLong.of(100 * MS), writes, 0, 0, 0);
        CellResult cell = new CellResult(new Cell("w", Story.TIMEOUTS, "all"), new TreeMap<>(), time, List.of(kill),
                List.of(), List.of(pair), List.of(), List.of(), losses, OptionalLong.empty(), Optional.empty(),
                new CellResult.Context(WorldWrites.of(List.of(pair), sync), 200 * MS, violations, simulated), false,
                FollowerTimer.RESET, Targets.NONE);
        return Tuning.of(cell, chosen);
    }

    /** As many as a median needs for an interval. */
    private static Sample all(long milliseconds) {
        return Sample.of(LongStream.generate(() -> milliseconds * MS).limit(6));
    }

    private static Sample times(long... milliseconds) {
        return Sample.of(LongStream.of(milliseconds).map(ms -> ms * MS));
    }
}
