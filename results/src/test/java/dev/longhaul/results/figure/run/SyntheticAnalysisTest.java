package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Recommendation;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.testdata.SyntheticRun;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyntheticAnalysisTest {
    private static final Run RUN = SyntheticRun.of(1);
    private static final Analysis ANALYSIS = Analysis.of(RUN);

    @Test
    void everyPlannedCellAndEveryTrialHasAResult() {
        assertEquals(RUN.header().cells().stream().map(p -> p.cell()).toList(),
                ANALYSIS.cells().stream().map(CellResult::cell).toList());
        assertEquals(RUN.trials().size(), ANALYSIS.trials().size());
    }

    @Test
    void aCellThatElectsNobodyIsUnfitAndItsTimeToLeaderIsBeyondTheCap() {
        CellResult cell = cell("us-eu-ap", 50, 100);
        assertEquals(Status.FAIL, Tuning.of(cell).status());
        Quantile median = cell.recovery(TrialKind.COLD_START).orElseThrow().timeToLeader().median().orElseThrow();
        assertTrue(median.beyond());
        assertEquals(10_000_000_000L, median.value());
        assertTrue(cell.quiet().leaderlessDecides());
    }

    @Test
    void realTrialsNeverSayFits() {
        List<Status> kinds = ANALYSIS.cells().stream().map(c -> Tuning.of(c).status()).toList();
        assertTrue(kinds.contains(Status.PROVISIONAL), kinds::toString);
        assertTrue(!kinds.contains(Status.PASS), kinds::toString);
    }

    @Test
    void eachWorldHasARecommendationAndNoneIsForAnUnprotectedCell() {
        assertEquals(List.of("single-zone", "three-az", "us-eu-ap"),
                ANALYSIS.recommendations().stream().map(Recommendation::world).toList());
        assertEquals(cell("us-eu-ap", 800, 1200).cell(), ANALYSIS.recommendations().get(2).cell().orElseThrow());
    }

    @Test
    void nothingUnsafeIsFoundWhereNothingUnsafeWasPut() {
        assertEquals(CheckResult.Answer.OK, ANALYSIS.safety().answer(), () -> ANALYSIS.safety().toString());
        assertEquals(0, ANALYSIS.exitCode());
    }

    @Test
    void measuringTwiceGivesTheSame() {
        assertEquals(ANALYSIS.figures(), Analysis.of(SyntheticRun.of(1)).figures());
    }

    private CellResult cell(String world, long min, long max) {
        return ANALYSIS.cell(new Cell(world, new Timeouts(min * 1_000_000, max * 1_000_000, min * 500_000), "all"))
                .orElseThrow();
    }
}
