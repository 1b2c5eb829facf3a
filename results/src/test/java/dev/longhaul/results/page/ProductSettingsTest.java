package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.ProductSettings;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProductSettingsTest {
    private static final Timeouts OTHER = new Timeouts(3, 4, 1);

    private static Cell ofProduct(Cell cell) {
        return new Cell(cell.world(), "store", cell.timeouts(), cell.protection());
    }

    /** The synthetic run as if its nodes had been a product's. */
    private static Run product(Timeouts shipped) {
        RunHeader h = Runs.WHOLE.header();
        Map<String, String> settings = new TreeMap<>();
        h.cells().forEach(cell -> settings.put(cell.cell().timeouts().label(),
                "--election-timeout=" + cell.cell().timeouts().min() / 1_000_000));
        SystemRecord store = new SystemRecord("store", "A Store", "1", "MIT", "", "", shipped, false,
                FollowerTimer.RESET, settings, false);
        RunHeader header = new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(),
                h.backendReason(), h.backendFacts(), h.worlds(), List.of(store),
                h.cells().stream().map(cell -> new PlannedCell(ofProduct(cell.cell()), cell.trials(), cell.leftOut()))
                        .toList(),
                h.objectives(), h.machine(), h.versions(), h.status(), h.exitCode(), h.wall(), h.insideTrials());
        return Runs.WHOLE.withHeader(header).withTrials(Runs.WHOLE.trials().stream()
                .map(t -> new TrialRecord(t.t(), t.cluster(), t.trial(), ofProduct(t.cell()), t.backend(), t.kind(),
                        t.suites(), t.seed(), t.cap(), t.phases(), t.outcome(), t.valid(), t.reason(), t.leader(),
                        t.before(), t.after(), t.traffic()))
                .toList());
    }

    @Tag("long")
    @Test
    void theBestOfAProductsSettingsIsGivenInItsOwnWords() {
        Analysis analysis = Analysis.of(product(OTHER));
        Cell best = analysis.cells().stream().map(cell -> cell.cell().world()).distinct()
                .flatMap(world -> analysis.best(world, "store").stream()).findFirst().orElseThrow();
        String words = "--election-timeout=" + best.timeouts().min() / 1_000_000;

        assertTrue(DecisionPageTest.report(analysis.run()).contains("Set <code>" + words + "</code>"));
    }

    @Tag("long")
    @Test
    void whereItIsShippedSoNothingHasToBeSet() {
        Analysis analysis = Analysis.of(product(OTHER));
        Cell best = analysis.best(analysis.cells().get(0).cell().world(), "store").orElseThrow();

        String advice = ProductSettings.of(new Facts(Analysis.of(product(best.timeouts()))), best.world()).get(0)
                .plain();

        assertTrue(advice.endsWith(best.timeouts().text() + ", the vendor default."), advice);
    }

    @Tag("long")
    @Test
    void ofLonghaulsOwnNodeNobodyIsToldAProductsSetting() {
        assertEquals(List.of(), ProductSettings.of(new Facts(Analysis.of(Runs.WHOLE)), "single-zone"));
    }
}
