package dev.longhaul.results.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs whose true answer is planted. Each trial is observed from 1 s to 10 s. */
class RunEvaluationTest {
    private static Drill enforced(String objective, long millis) {
        return new Drill().objective(objective, millis * Drill.MS).objective(Goals.ENFORCE, 1);
    }

    /** Sends a write and a read every 500 ms. Both fail while {@code down} holds. */
    private static Drill client(Drill drill, String region, LongPredicate down) {
        for (long t = 500; t < 11_000; t += 500) {
            if (down.test(t) && t < 10_000) {
                drill.write(region, t, t + 20, Outcome.REFUSED).read(region, t + 100, t + 120, Outcome.REFUSED);
            } else {
                drill.write(region, t, t + 20, Outcome.OK).readBack(region, t + 100, t + 120);
            }
        }
        return drill;
    }

    private static Drill schedule(long rto, String fault) {
        return enforced(Goals.RTO, rto).trial(TrialKind.SCHEDULE).fault(fault, 0, 2000, 6000);
    }

    private static void assertJudged(Drill drill, Status status, int exitCode) {
        RunEvaluation run = Analysis.of(drill.run()).evaluation();
        assertEquals(List.of(status, exitCode), List.of(run.assessments().get(0).status(), run.ending(false).code()));
    }

    @Test
    void anOutageInAScheduleIsHeldAgainstTheRto() {
        LongPredicate fourSeconds = t -> t >= 2000 && t < 6000;
        assertJudged(client(schedule(4019, "kill"), "us", fourSeconds), Status.MISSES_OBJECTIVE, 3);
        assertJudged(client(schedule(4020, "kill"), "us", fourSeconds), Status.PROVISIONAL, 0);
        assertJudged(client(schedule(4019, "kill"), "us", fourSeconds).objective(Goals.ENFORCE, 0),
                Status.MISSES_OBJECTIVE, 0);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 2"})
    void aDiscardedScheduleNeedsAValidRepeat(int planned, int exitCode) {
        Drill first = client(schedule(60_000, "kill").planned(TrialKind.SCHEDULE, planned), "us", t -> false);
        Run run = client(first.trial(TrialKind.SCHEDULE).fault("kill", 0, 2000, 6000), "us", t -> false).run();
        Run repeated = run.withTrials(
                List.of(run.trials().get(0).discarded(TrialCause.HOST_BUSY, Reason.own("busy")), run.trials().get(1)));

        assertEquals(exitCode, Analysis.of(repeated).evaluation().ending(false).code());
    }

    @Test
    void isolatedClientsCountAgainOnceTheyHaveRejoined() {
        LongPredicate isolated = t -> t >= 2000 && t < 7000;
        assertJudged(client(client(schedule(900, "cut_off"), "eu", t -> false), "us", isolated),
                Status.PROVISIONAL, 0);
        assertJudged(client(client(schedule(900, "cut_off"), "eu", t -> false), "us",
                isolated.or(t -> t >= 8000 && t < 9500)), Status.MISSES_OBJECTIVE, 3);
    }

    @Test
    void aFaultThatIsolatesEveryClientDecidesNothing() {
        assertJudged(client(schedule(900, "cut_off"), "us", t -> t >= 2000 && t < 6000), Status.UNKNOWN, 2);
    }

    @Test
    void anOutageThatOutlastsTheScheduleIsNotMetEvenAfterALongerOne() {
        assertJudged(client(schedule(60_000, "kill"), "eu", t -> t >= 2000 && t < 6000 || t >= 8000),
                Status.UNKNOWN, 2);
    }

    @Test
    void anInvalidScheduleDoesNotCountAgainstTheProduct() {
        assertJudged(client(schedule(900, "kill"), "eu", t -> t >= 2000).invalid("the fault failed"),
                Status.UNKNOWN, 2);
    }

    @Test
    void theRtoCoversEveryFaultThatWasMeasured() {
        Drill drill = client(enforced(Goals.RTO, 3000).trial(TrialKind.KILL), "eu", t -> t == 1000);
        assertJudged(drill, Status.UNKNOWN, 2);
        assertJudged(client(drill.trial(TrialKind.DEAF), "eu", t -> t < 6000), Status.MISSES_OBJECTIVE, 3);
    }

    @Test
    void aPlannedFaultWithoutATrialLeavesTheRtoUndecided() {
        Drill drill = enforced(Goals.RTO, 3000).planned(TrialKind.REGION_LOSS, 1).trial(TrialKind.KILL);
        assertJudged(client(drill, "eu", t -> t == 1000), Status.UNKNOWN, 2);
    }

    @Test
    void anObjectiveThatWasNotMeasuredIsNeverMet() {
        Drill drill = client(enforced(Goals.REVOCATION, 1000).trial(TrialKind.KILL), "eu", t -> t == 1000);
        assertJudged(drill, Status.UNKNOWN, 2);
        assertJudged(drill.objective(Goals.ENFORCE, 0), Status.UNKNOWN, 0);
    }

    @Test
    void aMissedRevocationIsNotHiddenByASituationWithFewerTrials() {
        Drill drill = client(enforced(Goals.REVOCATION, 1000).trial(TrialKind.KILL), "eu", t -> t == 1000);
        for (int trial = 0; trial <= 20; trial++) {
            drill.trial(TrialKind.WITHDRAWAL).access("token", "eu", 100, 110, Access.Answer.HONOURED)
                    .access("token", "us", 200, 250, Access.Answer.WITHDRAWN)
                    .access("token", "eu", 2000, 2010, trial == 0 ? Access.Answer.HONOURED : Access.Answer.REFUSED)
                    .access("token", "eu", 3000, 3010, Access.Answer.REFUSED);
        }
        assertJudged(drill.fault("cut_off", 1, 150, 9000), Status.MISSES_OBJECTIVE, 3);
    }

    @Test
    void aLeaderObjectiveSparesALeaderlessSystemOnlyIfItAppliesToAnother() {
        Drill drill = client(new Drill().objective("timeToLeader", Drill.MS).leaderless().trial(TrialKind.KILL), "eu",
                t -> t == 1000);
        assertJudged(drill, Status.UNKNOWN, 2);
        Analysis mixed = Analysis.of(drill.system("other", "Other").run());
        assertEquals(Status.PROVISIONAL, mixed.evaluation().assessments().get(0).status());
    }

    /** Ten probe writes precede a kill. In the pattern, "." is found later, "x" is missing and "?" is never read. */
    private static CriterionResult.Outcome rpo(long millis, String pattern) {
        Run run = client(enforced(Goals.RPO, millis).trial(TrialKind.SCHEDULE).fault("kill", 0, 2000, 6000), "eu",
                t -> false).run();
        TrialRecord trial = run.trials().get(0);
        List<Probe> probes = new ArrayList<>();
        for (int at = 0; at < pattern.length(); at++) {
            long due = trial.phases().from() + 100 * at * Drill.MS;
            long end = trial.phases().end();
            probes.add(new Probe(due, trial.cluster(), trial.trial(), "eu", Probe.Kind.WRITE, "p" + at, false,
                    Probe.Result.OK, due, 0));
            if (pattern.charAt(at) != '?') {
                probes.add(new Probe(end, trial.cluster(), trial.trial(), "eu", Probe.Kind.READ_BACK, "p" + at, false,
                        pattern.charAt(at) == 'x' ? Probe.Result.MISSING : Probe.Result.OK, end, 0));
            }
        }
        return Analysis.of(run.withProbes(probes)).evaluation().of(trial.cell()).result(Criterion.RPO)
                .orElseThrow().outcome();
    }

    @Test
    void anUncheckedWriteNeverMeetsTheRpo() {
        assertEquals(CriterionResult.Outcome.MET, rpo(0, ".........."));
        assertEquals(CriterionResult.Outcome.UNDECIDED, rpo(0, ".........?"));
        assertEquals(CriterionResult.Outcome.MISSED, rpo(0, "........x?"));
    }

    @Test
    void aLossMeetsTheRpoOnlyIfOlderWritesSurvived() {
        assertEquals(CriterionResult.Outcome.MET, rpo(300, ".......xxx"));
        assertEquals(CriterionResult.Outcome.MISSED, rpo(299, ".......xxx"));
        assertEquals(CriterionResult.Outcome.UNDECIDED, rpo(60_000, "xxxxxxxxxx"));
    }
}
