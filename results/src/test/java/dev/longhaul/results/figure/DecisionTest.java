package dev.longhaul.results.figure;

import static dev.longhaul.results.figure.Drill.MS;
import static dev.longhaul.results.verdict.CriterionResult.Outcome.MET;
import static dev.longhaul.results.verdict.CriterionResult.Outcome.MISSED;
import static dev.longhaul.results.verdict.CriterionResult.Outcome.NOT_MEASURED;
import static dev.longhaul.results.verdict.CriterionResult.Outcome.UNDECIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Withdrawn.Meanwhile;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Goals;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DecisionTest {
    private static RegionWait punctual(TrialKind fault, String client, boolean isolated, Sample writes, Sample reads) {
        return new RegionWait(fault, client, isolated, writes, reads, 0, 0);
    }

    private static List<RegionWait> waits(Assessment result) {
        return result.figures().failovers().waits();
    }

    private static RegionWait slowest(Assessment result, TrialKind fault) {
        return RegionWait.slowest(result.figures().failovers().connected(fault), true).orElseThrow();
    }

    private static CriterionResult.Outcome outcome(Assessment result, Criterion objective, TrialKind kind) {
        return result.confidence().claim(objective, kind).orElseThrow().outcome();
    }

    private static CriterionResult.Outcome rpo(Drill drill) {
        return outcome(drill.assessment(), Criterion.RPO, TrialKind.KILL);
    }

    private static CriterionResult.Outcome revocation(Drill drill) {
        return outcome(drill.assessment(), Criterion.REVOCATION, TrialKind.WITHDRAWAL);
    }

    private static Sample times(long... ms) {
        return Sample.of(LongStream.of(ms).map(time -> time * MS));
    }

    private static Sample over(long ms) {
        return Sample.of(LongStream.empty(), LongStream.of(ms * MS));
    }

    @Test
    void aGapRunsFromTheFaultToTheFirstRequestThatWasMeantAfterItAndAcknowledged() {
        Assessment result = new Drill().trial(TrialKind.KILL).write("eu", 900, 1500, Outcome.OK)
                .write("eu", 1100, 3000, Outcome.UNKNOWN).write("eu", 1200, 2500, Outcome.OK)
                .read("eu", 1300, 2100, Outcome.OK).assessment();
        assertEquals(List.of(punctual(TrialKind.KILL, "eu", false, times(1500), times(1100))), waits(result));
        assertEquals(MET, outcome(result, Criterion.RTO, TrialKind.KILL));
        assertEquals(0, result.figures().clients().contradictions());
        assertTrue(result.evaluation().objectives().stream().noneMatch(CriterionResult::missed));
    }

    @Test
    void anOldActiveNodeThatAnswersForAWhileHidesNoOutage() {
        Drill back = new Drill().trial(TrialKind.CUT_OFF);
        Drill gone = new Drill().trial(TrialKind.CUT_OFF);
        for (int due = 1050; due < 9000; due += 50) {
            boolean old = due <= 3500;
            back.read("eu", due, old ? due + 5 : 8000 + due / 100, due < 8000 && !old ? Outcome.REFUSED : Outcome.OK);
            gone.read("eu", due, due + 5, old ? Outcome.OK : Outcome.REFUSED);
        }
        assertEquals(times(8080 - 3550), waits(back.assessment()).get(0).reads());
        assertEquals(over(10_000 - 3550), waits(gone.assessment()).get(0).reads());
    }

    @Test
    void aRegionThatWasCutOffWithTheActiveNodeStandsApartAndIsNoFailureOfTheOthers() {
        Assessment result = new Drill().trial(TrialKind.CUT_OFF).write("us", 1100, 3100, Outcome.UNKNOWN)
                .write("eu", 1100, 2200, Outcome.OK).assessment();
        assertEquals(List.of(punctual(TrialKind.CUT_OFF, "eu", false, times(1200), Sample.EMPTY),
                punctual(TrialKind.CUT_OFF, "us", true, over(11_000), Sample.EMPTY)), waits(result));
        assertEquals("eu", slowest(result, TrialKind.CUT_OFF).client());
        assertEquals(MET, outcome(result, Criterion.RTO, TrialKind.CUT_OFF));
    }

    @Test
    void whereNobodyWasServedHealingEndsTheWaitAndWhereSomebodyWasTheTrial() {
        Assessment nobody = new Drill().trial(TrialKind.KILL).write("eu", 1100, 10_500, Outcome.OK).assessment();
        assertEquals(over(9000), waits(nobody).get(0).writes());
        assertEquals(UNDECIDED, outcome(nobody, Criterion.RTO, TrialKind.KILL));
        Assessment others = new Drill().trial(TrialKind.KILL).write("eu", 1100, 2000, Outcome.OK)
                .write("ap", 1100, 10_500, Outcome.OK).assessment();
        assertEquals(times(9500), slowest(others, TrialKind.KILL).writes());
    }

    @Test
    void whatClientsWereBehindTheirOwnScheduleIsNoOutage() {
        Assessment result = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3500, Outcome.OK).late("eu", 2300, 3450)
                .assessment();
        assertEquals(List.of(new RegionWait(TrialKind.KILL, "eu", false, times(1300), Sample.EMPTY, 1200 * MS, 0)),
                waits(result));
    }

    @Test
    void aTrialInWhichClientsWereLateForMostOfTheWaitTellsNothingOfTheirRegion() {
        Drill drill = new Drill().objective(Goals.RTO, 2000 * MS).trial(TrialKind.KILL)
                .write("eu", 1100, 5800, Outcome.OK).late("eu", 900, 5750).write("ap", 1100, 2700, Outcome.OK);
        assertEquals(List.of(punctual(TrialKind.KILL, "ap", false, times(1700), Sample.EMPTY),
                new RegionWait(TrialKind.KILL, "eu", false, Sample.EMPTY, Sample.EMPTY, 0, 1)),
                waits(drill.assessment()));
        // The late region is no miss, but its wait may have exceeded the RTO.
        assertEquals(UNDECIDED, outcome(drill.assessment(), Criterion.RTO, TrialKind.KILL));
    }

    /** What was due on time and waited on after that was kept waiting by the system. */
    @Test
    void aClientThatWasOnTimeAgainForLongHidesNoOutage() {
        Assessment result = new Drill().trial(TrialKind.KILL).write("eu", 1100, 5000, Outcome.OK).late("eu", 1200, 3900)
                .assessment();
        assertEquals(List.of(punctual(TrialKind.KILL, "eu", false, times(4000), Sample.EMPTY)), waits(result));
    }

    @Test
    void theLongestTimeIsHeldAgainstTheLimitAndNotTheMedian() {
        Drill drill = new Drill().objective(Goals.RTO, 2000 * MS);
        for (long served : List.of(1500, 1500, 3500)) {
            drill.trial(TrialKind.KILL).write("eu", 1100, served, Outcome.OK);
        }
        assertEquals(500 * MS, slowest(drill.assessment(), TrialKind.KILL).writes().median().orElseThrow()
                .value());
        assertEquals(MISSED, outcome(drill.assessment(), Criterion.RTO, TrialKind.KILL));
        assertFalse(drill.assessment().evaluation().result(Criterion.RTO).orElseThrow().failsRun());
        drill.objective(Goals.ENFORCE, 1);
        assertTrue(drill.assessment().evaluation().result(Criterion.RTO).orElseThrow().failsRun());
    }

    @Test
    void lostWritesAreCountedAndReachBackFromTheFault() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 300, 400, Outcome.OK)
                .write("eu", 700, 800, Outcome.OK).write("eu", 900, 950, Outcome.OK).found("eu", "keu", 1, 3000, 3010);
        Lost lost = drill.assessment().figures().clients().lost();
        assertEquals(2, lost.writes());
        assertEquals(200 * MS, lost.reach());
        assertEquals(MISSED, rpo(drill));
        assertEquals(MET, rpo(drill.objective(Goals.RPO, 1000 * MS)));
    }

    @Test
    void withoutAReadAfterwardsNothingIsSaidOfLosses() {
        assertEquals(NOT_MEASURED, rpo(new Drill().trial(TrialKind.KILL).write("eu", 300, 400, Outcome.OK)));
    }

    @Test
    void whatClientsHaveToAskForIsShownAndNotJudged() {
        for (String thing : List.of("local", "secret")) {
            Drill drill = new Drill().trial(TrialKind.QUIET).access("secret", "us", 100, 110, Answer.HONOURED)
                    .access("secret", "us", 200, 250, Answer.WITHDRAWN).access("secret", "us", 260, 270, Answer.REFUSED)
                    .trial(TrialKind.QUIET).access(thing, "eu", 100, 110, Answer.HONOURED)
                    .access(thing, "us", 200, 250, Answer.WITHDRAWN).access(thing, "eu", 260, 270, Answer.HONOURED)
                    .access(thing, "eu", 400, 410, Answer.REFUSED);
            assertEquals(2, drill.figures().clients().withdrawn().size());
            assertEquals(thing.equals("local") ? MET : MISSED, revocation(drill.objective(Goals.REVOCATION, 0)));
        }
    }

    @Test
    void whatIsWithdrawnIsHonouredUntilTheLastUseThatWas() {
        Drill drill = new Drill().trial(TrialKind.QUIET).access("token", "eu", 100, 110, Answer.HONOURED)
                .access("token", "us", 200, 250, Answer.WITHDRAWN).access("token", "eu", 260, 270, Answer.HONOURED)
                .access("token", "eu", 330, 340, Answer.HONOURED).access("token", "eu", 400, 410, Answer.REFUSED)
                .access("token", "ap", 100, 110, Answer.HONOURED).access("token", "ap", 300, 900, Answer.NONE)
                .access("token", "us", 300, 310, Answer.REFUSED);
        assertEquals(List.of(new Withdrawn("token", "ap", Meanwhile.NOTHING, times(0)),
                new Withdrawn("token", "eu", Meanwhile.NOTHING, times(80))), drill.figures().clients().withdrawn());
        assertEquals(MET, revocation(drill));
        assertEquals(MISSED, revocation(drill.objective(Goals.REVOCATION, 0)));
    }

    @Test
    void whereItIsHonouredToTheEndItIsSaidToLastLonger() {
        Drill drill = new Drill().trial(TrialKind.CUT_OFF).access("secret", "eu", 1500, 1600, Answer.WITHDRAWN)
                .access("secret", "us", 1200, 1210, Answer.HONOURED).access("secret", "us", 9900, 9950, Answer.HONOURED)
                .access("secret", "us", 11_500, 11_600,
                        Answer.REFUSED);
        assertEquals(List.of(new Withdrawn("secret", "us", Meanwhile.CUT_OFF, over(8300))),
                drill.figures().clients().withdrawn());
        assertEquals(UNDECIDED, revocation(drill));
        assertEquals(MISSED, revocation(drill.objective(Goals.REVOCATION, 5000 * MS)));
    }

    @Test
    void whatComesBackToLifeWhereTheRegionOfItsWithdrawalIsLostIsHonouredThoughItWasNotKnownThereBefore() {
        Assessment result = new Drill().trial(TrialKind.REGION_LOSS).access("token", "us", 800, 900, Answer.WITHDRAWN)
                .access("token", "us", 700, 710, Answer.HONOURED).access("token", "us", 1500, 1600, Answer.NONE)
                .access("token", "eu", 1500, 1600, Answer.NONE).access("token", "eu", 6900, 6950, Answer.HONOURED)
                .access("token", "eu", 8900, 8950, Answer.HONOURED).assessment();
        assertEquals(List.of(new Withdrawn("token", "eu", Meanwhile.REGION_LOST, over(8000))),
                result.figures().clients().withdrawn());
    }

    @Test
    void theClientsOfALostRegionWaitFromItsReturnAndStandApartBefore() {
        Assessment result = new Drill().trial(TrialKind.REGION_LOSS).write("eu", 1100, 2500, Outcome.OK)
                .write("us", 1200, 3200, Outcome.UNKNOWN).write("us", 10_100, 10_700, Outcome.OK)
                .read("us", 10_050, 11_000, Outcome.OK).assessment();
        assertEquals(List.of(punctual(TrialKind.REGION_LOSS, "us", true, times(700), times(1000))),
                result.figures().failovers().returns());
        assertEquals("eu", slowest(result, TrialKind.REGION_LOSS).client());
        assertEquals(MET, outcome(result, Criterion.RTO, TrialKind.REGION_LOSS));
    }

    @Test
    void whatSomebodyHasToDoIsCountedAndTimedAndTheFaultItselfIsNoSuchThing() {
        Assessment result = new Drill().trial(TrialKind.REGION_LOSS).step("cut it", Purpose.FAULT, 900, 1000)
                .step("promote the other", Purpose.RECOVERY, 2000, 5000).step("rejoin", Purpose.RETURN, 10_100, 11_100)
                .trial(TrialKind.KILL).assessment();
        assertEquals(List.of(new ManualWork(TrialKind.REGION_LOSS, 1, 2, 0, times(4000), true, false)),
                result.figures().clients().effort().work());
    }

    @Test
    void aWriteCostsWhatItAddsToTheBytesOfQuietTime() {
        Drill drill = new Drill().trial(TrialKind.QUIET).sent(9000).trial(TrialKind.WRITES).sent(18_000);
        for (int i = 0; i < 9; i++) {
            drill.write("eu", 1100 + i, 1300, Outcome.OK);
        }
        RegionTraffic traffic = drill.assessment().figures().clients().effort().traffic();
        assertEquals(2 * 9000 * 3600 / 9.0, traffic.idle().orElseThrow(), 0.001);
        assertEquals(2000, traffic.write().orElseThrow(), 0.001);
        assertEquals(9, traffic.writes());
    }
}
