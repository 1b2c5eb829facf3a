package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.verdict.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to a product's remaining trials when a killed node does not come back. */
class FailedRestartTest {
    private static final String GAVE_UP = "NOT MEASURED: a node of another exited unexpectedly or did not restart: n";

    @TempDir
    private Path runs;

    private static ScheduledRun threeKills(int failingRestart, String output) {
        AtomicInteger restarts = new AtomicInteger();
        return new ScheduledRun(Map.of("suites", "TimeToLeader", "faults", "kill", "trials", "3"))
                .withFaults(new Altered() {
                    @Override
                    public Effect heal(Cluster cluster, Effect effect) {
                        return restarts.incrementAndGet() == failingRestart ? effect : cluster.heal(effect);
                    }

                    @Override
                    public Reason lastWords(int node) {
                        return Reason.quoted(output);
                    }
                }).withCells(TrialRunnerTest::asProduct);
    }

    @Test
    void aNodeThatExitsIsReportedWithItsOutput() throws Exception {
        ScheduledRun scheduled = threeKills(2, "status 1; it printed: no database");
        scheduled.run(runs);

        assertThat(scheduled.printed()).containsPattern(GAVE_UP + "\\d with status 1; it printed: no database");
    }

    @Test
    void theNextFaultWaitsUntilARestartedNodeIsSteadyOrElseGetsANewCluster() throws Exception {
        long wait = 20_000_000_000L;
        AtomicInteger waits = new AtomicInteger();
        SystemChoice openbao = new RunProperties(Map.of("systems", "openbao")).run(1).systems().get(0);
        List<TrialRecord> trials = new ScheduledRun(Map.of("suites", "TimeToLeader", "faults", "kill", "trials", "3"))
                .withFaults(new Altered() {
                    @Override
                    public boolean awaitSteady(Cluster cluster) {
                        cluster.advanceTo(cluster.now() + wait);
                        return waits.incrementAndGet() != 2;
                    }
                }).withCells(plan -> new CellPlan(TrialRunnerTest.asProduct(plan).cell(), openbao, plan.trials(),
                        plan.rounds(), plan.underLoad(), plan.workload(), plan.never()))
                .run(runs).trials();

        assertThat(trials.get(1).t() - trials.get(0).phases().end()).isEqualTo(wait);
        assertThat(trials).extracting(TrialRecord::cluster).containsExactly("c1", "c1", "c2");
    }

    @Test
    void aProductThatNeverRestartedIsNotMeasured() throws Exception {
        ScheduledRun scheduled = threeKills(1, "");

        Run run = scheduled.run(runs);

        assertThat(run.trials()).hasSize(1);
        assertThat(scheduled.printed()).contains(GAVE_UP);
        assertThat(Analysis.of(run).evaluation().ending().exit()).isEqualTo(ExitCode.UNKNOWN);
        assertThat(Report.headline(Analysis.of(run))).contains("Not enough data", "did not restart");
    }

    @Test
    void trialsContinueOnANewClusterIfANodeHangsAfterAnEarlierRestartWorked() throws Exception {
        Run run = threeKills(2, "").run(runs);

        assertThat(run.trials()).extracting(TrialRecord::outcome).containsExactly(Outcome.OK, Outcome.NOT_HEALED,
                Outcome.OK);
        assertThat(run.trials()).extracting(TrialRecord::cluster).containsExactly("c1", "c1", "c2");
    }
}
