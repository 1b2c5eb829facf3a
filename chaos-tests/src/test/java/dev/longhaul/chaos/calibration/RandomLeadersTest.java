package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.calibration.LeaderProgram.Way;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares split-brain, elections and write latency with the truth of stores whose leaders misbehave at random. */
class RandomLeadersTest {
    private static final int PROGRAMS = Math.max(18, Integer.getInteger("calibration.programs", 0));
    private static final long SECOND = Plant.SECOND;

    @TempDir
    private Path folder;
    private LeaderProgram program;
    private LeaderCluster cluster;
    private Analysis analysis;
    private Assessment assessment;

    static LongStream seeds() {
        return LongStream.range(0, PROGRAMS);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void theTruthLiesWithinTheReportedBounds(long seed) throws IOException {
        run(LeaderProgram.draw(seed), seed);
        if (program.slow()) {
            checkSlowWrites();
            return;
        }
        checkElections();
        // A leader that hangs can keep the partition from being injected.
        if (program.hangsAfter() == 0) {
            checkSplitBrain();
        }
        if (program.serves() > 0) {
            assertThat(assessment.status()).as("%s", program).isEqualTo(Status.UNSAFE);
        } else if (program.hangsAfter() > 0) {
            assertThat(missed()).as("%s", program).contains(Criterion.SPURIOUS_ELECTIONS);
        } else {
            assertThat(missed()).as("%s", program).isEmpty();
        }
    }

    @Test
    void pagesTellAHarmlessLeaseFromSplitBrain() throws IOException {
        run(new LeaderProgram(Way.DESCRIPTOR, 3 * SECOND, 0, 0, false), 1);
        assertThat(file("report.html")).contains("Harmless role overlap").doesNotContain("The old leader served");
        assertThat(file("decision.html")).doesNotContain("Split-brain:");
        run(new LeaderProgram(Way.DESCRIPTOR, 0, LeaderProgram.UNTIL_HEAL, 0, false), 1);
        assertThat(file("report.html")).contains("Until the heal (over", "The old leader served");
        assertThat(file("decision.html")).contains("an old leader served beside its successor for over");
    }

    @Test
    void splitBrainIsNotTestedIfNoClientReachedTheOldLeader() throws IOException {
        run(new LeaderProgram(Way.EXISTING, 5 * SECOND, 0, 0, false), 1);
        Run all = analysis.run();
        analysis = Analysis.of(all.withOperations(List.of()).withProbes(all.probes().stream()
                .filter(probe -> probe.result() == Probe.Result.OK && !probe.kind().staysWithOldLeader()).toList()));
        FigureValue figure = analysis.evaluation().assessments().get(0).figures().get(Figures.SPLIT_BRAIN);
        assertThat(figure.measured()).isFalse();
        assertThat(file("report.html")).contains("Not tested").doesNotContain(">Nothing<");
    }

    private String file(String name) throws IOException {
        Report.write(analysis, folder);
        return Files.readString(folder.resolve(name));
    }

    private void checkSplitBrain() {
        List<Wait> reported = analysis.trials().stream().flatMap(trial -> trial.staleLeaders().windows().stream())
                .flatMap(window -> window.served().stream()).toList();
        assertThat(assessment.figures().get(Figures.SPLIT_BRAIN).measured()).as("tested %s", program).isTrue();
        assertThat(reported).as("%s", program).hasSameSizeAs(cluster.splitBrains);
        for (int i = 0; i < reported.size(); i++) {
            Wait wait = reported.get(i);
            long truth = cluster.splitBrains.get(i);
            assertThat(wait.over()).as("ended by itself: %s", program).isEqualTo(truth == program.serves());
            assertThat(truth).as("%s %s", program, wait).isBetween(wait.lower(),
                    wait.over() ? wait.upper() : wait.least() + SECOND);
            assertThat(wait.least()).as("%s", program).isCloseTo(truth, within(SECOND));
        }
    }

    /** Only the elections just after a recovery, and while no probe ran, may be missing. */
    private void checkElections() {
        long reported = assessment.figures().result().quiet().spurious().events();
        long inQuietTrials = cluster.ownElections.stream().filter(time -> analysis.run().trials().stream()
                .anyMatch(trial -> trial.kind() == TrialKind.QUIET && trial.phases().from() + 2 * SECOND < time
                        && time < trial.phases().to()))
                .count();
        // The first election after the last heal may pass for a failback.
        assertThat(reported).as("%s", program).isBetween(inQuietTrials - 1, (long) cluster.ownElections.size());
        assertThat(assessment.figures().result().quiet().elections().events()).isGreaterThanOrEqualTo(inQuietTrials);
        assertThat(inQuietTrials > 1).isEqualTo(program.hangsAfter() > 0);
    }

    private void checkSlowWrites() throws IOException {
        Quantile median = assessment.figures().writeLatency().median().orElseThrow();
        assertThat(median.beyond()).as("%s: %s", program, median).isTrue();
        assertThat(median.value()).isBetween(SECOND, LeaderProgram.SLOW_WRITE);
        List<List<String>> csv = file("summary.csv").lines()
                .map(line -> List.of(line.replaceAll("\"[^\"]*\"", "").split(",", -1))).toList();
        assertThat(csv.get(1).get(csv.get(0).indexOf("figure_write_latency_ms"))).isEmpty();
        assertThat(csv.get(1).get(csv.get(0).indexOf("figure_write_latency_over_ms"))).isNotEmpty();
    }

    private List<Criterion> missed() {
        return assessment.evaluation().results().stream().filter(CriterionResult::missed)
                .map(CriterionResult::criterion).toList();
    }

    private void run(LeaderProgram next, long seed) {
        program = next;
        LeaderRun run = LeaderRun.of(program, seed);
        cluster = run.cluster();
        analysis = Analysis.of(run.run());
        assessment = analysis.evaluation().assessments().get(0);
    }
}
