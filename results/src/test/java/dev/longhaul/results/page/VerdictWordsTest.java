package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Evaluations;
import dev.longhaul.results.verdict.Finding;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictWordsTest {
    private static final CellResult MEASURED = Analysis.of(Runs.WHOLE).cells().stream()
            .filter(result -> Pauses.outlived(result.cell().timeouts())).findFirst().orElseThrow();

    /** The same measures, had they been taken so. */
    private static Evaluation cell(String protection, Status verdict) {
        Cell cell = MEASURED.cell();
        return Evaluations.of(
                new CellResult(new Cell(cell.world(), cell.system(), cell.timeouts(), protection), MEASURED.trials(),
                        MEASURED.quiet(), MEASURED.recoveries(), MEASURED.splitBrain(), MEASURED.writes(),
                        MEASURED.availability(), MEASURED.traffic(), MEASURED.lostRegions(), MEASURED.clockError(),
                        MEASURED.twin(), MEASURED.context(), false, MEASURED.timer(), Targets.NONE),
                verdict);
    }

    @Test
    void whatRanWithoutProtectionsIsNeverToldAsFitToUse() {
        assertEquals("✓ Pass", VerdictWords.signed(cell("all", Status.PASS)));
        assertEquals("✓ Pass", VerdictWords.signed(cell("prevote", Status.PASS)));
        for (Status kind : List.of(Status.PASS, Status.PROVISIONAL, Status.MISSES_OBJECTIVE)) {
            assertEquals("◇ Control", VerdictWords.signed(cell("none", kind)));
        }
        assertEquals("‼ Unsafe", VerdictWords.signed(cell("none", Status.UNSAFE)));
    }

    @Test
    void whereNobodyLeadsTheRegionThatWasLostIsNamed() {
        assertEquals("writes resumed in every region in 3 of 4 trials (simulated)", servedAgain("simulated"));
        assertEquals("writes resumed in every region in 3 of 4 trials that hit eu-west-1 (simulated)",
                servedAgain("eu-west-1, simulated"));
        assertEquals("writes resumed in every region in 3 of 4 trials", servedAgain(""));
    }

    private static String servedAgain(String about) {
        return VerdictWords.finding(new Finding(Metric.SERVED_AGAIN, Finding.Outcome.MET, 0.75, false,
                Interval.UNKNOWN, 0.5, 4, about));
    }
}
