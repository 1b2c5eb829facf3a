package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shape of a first toy: patient timeouts, a region far away, and neither PreVote nor CheckQuorum nor stickiness; in virtual time. */
@Tag("long")
class FirstToyTest {
    private static final long LONGEST_TIMEOUT = 1_200_000_000;

    @TempDir
    private Path runs;

    @Test
    void itKeepsALeaderWhoHearsNobodyAndIsUnfit() throws IOException {
        Finished finished = run("none");
        CellResult toy = finished.analysis().cells().get(0);
        assertEquals(1, toy.recovery(TrialKind.DEAF).orElseThrow().timeToLeader().censoredCount());
        assertTrue(longestWithTwoLeaders(toy) > LONGEST_TIMEOUT, () -> "two leaders for " + longestWithTwoLeaders(toy));
        assertEquals(Status.FAIL, Evaluation.ofTotals(toy).status());
        assertEquals("leader deaf", Evaluation.ofTotals(toy).deciding().orElseThrow().finding().orElseThrow().about());
        String report = report(finished);
        says(report, "# Longhaul: No tested setting works in us-eu-ap");
        says(report, "leader was elected in 0 of 1 trial (inbound partition)");
        says(report, " (until the heal) |");
    }

    @Test
    void withItsProtectionsItReplacesThatLeader() throws IOException {
        Finished finished = run("all");
        CellResult cured = finished.analysis().cells().get(0);
        assertNotEquals(Status.FAIL, Evaluation.ofTotals(cured).status());
        assertEquals(0, cured.recovery(TrialKind.DEAF).orElseThrow().timeToLeader().censoredCount());
        assertTrue(longestWithTwoLeaders(cured) < LONGEST_TIMEOUT, () -> "two leaders for "
                + longestWithTwoLeaders(cured));
        String report = report(finished);
        says(report, "# Longhaul: 800-1200 ms election timeouts work in us-eu-ap");
        says(report, "| None |");
        assertFalse(report.contains("✕ Fail"), report);
    }

    private static String report(Finished finished) throws IOException {
        return Files.readString(finished.directory().resolve("report.md"));
    }

    private static void says(String report, String words) {
        assertTrue(report.contains(words), () -> "'" + words + "' is not in: " + report);
    }

    private Finished run(String protection) throws IOException {
        Map<String, String> chosen = Map.of("cluster", "simulated", "regions", "us-eu-ap", "timeouts", "800-1200",
                "trials", "2", "seed", "1", "protection", protection);
        return new Experiment(new RunProperties(chosen).run(1), new PrintStream(OutputStream.nullOutputStream()))
                .run(runs);
    }

    private static long longestWithTwoLeaders(CellResult cell) {
        return cell.splitBrain().stream().mapToLong(split -> split.windows().longest()).max().orElse(0);
    }
}
