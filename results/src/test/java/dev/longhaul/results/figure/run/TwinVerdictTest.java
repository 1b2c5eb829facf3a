package dev.longhaul.results.figure.run;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.verdict.Finding;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TwinVerdictTest {
    private static final long SECOND = 1000 * MS;
    private static final long DAY = 86_400 * SECOND;
    private static final Sample MEASURED = times(6, 1);

    private long realQuiet = 30 * SECOND;
    private long realSpurious;
    private int violations;
    private Sample writes = times(6, 1);
    private Map<String, Long> chosen = Map.of();
    private long quiet = 4 * DAY;
    private long elections;
    private long leaderless;
    private long slower = 1;
    private int censored;
    private int sameTerm;
    private long firstWrite = SECOND;
    private List<String> broken = List.of();
    private List<LostRegion> realLosses = List.of();
    private List<LostRegion> simulatedLosses = List.of();
    private boolean nobodyLeads;

    @Test
    void fourSimulatedDaysWithoutASpuriousElectionFitAndThreeDoNot() {
        assertEquals(Status.PASS, verdict().status());
        assertTrue(verdict().finding(Metric.SPURIOUS_PER_DAY).simulated());
        assertEquals(3.6889 / 4, verdict().finding(Metric.SPURIOUS_PER_DAY).interval().high(), 1e-4);
        quiet = 3 * DAY;
        assertEquals(Status.PROVISIONAL, verdict().status());
        assertEquals(Finding.Outcome.NOT_MEASURED, verdict().finding(Metric.SPURIOUS_PER_DAY).status());
    }

    @Test
    void threeDaysDoNotFitAlsoWhereTheLimitIsLaxEnoughForThem() {
        chosen = Map.of("spuriousPerDay", 5L);
        quiet = 3 * DAY;
        assertEquals(Status.PROVISIONAL, verdict().status());
        quiet = 4 * DAY;
        assertEquals(Status.PASS, verdict().status());
    }

    @Test
    void whatSpeaksAgainstTheRealTrialsIsNotOutweighedByTheTwin() {
        realSpurious = 2;
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertFalse(verdict().deciding().simulated());
        realSpurious = 0;
        writes = times(6, 10);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        writes = times(6, 1);
    }

    @Test
    void whereTheRealTrialsAreTooFewTheTwinDecidesAndIsSaidTo() {
        assertFalse(verdict().simulated());
        realQuiet = 4 * SECOND;
        assertEquals(Status.PASS, verdict().status());
        assertTrue(verdict().simulated());
        slower = 2;
        assertEquals(Status.UNKNOWN, verdict().status(), "a twin that disagrees decides nothing");
    }

    @Test
    void anObjectiveThatNeitherDecidesIsNotMet() {
        writes = Sample.EMPTY;
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void spuriousElectionsThatTheRealTrialsCannotSeeAreACost() {
        elections = 30;
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(7.5, verdict().deciding().value(), 1e-9);
        assertTrue(verdict().deciding().simulated());
        assertEquals(30, verdict().deciding().n());
    }

    @Test
    void anIntervalRoundTheLimitDecidesNothing() {
        elections = 2;
        assertEquals(Status.PROVISIONAL, verdict().status());
        Finding spurious = verdict().findings().get(0);
        assertEquals(Finding.Outcome.NOT_MEASURED, spurious.status());
        assertEquals(0.5, spurious.value());
    }

    @Test
    void fourHundredElectionsSayEnoughInAShorterTime() {
        elections = 400;
        quiet = 2 * DAY;
        chosen = Map.of("spuriousPerDay", 250L);
        assertEquals(Status.PASS, verdict().status());
        elections = 399;
        assertEquals(Status.PROVISIONAL, verdict().status());
    }

    @Test
    void aTwinThatDisagreesDecidesNothing() {
        slower = 2;
        assertEquals(Status.PROVISIONAL, verdict().status());
        elections = 30;
        assertEquals(Status.PROVISIONAL, verdict().status());
        assertTrue(verdict().findings().stream().noneMatch(Finding::simulated));
        slower = 1;
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
    }

    @Test
    void twoLeadersOfOneTermInTheTwinAreUnsafeAlsoWhenItDisagrees() {
        sameTerm = 1;
        assertEquals(Status.UNSAFE, verdict().status());
        assertTrue(verdict().deciding().simulated());
        slower = 2;
        assertEquals(Status.UNSAFE, verdict().status());
        violations = 1;
        assertEquals(2, verdict().deciding().value());
        assertFalse(verdict().deciding().simulated());
    }

    @Test
    void anInvariantThatDoesNotHoldInTheTwinIsUnsafe() {
        broken = List.of("committed-stays at 3 ms, node 1: removes an entry");
        assertEquals(Status.UNSAFE, verdict().status());
        assertEquals(1, verdict().deciding().value());
        assertTrue(verdict().deciding().simulated());
    }

    @Test
    void theTailOfTheFirstWriteIsTheTwins() {
        Finding met = verdict().findings().get(1);
        assertEquals(Metric.TIME_TO_FIRST_WRITE, met.metric());
        assertTrue(met.simulated());
        assertEquals(SECOND, met.value());
        firstWrite = 10 * SECOND;
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertEquals(Metric.TIME_TO_FIRST_WRITE, verdict().deciding().metric());
        firstWrite = 0;
        assertFalse(verdict().findings().get(1).simulated(), "without clients the twin says nothing of it");
    }

    @Test
    void aTwinThatCannotKeepOrFindALeaderIsUnfit() {
        leaderless = quiet / 20 + 1;
        assertEquals(Status.FAIL, verdict().status());
        assertTrue(verdict().deciding().simulated());
        leaderless = 0;
        censored = 601;
        assertEquals(Status.FAIL, verdict().status());
        assertEquals(Metric.LEADER_FOUND, verdict().deciding().metric());
        assertEquals(600.0 / 1201, verdict().deciding().value());
    }

    @Test
    void aTwinSeesTheRegionWhoseLossStopsWritesWhereTheRealTrialsNeverLostIt() {
        realLosses = List.of(new LostRegion("b", 3, 0));
        simulatedLosses = List.of(new LostRegion("a", 400, 400), new LostRegion("b", 600, 0));
        assertEquals(Status.FAIL, verdict().status());
        assertEquals("a, simulated", verdict().deciding().about());
        assertTrue(verdict().deciding().simulated());
        slower = 2;
        assertEquals(Status.PROVISIONAL, verdict().status(), "a twin that disagrees decides nothing");
    }

    @Test
    void oneTrialWithoutAWriteIsAnAccidentWhereTheTwinHasHundredsWithOne() {
        realLosses = List.of(new LostRegion("a", 1, 1));
        simulatedLosses = List.of(new LostRegion("a", 400, 3));
        assertEquals(Status.PASS, verdict().status());
        realLosses = List.of(new LostRegion("a", 2, 2));
        assertEquals(Status.FAIL, verdict().status());
        assertFalse(verdict().deciding().simulated());
    }

    @Test
    void theMedianOfTheRealTrialsStandsWhateverTheTwinSays() {
        chosen = Map.of("timeToLeader", 50 * MS);
        assertEquals(Status.MISSES_OBJECTIVE, verdict().status());
        assertFalse(verdict().deciding().simulated());
    }

    /** The real trials' first writes take up to 260 ms. */
    @Test
    void whereNobodyLeadsTheLossesOfItsTwinAreInThePlaceOfDays() {
        nobodyLeads = true;
        quiet = 0;
        realLosses = List.of(new LostRegion("a", 3, 0), new LostRegion("b", 3, 0));
        simulatedLosses = List.of(new LostRegion("a", 149, 0), new LostRegion("b", 149, 0));
        assertEquals(Status.PROVISIONAL, verdict().status());
        simulatedLosses = List.of(new LostRegion("a", 149, 0), new LostRegion("b", 150, 0));
        assertEquals(Status.PASS, verdict().status());
        simulatedLosses = List.of(new LostRegion("a", 149, 0), new LostRegion("b", 150, 120));
        assertEquals(Status.FAIL, verdict().status());
        assertEquals("b, simulated", verdict().deciding().about());
        firstWrite = 230 * MS;
        assertEquals(Status.PROVISIONAL, verdict().status(), "half of the real first writes took longer than its p99");
    }

    private Tuning verdict() {
        Quiet time = new Quiet(realQuiet, 3, Rate.of(0, realQuiet), Rate.of(0, realQuiet),
                Rate.of(realSpurious, realQuiet), 0, 0, 0, 0, 0, 0, 0, 0);
        Recovery kill = new Recovery(TrialKind.KILL, MEASURED, Sample.EMPTY, Sample.EMPTY, Sample.EMPTY,
                Proportion.of(0, 0), new TreeMap<>(Map.of("a", MEASURED)), new TreeMap<>(), 0, Optional.empty());
        WriteLatency pair = new WriteLatency("a", "b", OptionalLong.of(100 * MS), writes, 0, 0, 0);
        Cell cell = new Cell("w", Story.TIMEOUTS, "all");
        TwinRecord record = new TwinRecord(0, "twin1", "", cell, 1, List.of(),
                List.of(new TwinRecord.Loss(TrialKind.KILL,
                        nobodyLeads ? List.of() : times(600, slower).observed().boxed().toList(), censored,
                        10 * SECOND, firstWrite, 0, 0, sameTerm)),
                simulatedLosses, quiet, elections, elections, elections, 0, leaderless, 0, 0, broken, 0, 0);
        Twin twin = TwinMeasures.of(record, List.of(kill), time, 1);
        CellResult result = new CellResult(cell, new TreeMap<>(), time, List.of(kill), List.of(), List.of(pair),
                List.of(), List.of(), realLosses, OptionalLong.empty(), Optional.of(twin),
                new CellResult.Context(WorldWrites.of(List.of(pair), 0), 200 * MS, violations, false), nobodyLeads,
                FollowerTimer.RESET, Targets.NONE);
        return Tuning.of(result, chosen);
    }

    /** n times spread evenly from 200 to 260 ms, or as many times as long. */
    private static Sample times(int n, long factor) {
        return Sample.of(LongStream.range(0, n).map(i -> factor * (200 * MS + 60 * MS * i / (n - 1))));
    }
}
