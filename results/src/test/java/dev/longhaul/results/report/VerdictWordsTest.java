package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.evaluation.Evaluation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.report.page.VerdictWords;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictWordsTest {
    private static final CellResult MEASURED = Analysis.of(Runs.WHOLE).cells().stream()
            .filter(result -> Pauses.outlived(result.cell().timeouts())).findFirst().orElseThrow();

    /** The same measures, had they been taken so. */
    private static Evaluation cell(String protection, Verdict.Kind verdict) {
        Cell cell = MEASURED.cell();
        Verdict.Finding finding = new Verdict.Finding(
                verdict == Verdict.Kind.UNSAFE ? Verdict.Metric.VIOLATIONS : Verdict.Metric.WRITE_FACTOR,
                verdict.compareTo(Verdict.Kind.AT_A_COST) < 0 ? Verdict.Status.MET : Verdict.Status.MISSED, 1, false,
                Interval.UNKNOWN, 0, 1, "");
        return Evaluation.tuning(
                new CellResult(new Cell(cell.world(), cell.system(), cell.timeouts(), protection), MEASURED.trials(),
                        MEASURED.quiet(), MEASURED.recoveries(), MEASURED.splitBrain(), MEASURED.writes(),
                        MEASURED.availability(), MEASURED.traffic(), MEASURED.lostRegions(), MEASURED.clockError(),
                        MEASURED.twin(),
                        new Verdict(verdict, finding, List.of(finding))));
    }

    @Test
    void whatRanWithoutProtectionsIsNeverToldAsFitToUse() {
        assertEquals("✓ Pass", VerdictWords.signed(cell("all", Verdict.Kind.FITS)));
        assertEquals("✓ Pass", VerdictWords.signed(cell("prevote", Verdict.Kind.FITS)));
        for (Verdict.Kind kind : List.of(Verdict.Kind.FITS, Verdict.Kind.NOTHING_AGAINST, Verdict.Kind.AT_A_COST)) {
            assertEquals("◇ Control", VerdictWords.signed(cell("none", kind)));
        }
        assertEquals("‼ Unsafe", VerdictWords.signed(cell("none", Verdict.Kind.UNSAFE)));
    }

    @Test
    void whereNobodyLeadsTheRegionThatWasLostIsNamed() {
        assertEquals("writes resumed in every region in 3 of 4 trials (simulated)", servedAgain("simulated"));
        assertEquals("writes resumed in every region in 3 of 4 trials that hit eu-west-1 (simulated)",
                servedAgain("eu-west-1, simulated"));
        assertEquals("writes resumed in every region in 3 of 4 trials", servedAgain(""));
    }

    private static String servedAgain(String about) {
        return VerdictWords.finding(new Verdict.Finding(Verdict.Metric.SERVED_AGAIN, Verdict.Status.MET, 0.75, false,
                Interval.UNKNOWN, 0.5, 4, about));
    }
}
