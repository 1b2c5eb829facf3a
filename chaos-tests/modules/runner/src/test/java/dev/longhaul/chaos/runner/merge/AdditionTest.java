package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The plan and the ending of a run that continues a stopped one. */
class AdditionTest {
    private static final Cell CELL = new Cell("w", new Timeouts(100, 200, 50), "all");

    @TempDir
    private Path folder;

    private static RunHeader run(String status, int exitCode, int kills, LeftOut... skipped) {
        return new RunHeader(RunHeader.FORMAT, status, "2027-01-01T00:00:00Z", "longhaul run", 1, "simulated", "",
                Map.of(), List.of(), List.of(),
                List.of(new PlannedCell(CELL, Map.of(TrialKind.KILL, kills), List.of(skipped))), Map.of(), Map.of(),
                Map.of(), status, exitCode, 0, 0);
    }

    private static LeftOut skipped(int kills, SkipCause cause) {
        return new LeftOut(TrialKind.KILL, kills, Reason.own(cause.name()), cause);
    }

    private Addition addition(RunHeader before, RunHeader later, boolean continues) {
        return new Addition(EarlierTrials.of(Run.of(folder, before)), later, continues);
    }

    private PlannedCell plan(RunHeader before, RunHeader later, boolean continues) {
        return addition(before, later, continues).header().cells().getFirst();
    }

    @ParameterizedTest
    @EnumSource(names = "OTHER", mode = EnumSource.Mode.EXCLUDE)
    void eachPlannedTrialCountsOnceAndOnlyTheLaterSkipsRemain(SkipCause cause) {
        RunHeader later = run("complete", 0, 5, skipped(1, SkipCause.NO_TIME));

        assertThat(plan(run("complete", 2, 5, skipped(3, cause)), later, true)).isEqualTo(later.cells().getFirst());
    }

    @Test
    void furtherTrialsAddUpWithTheirSkips() {
        PlannedCell both = plan(run("complete", 2, 5, skipped(3, SkipCause.NO_TIME)), run("complete", 0, 5), false);

        assertThat(both.trials()).isEqualTo(Map.of(TrialKind.KILL, 10));
        assertThat(both.leftOut()).containsExactly(skipped(3, SkipCause.NO_TIME));
    }

    @Test
    void aSmallerPlanLeavesTheRestOfTheEarlierOneSkipped() {
        PlannedCell both = plan(run("complete", 2, 8, skipped(6, SkipCause.NO_TIME)), run("complete", 0, 5), true);

        assertThat(both.trials()).isEqualTo(Map.of(TrialKind.KILL, 8));
        assertThat(both.leftOut()).containsExactly(skipped(3, SkipCause.NO_TIME));
    }

    @Test
    void whatNeitherRunCanDoIsListedOnce() {
        RunHeader run = run("complete", 0, 5, skipped(2, SkipCause.OTHER));

        assertThat(plan(run, run, true).leftOut()).containsExactly(skipped(2, SkipCause.OTHER));
    }

    @Test
    void aRunThatMakesUpForAKilledOneIsNotUnfinished() throws IOException {
        RunConfig config = new RunProperties(Map.of("cluster", "simulated")).run(1);
        Addition continued = addition(run("running", -1, 5), run("complete", 0, 5), true);

        assertThat(continued.header()).extracting(RunHeader::status, RunHeader::exitCode).containsExactly("complete",
                0);
        assertThat(continued.notes(config)).noneMatch(note -> note.contains("did not finish"));
        assertThat(addition(run("running", -1, 5), run("complete", 0, 5), false).notes(config))
                .anyMatch(note -> note.contains("did not finish"));
    }
}
