package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console, the exports and the exit code give one verdict, and the same figures. */
class OneVerdictTest {
    private static final Episode FAILOVER = new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, 2 * Plant.SECOND);

    @TempDir
    private Path folder;

    private static ProgramRun twoKills(Episode... episodes) {
        return ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(episodes), 2, 60, "objective.enforce=off");
    }

    private String report(Analysis analysis) throws IOException {
        return Summary.ending(analysis, Report.write(analysis, folder)).replaceAll("\\s+", " ");
    }

    private String column(String name) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("summary.csv"));
        String[] fields = lines.get(1).replaceAll("\"[^\"]*\"", "").split(",", -1);
        return fields[List.of(lines.get(0).split(",")).indexOf(name)];
    }

    @Test
    void aRunWhoseTrialsWereAllDiscardedHasNotEnoughDataOnEveryOutput() throws IOException {
        ProgramRun run = twoKills(FAILOVER).discard(0, 0, Plant.SECOND / 10).discard(1, 0, Plant.SECOND / 10);
        Analysis analysis = run.analysis();
        String console = report(analysis);

        assertThat(analysis.exitCode()).isEqualTo(2);
        assertThat(column("status")).isEqualTo("unknown");
        assertThat(console).contains("Not enough data", "inconclusive").doesNotContainIgnoringCase("provisional");
        assertThat(folder.resolve("decision.html")).content().doesNotContain("provisionally met");
        assertThat(folder.resolve("junit.xml")).content().contains("<error message=\"Not measured");
        assertThat(column("typical_downtime_n")).isEqualTo("2");
        assertThat(Double.parseDouble(column("typical_downtime_ms"))).isBetween(1800.0, 2500.0);
    }

    @Test
    void oneValidTrialGivesAPassAndExitCodeZero() {
        ProgramRun run = twoKills(FAILOVER).discard(0, 0, Plant.SECOND / 10);

        assertThat(run.assessment().status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.analysis().exitCode()).isZero();
    }

    @Test
    void theColumnOfLostWritesCountsThoseWithoutASplitBrain() throws IOException {
        ProgramRun run = twoKills(FAILOVER, new Episode(Effect.LOSE, Anchor.FAULT, 2, 0, Plant.SECOND));
        report(run.analysis());

        assertThat(Long.parseLong(column("lost_writes"))).isEqualTo(run.truth().lostWrites()).isPositive();
        assertThat(column("split_brain_lost_writes")).isEqualTo("0");
    }
}
