package dev.longhaul.results.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the outputs say about a candidate whose trials were skipped after it was ruled out. */
class StoppedCandidateTest {
    /** Returns a run in which the candidates of these trials had no others. */
    private static Run stopped(Run run, Set<String> kept) {
        Set<Cell> stopped = run.trials().stream().filter(trial -> kept.contains(trial.trial())).map(TrialRecord::cell)
                .collect(Collectors.toSet());
        Set<String> dropped = run.trials().stream()
                .filter(trial -> stopped.contains(trial.cell()) && !kept.contains(trial.trial()))
                .map(TrialRecord::trial).collect(Collectors.toSet());
        List<TrialRecord> trials = without(dropped, run.trials());
        List<PlannedCell> cells = new ArrayList<>();
        for (PlannedCell planned : run.header().cells()) {
            List<LeftOut> skipped = new ArrayList<>(planned.leftOut());
            planned.trials().forEach((kind, count) -> {
                long ran = trials.stream().filter(one -> one.cell().equals(planned.cell()) && one.kind() == kind)
                        .count();
                if (stopped.contains(planned.cell()) && ran < count) {
                    skipped.add(
                            new LeftOut(kind, count - (int) ran, Reason.own("the candidate was ruled out"),
                                    SkipCause.RULED_OUT));
                }
            });
            cells.add(new PlannedCell(planned.cell(), planned.trials(), skipped, Reason.NONE, planned.current()));
        }
        return run.withHeader(run.header().withCells(cells)).withTrials(trials)
                .withFaults(without(dropped, run.faults())).withProbes(without(dropped, run.probes()))
                .withOperations(without(dropped, run.operations())).withAccesses(without(dropped, run.accesses()))
                .withSteps(without(dropped, run.steps())).withMeasurements(without(dropped, run.measurements()))
                .withDistances(run.distances().stream().filter(one -> !stopped.contains(one.cell())).toList());
    }

    private static <T extends RunLine> List<T> without(Set<String> trials, List<T> lines) {
        return lines.stream().filter(line -> !trials.contains(line.trial())).toList();
    }

    /** A kill with 2 s of downtime. The objective for throughput lacks its trial. */
    private static Run killed(long rto) {
        return new Drill().trial(TrialKind.KILL).write("eu", 900, 950, Outcome.OK).write("eu", 1100, 3000, Outcome.OK)
                .readBack("eu", 4000, 4010).planned(TrialKind.KILL, 3).planned(TrialKind.CUT_OFF, 3)
                .planned(TrialKind.THROUGHPUT, 1).objective(Goals.RTO, rto * Drill.MS).objective("throughput", 100)
                .run();
    }

    private static Analysis afterFirstTrial(Run run) {
        return Analysis.of(stopped(run, Set.of(run.trials().getFirst().trial())));
    }

    @Test
    void theSkippedTrialsDoNotMakeTheRunInconclusive() {
        Analysis analysis = afterFirstTrial(killed(1000));
        Map<String, String> files = Report.files(analysis);

        assertThat(Analysis.of(killed(1000)).exitCode()).as("with trials missing for no reason").isEqualTo(2);
        assertThat(analysis.exitCode()).isZero();
        assertThat(analysis.evaluation().unmet()).map(one -> one.result().criterion()).containsExactly(Criterion.RTO);
        assertThat(files.get("junit.xml")).doesNotContain("<error");
        assertThat(files.get("metrics.json")).containsPattern("\"stopped\" ?: ?true");
        assertThat(files.get("findings.json")).contains("Not fully tested").doesNotContain("-Dbudget");
    }

    @Test
    void skipsExcuseNothingIfTheMissIsGone() {
        Analysis analysis = afterFirstTrial(killed(5000));

        assertThat(analysis.exitCode()).isEqualTo(2);
        assertThat(Report.files(analysis).get(PageFiles.DECISION)).doesNotContain("testing stopped");
    }

    private static String text(String page) {
        return page.replaceAll("<[^>]*>", " ").replaceAll("[\\s\\u00a0]+", " ");
    }

    @Tag("extended")
    @Test
    void thePublishedStudyKeepsItsAnswerIfThreeCandidatesStopEarly(@TempDir Path folder)
            throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", "example/secrets-managers/run.tar.xz", "--strip-components=1",
                "-C", folder.toString()).start();
        assertThat(tar.waitFor()).isZero();
        Run whole = RunReader.read(folder);
        Analysis full = Analysis.of(whole);
        Analysis early = Analysis.of(stopped(whole, Set.of("h1p1-t1", "h1p1-t2", "h1p1-t3", "h1p1-t4", "h1p1-t5",
                "h1p1-t6", "h3p3-t7", "h3p3-t10", "h3p3-t13", "h3p3-t51", "h3p3-t53", "h4p4-t1", "h4p4-t2", "h4p4-t3",
                "h4p4-t4", "h4p4-t20", "h4p4-t21")));

        Map<String, String> files = Report.files(early);

        assertThat(early.recommendations()).isEqualTo(full.recommendations());
        assertThat(early.exitCode()).isEqualTo(full.exitCode());
        assertThat(full.cells()).allMatch(one -> early.status(one.cell()) == full.status(one.cell()));
        String decision = text(files.get(PageFiles.DECISION));
        assertThat(decision).contains("Misses an objective Ruled out; testing stopped",
                "Unsafe Ruled out; testing stopped", "worst of 5; further faults could show worse")
                .containsOnlyOnce("run it alone").containsPattern("Follower no outage no outage( Not tested){3}");
        assertThat(text(files.get(PageFiles.RECORD))).contains("unsafe (testing stopped)",
                "Testing stopped after it was ruled out, and further faults could show worse.")
                .doesNotContain("without -Dbudget", "and -Dbudget");
        assertThat(text(files.get(PageFiles.REPORT))).contains("shorter for OpenBao on Raft")
                .doesNotContain("shorter for Barbican");
    }
}
