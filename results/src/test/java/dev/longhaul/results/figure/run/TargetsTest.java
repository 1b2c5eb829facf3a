package dev.longhaul.results.figure.run;

import static dev.longhaul.results.record.TrialKind.CUT_OFF;
import static dev.longhaul.results.record.TrialKind.KILL;
import static dev.longhaul.results.record.TrialKind.REGION_LOSS;
import static dev.longhaul.results.testdata.ComposeRun.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.LateStretch;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.testdata.ComposeRun;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TargetsTest {
    private static CellResult result(ComposeRun run) {
        return Analysis.of(run.run()).cells().get(0);
    }

    private static Targets project(ComposeRun run) {
        return result(run).targets();
    }

    private static List<String> singlePoints(ComposeRun run) {
        return project(run).singlePoints().stream().map(point -> point.target().name() + point.causes()).toList();
    }

    @Test
    void anOutageThatBeginsLongAfterTheFaultCountsInFull() {
        CellResult result = result(new ComposeRun().everyTarget().outage(CUT_OFF, "db1", 3000, 14_000));
        FaultRow worst = result.targets().worst().orElseThrow();
        assertEquals("db1", worst.target().name());
        assertEquals(Sample.of(LongStream.of(11_100 * MS)), worst.writes());
        assertEquals(11_020 * MS, worst.reads().longest());
        assertEquals(List.of(132L, 174L), List.of(worst.failed().hits(), worst.failed().n()));
        assertEquals(100 * MS, worst.recovery().longest());
        assertEquals(Status.MISSES_OBJECTIVE, Tuning.of(result).status());
        assertEquals(11_100.0 * MS, Tuning.of(result).deciding().value());
    }

    @Test
    void isolatedClientsMakeNoSinglePointOfFailure() {
        CellResult result = result(new ComposeRun().everyTarget());
        assertEquals(100 * MS, result.targets().worst().orElseThrow().writes().longest());
        assertEquals(Status.PROVISIONAL, Tuning.of(result).status());
    }

    @Test
    void oneTrialThatStopsWritesFailsTheVerdict() {
        Tuning verdict = Tuning.of(result(new ComposeRun().stops(KILL, "lb")));
        assertEquals(Status.FAIL, verdict.status());
        assertEquals(Metric.SINGLE_POINTS, verdict.deciding().metric());
    }

    @Test
    void aServiceExplainsItsRegionOnlyIfItStopsTheSameClients() {
        assertEquals(List.of("lb[]", "us[lb]"),
                singlePoints(new ComposeRun().stops(REGION_LOSS, "us").stops(KILL, "lb")));
        assertEquals(List.of("lb[]", "us[]"),
                singlePoints(new ComposeRun().stops(REGION_LOSS, "us").stops(KILL, "lb", "us")));
    }

    @Test
    void aProjectIsRankedByTheHighestMedianOfAnyTarget() {
        ComposeRun run = new ComposeRun();
        List.of(1000, 1000, 9000).forEach(time -> run.outage(KILL, "db1", 0, time));
        List.of(2000, 3000, 4000).forEach(time -> run.outage(KILL, "db2", 0, time));
        assertEquals(3100 * MS, rankedMedian(run));
    }

    @Test
    void aLeaderThatMovesBetweenServicesIsATargetOfItsOwn() {
        ComposeRun run = new ComposeRun();
        for (String service : List.of("db1", "db2")) {
            run.outage(KILL, service, 0, 0).outage(KILL, service, 0, 0).outage(KILL, service, 0, 4000)
                    .leads(service, -1000, 0).leads("db3", 3900, 6000);
        }
        assertEquals(4100 * MS, rankedMedian(run));
    }

    private static long rankedMedian(ComposeRun run) {
        return Analysis.of(run.run()).evaluation().assessments().get(0).rankedDowntime().median().orElseThrow()
                .value();
    }

    @Test
    void theHealDoesNotEndAnOutage() {
        Assessment project = Analysis.of(new ComposeRun().outage(KILL, "db2", 0, 0).stops(KILL, "db2", "eu").run())
                .evaluation().assessments().get(0);
        assertEquals(Sample.of(LongStream.of(100 * MS), LongStream.of(15_000 * MS)),
                project.figures().writeDowntime(KILL));
        assertEquals(CriterionResult.Outcome.UNDECIDED,
                project.confidence().claim(Criterion.RTO, KILL).orElseThrow().outcome());
    }

    @Test
    void invalidTrialsLateClientsAndShortWaitsProveNothing() {
        Run late = new ComposeRun().stops(KILL, "db2", "eu").run()
                .withLate(List.of(new LateStretch("s1", "eu", 100_000 * MS, 115_000 * MS)));
        for (Run run : List.of(new ComposeRun().invalid().stops(KILL, "lb").run(), late,
                new ComposeRun().outage(KILL, "lb", 12_000, 15_000).run())) {
            CellResult result = Analysis.of(run).cells().get(0);
            assertEquals(Status.UNKNOWN, Tuning.of(result).status());
            assertEquals(0, result.targets().coverage().hits());
            assertEquals(12, result.targets().coverage().n());
        }
    }

    @Test
    void pollsGiveTheLeaderFiguresAndNoFindingAboutTerms() {
        Analysis analysis = Analysis.of(new ComposeRun()
                .outage(KILL, "db1", 0, 2000).leads("db1", -1500, 0).leads("db2", 1800, 6000)
                .outage(CUT_OFF, "db2", 0, 2000).leads("db2", -1500, 3000).leads("db3", 1200, 6000)
                .outage(KILL, "lb", 0, 0).leads("db3", -1500, 1100).leads("db1", 1000, 6000).run());
        List<FaultRow.Leadership> polled = analysis.cells().get(0).targets().faults().stream().map(FaultRow::leadership)
                .toList();
        assertEquals(List.of(List.of("db1"), List.of("db2"), List.of("db3")),
                polled.stream().map(FaultRow.Leadership::leaders).toList());
        assertEquals(List.of(1800 * MS, 1200 * MS, 0L),
                polled.stream().map(one -> one.timeToLeader().longest()).toList());
        assertEquals(List.of(0L, 1800 * MS, 0L),
                polled.stream().map(one -> one.staleLeaders().overlaps().longest()).toList());
        assertEquals(CheckResult.Answer.OK, analysis.safety().answer());
        assertFalse(analysis.safety().checks().stream()
                .anyMatch(check -> check.name().equals(CheckResult.ONE_LEADER) && check.examined() > 0));
        assertTrue(analysis.trials().stream()
                .allMatch(trial -> trial.dualLeaders().isEmpty() && trial.elections().isEmpty()));
    }

    @Test
    void lostWritesAreCountedOnlyWithLinearizableReads() {
        FaultRow lost = project(new ComposeRun().outage(KILL, "db1", 0, 0).readsFirstValue(6500)).faults().get(0);
        assertEquals(OptionalLong.of(13), lost.lostWrites());
        FaultRow local = project(new ComposeRun().localReads().outage(KILL, "db1", 0, 0).readsFirstValue(6500))
                .faults().get(0);
        assertEquals(OptionalLong.empty(), local.lostWrites());
        assertEquals(1, local.staleReads());
    }

    @Test
    void aTrialThatHitTheLeaderCountsForTheLeaderAlone() {
        ComposeRun run = new ComposeRun().outage(KILL, "db1", 0, 2000).leads("db1", -1500, 0)
                .outage(KILL, "db2", 0, 3000).leads("db2", -1500, 0)
                .outage(KILL, "db3", 0, 4000).leads("db3", -1500, 0);
        Targets.TargetDowntime worst = project(run).worstTarget(KILL, true).orElseThrow();
        assertEquals(List.of("the leader", 3, 3100 * MS),
                List.of(worst.name(), worst.times().n(), worst.times().median().orElseThrow().value()));

        run.outage(KILL, "db3", 0, 6000).leads("db1", -1500, 9000);
        worst = project(run).worstTarget(KILL, true).orElseThrow();
        assertEquals(List.of("db3", 1), List.of(worst.name(), worst.times().n()));
    }

    @Test
    void aFaultThatNeverHitTheLeaderIsNotTested() {
        ComposeRun run = new ComposeRun().outage(KILL, "db2", 0, 0).leads("db1", -1500, 6000);
        assertEquals(List.of(KILL), project(run).missedLeader());
        assertEquals(13, project(run).coverage().n());
        assertTrue(TimelineText.warnings(new Facts(Analysis.of(run.run()))).get(0)
                .startsWith("No valid kill hit the leader"));

        run.outage(KILL, "db1", 0, 2000).leads("db1", -1500, 0).leads("db2", 1800, 6000);
        assertEquals(List.of(), project(run).missedLeader());
    }
}
