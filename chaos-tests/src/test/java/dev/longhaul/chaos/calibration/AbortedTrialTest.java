package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run whose deadline aborts its only trial in the middle of an outage. The RTO is 5 s. */
class AbortedTrialTest {
    private static final long SECOND = Plant.SECOND;

    @ParameterizedTest
    @CsvSource({"8, off, MISSES_OBJECTIVE, 0", "8, on, MISSES_OBJECTIVE, 3", "3, off, UNKNOWN, 2", "3, on, UNKNOWN, 2"})
    void theExitCodeFollowsFromTheVerdict(long seconds, String enforce, Status status, int code, @TempDir Path folder)
            throws IOException {
        ProgramRun whole = ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "us-eu-ap", TrialKind.KILL, Plant.Symptom.ERROR),
                Program.of(new Program.Episode(Program.Effect.DOWN, Program.Anchor.FAULT, 1, 0, 9 * SECOND)), 1, 5,
                "objective.enforce=" + enforce, "watch=1s");
        long fault = whole.run().faults().getFirst().inEffect();
        Path directory = whole.stoppedAt(fault + seconds * SECOND).ended("complete", 1).write(folder.resolve("run"));

        Analysis analysis = Analysis.of(RunReader.read(directory));
        Path report = Report.write(analysis, directory);
        String console = Summary.ending(analysis, report, false);

        assertThat(analysis.evaluation().assessments().getFirst().evaluation().status()).isEqualTo(status);
        assertThat(analysis.exitCode()).as(console).isEqualTo(code);
        assertThat(console).contains(status.label());
        assertThat(console.contains("Not measured")).as(console).isEqualTo(code == 2);
        assertThat(Files.readString(report).contains("<dt>Exit code</dt><dd>" + code)).as("the page's code").isTrue();
        assertThat(directory.resolve("junit.xml")).content().contains("Verdict: " + status.label())
                .matches(xml -> xml.contains("<error") == (code == 2), "has errors only with exit code 2")
                .matches(xml -> xml.contains("<failure") == (code == 3), "has failures only with exit code 3");
    }
}
