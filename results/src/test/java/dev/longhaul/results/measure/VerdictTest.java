package dev.longhaul.results.measure;

import static dev.longhaul.results.measure.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Verdict.Kind;
import dev.longhaul.results.measure.Verdict.Metric;
import dev.longhaul.results.measure.Verdict.Status;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;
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
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        assertEquals(Metric.QUIET_TIME, verdict().deciding().metric());
        assertEquals(30 * SECOND, verdict().deciding().value());
    }

    @Test
    void fourQuietSimulatedDaysFitAndThreeDoNot() {
        simulated = true;
        quiet = 4 * DAY;
        assertEquals(Kind.FITS, verdict().kind());
        quiet = 3 * DAY;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        quiet = 4 * DAY;
        simulated = false;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
    }

    @Test
    void aViolationIsUnsafeWhateverElseIsGood() {
        violations = 1;
        assertEquals(Kind.UNSAFE, verdict().kind());
        assertEquals(Metric.VIOLATIONS, verdict().deciding().metric());
    }

    @Test
    void moreThanATwentiethWithoutALeaderIsUnfit() {
        leaderless = quiet / 20;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        leaderless = quiet / 6;
        assertEquals(Kind.UNFIT, verdict().kind());
        assertTrue(verdict().deciding().interval().low() > 0.05);
    }

    @Test
    void aLittleMoreTimeWithoutALeaderThanATwentiethMayBeChanceAndDecidesNothing() {
        leaderless = quiet / 12;
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
        assertEquals(Metric.LEADERLESS_SHARE, verdict().deciding().metric());
    }

    @Test
    void aThirdOfASecondOfQuietTimeSaysNothingOfALeaderThatWasMissingInMostOfIt() {
        quiet = SECOND / 3;
        leaderless = quiet * 4 / 5;
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
    }

    @Test
    void timeWithoutALeaderThatPausesOfTheMachineExplainDoesNotCountAgainstASetting() {
        leaderless = quiet / 2;
        paused = leaderless;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
    }

    @Test
    void fewTrialsThatAllFoundALeaderDoNotSayThatASettingCanBeUsed() {
        timeToLeader = times(200, 210, 220, 230);
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
        assertEquals(Metric.LEADER_FOUND, verdict().deciding().metric());
        timeToLeader = times(200, 210, 220, 230, 240);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
    }

    @Test
    void oneTrialWithoutALeaderIsAnAccidentAndTwoOfTwoAreNot() {
        timeToLeader = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND));
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
        timeToLeader = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Kind.UNFIT, verdict().kind());
    }

    @Test
    void aLeaderFoundInFewerThanHalfOfTheTrialsIsUnfit() {
        timeToLeader = Sample.of(LongStream.of(900 * MS), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Kind.UNFIT, verdict().kind());
        assertEquals(Metric.LEADER_FOUND, verdict().deciding().metric());
    }

    @Test
    void twoSpuriousElectionsInHalfAMinuteAreACostAndOneIsAnAccident() {
        spurious = 1;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        spurious = 2;
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertEquals(5760, verdict().deciding().value(), 1e-9);
    }

    @Test
    void writesBeyondThreeTimesTheirBoundAndWhatAProcessTakesAreACost() {
        writes = all(302);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        writes = all(306);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertEquals("a to a leader in b", verdict().deciding().about());
    }

    @Test
    void aFewSlowWritesAreNoCost() {
        writes = times(400, 400, 400);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
    }

    @Test
    void whatADiskTakesIsNoCostOfDistance() {
        writes = all(330);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        sync = 10 * MS;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        writes = all(336);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertEquals(336 / 110.0, verdict().deciding().value(), 1e-9);
    }

    @Test
    void anExcessThatOtherClustersOnTheHostCanCauseIsInconclusive() {
        sync = 10 * MS;
        writes = all(335);
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Status.NOT_MEASURED));
    }

    @Test
    void slowWritesAreNoCostOfDistanceWhereNobodyMeasuredTheDisk() {
        writes = all(14_200);
        sync = WorldWrites.UNMEASURED;
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Status.NOT_MEASURED));
        writes = all(299);
        assertTrue(verdict().findings().stream()
                .anyMatch(f -> f.metric() == Metric.WRITE_FACTOR && f.status() == Status.MET));
    }

    @Test
    void aSettingThatTakesNoWriteWhileTheLeaderOfARegionIsLostIsUnfitHoweverQuicklyItElects() {
        losses = List.of(new LostRegion("a", 4, 0), new LostRegion("b", 2, 1), new LostRegion("c", 3, 2));
        assertEquals(Kind.UNFIT, verdict().kind());
        assertEquals(Metric.WRITES_GO_ON, verdict().deciding().metric());
        assertEquals("c", verdict().deciding().about());
        losses = losses.subList(0, 2);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
    }

    @Test
    void aFewFirstWritesMissTheirLimitWhereMoreAreBeyondItThanOneInAHundredExplains() {
        firstWrite = times(200, 210, 220, 230, 240, 10_001);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        assertEquals(Status.NOT_MEASURED, verdict().findings().get(1).status());
        firstWrite = times(200, 210, 220, 230, 10_001, 10_001);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertEquals(10_001 * MS, verdict().deciding().value());
    }

    @Test
    void aFirstWriteAfterMoreThanTenSecondsIsACostAlsoWhenItNeverCame() {
        firstWrite = times(10_001);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind(), "one trial is an accident");
        firstWrite = times(10_001, 10_001);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        firstWrite = Sample.of(LongStream.empty(), LongStream.of(10 * SECOND, 10 * SECOND));
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertTrue(verdict().deciding().beyond());
    }

    @Test
    void fewSecondsAreNotEnoughAlsoToSayAtWhatCostASettingCanBeUsed() {
        quiet = 4 * SECOND;
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
        spurious = 2;
        assertEquals(Kind.NOT_ENOUGH_DATA, verdict().kind());
    }

    @Test
    void anObjectiveOfTheUsersIsHeldAgainstTheMedian() {
        chosen = Map.of("timeToLeader", 225 * MS);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        chosen = Map.of("timeToLeader", 224 * MS);
        assertEquals(Kind.AT_A_COST, verdict().kind());
        assertEquals(Metric.TIME_TO_LEADER, verdict().deciding().metric());
    }

    @Test
    void aMedianThatItsErrorMayHavePutBeyondTheLimitMissesNothing() {
        chosen = Map.of("timeToLeader", 224 * MS);
        timeToLeader = QUICK.within(2 * MS);
        assertEquals(Kind.NOTHING_AGAINST, verdict().kind());
        chosen = Map.of("timeToLeader", 220 * MS);
        assertEquals(Kind.AT_A_COST, verdict().kind());
    }

    @Test
    void anUnknownObjectiveAndAnImpossibleLimitAreRefusedByName() {
        String unknown = assertThrows(IllegalArgumentException.class, () -> Objectives.of(Map.of("speed", 1L)))
                .getMessage();
        assertTrue(unknown.contains("speed") && unknown.contains("timeToLeader"), unknown);
        assertThrows(IllegalArgumentException.class, () -> Objectives.of(Map.of("timeToLeader", 0L)));
    }

    private Verdict verdict() {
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
                null);
        return new VerdictRules(Objectives.of(chosen), cell, WorldWrites.of(List.of(pair), sync), 200 * MS, violations,
                simulated)
                .verdict();
    }

    /** As many as a median needs for an interval. */
    private static Sample all(long milliseconds) {
        return Sample.of(LongStream.generate(() -> milliseconds * MS).limit(6));
    }

    private static Sample times(long... milliseconds) {
        return Sample.of(LongStream.of(milliseconds).map(ms -> ms * MS));
    }
}
