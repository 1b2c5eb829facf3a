package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.export.JunitXml;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.testdata.ComposeRun;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that leaves a question open exits with 2, and has an error in junit.xml. */
class OpenRunTest {
    private static final CheckResult PASSED = new CheckResult("passed", Answer.OK, 5, 0, List.of());
    private static final CheckResult IDLE = new CheckResult("idle", Answer.UNKNOWN, 0, 0, List.of());

    private static String junit(Analysis analysis) {
        return JunitXml.of(new Facts(analysis));
    }

    private static Analysis checked(CheckResult... checks) {
        return Analysis.of(new ComposeRun().everyTarget().run(), new Safety(List.of(checks)));
    }

    @Test
    void aSafetyCheckIsAnErrorExactlyIfItLeavesTheRunOpen() {
        Analysis undecided = checked(PASSED, IDLE, new CheckResult("open", Answer.UNKNOWN, 5, 5, List.of()));
        for (Analysis open : List.of(undecided, checked(IDLE))) {
            assertEquals(2, open.exitCode());
            assertEquals(1, junit(open).lines().filter(line -> line.contains("<error")).count());
        }
        assertEquals(0, checked(PASSED, IDLE).exitCode());
        assertFalse(junit(checked(PASSED, IDLE)).contains("<error"));
    }

    @Test
    void slowFaultCommandsLeaveAnExistingClusterMeasured() throws IOException {
        Run run = RunReader.read(Path.of("src/test/resources/stored-runs/existing-cluster"));
        Analysis slow = Analysis.of(run.withFaults(run.faults().stream()
                .map(one -> new FaultRecord(one.t() - 900 * ComposeRun.MS, one.cluster(), one.trial(), one.kind(),
                        one.target(), one.nodes(), one.planned(), one.inEffect(), one.healBegun(), one.healed(),
                        one.proof()))
                .toList()));

        assertTrue(slow.trials().stream().anyMatch(one -> one.trial().valid() && !one.exact()));
        assertTrue(slow.evaluation().assessments().get(0).passes());
        assertEquals(0, slow.exitCode());
    }

    @Test
    void aProductThatLonghaulGaveUpOnIsAnErrorAndDoesNotPass() {
        Run run = new ComposeRun().everyTarget().run();
        Analysis givenUp = Analysis.of(run.withHeader(
                run.header().withCells(
                        List.of(run.header().cells().get(0).with(Reason.own("db did not restart"), false)))));

        assertEquals(2, givenUp.exitCode());
        assertEquals(Status.UNKNOWN, givenUp.evaluation().assessments().get(0).status());
        assertTrue(junit(givenUp).contains("<error message=\"Longhaul stopped testing: db did not restart."));
        assertTrue(Report.headline(givenUp).contains("db did not restart"), Report.headline(givenUp));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rto", "rpo", "timeToFirstWrite"})
    void anUntestedTargetLeavesAnObjectiveUndecided(String objective) {
        Map<String, Long> enforced = Map.of(objective, 30_000 * ComposeRun.MS, "enforce", 1L);
        ComposeRun project = new ComposeRun().outage(TrialKind.KILL, "db1", 0, 0)
                .outage(TrialKind.CUT_OFF, "db1", 0, 0).outage(TrialKind.REGION_LOSS, "eu", 0, 0);
        Analysis partial = Analysis.of(project.run(enforced, 0));
        assertEquals(2, partial.exitCode());
        assertTrue(junit(partial).lines().anyMatch(line -> line.contains("<error message=\"Objective undecided")
                && line.contains("only 3 of 12 faults were tested")), junit(partial));
        assertEquals(0, Analysis.of(project.everyTarget().run(enforced, 0)).exitCode());
    }
}
