package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.check.CheckResult.Answer;
import dev.longhaul.results.check.Safety;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.export.JunitXml;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.testdata.ComposeRun;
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

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aFailureOutsideTheTrialsIsAnError(int exitCode) {
        assertTrue(junit(Analysis.of(new ComposeRun().everyTarget().run(Map.of(), exitCode)))
                .contains("<error message=\"The run ended with exit code " + exitCode));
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
