package dev.longhaul.results.page.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SimulatedCell.QuietTotals;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.SweepDirectory;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SweepPageTest {
    private static SweepRecord golden() throws Exception {
        return SweepDirectory.read(Path.of(SweepPageTest.class.getResource("/golden-sweep").toURI()));
    }

    private static String firstScreen(SweepRecord sweep, List<SimulatedCell> cells) {
        String html = SweepPage.files(new SweepRecord(sweep.directory(), sweep.header(), cells), "page").get("page");
        return html.substring(html.indexOf("<header>"), html.indexOf("</header>")).replaceAll("<[^>]*>", " ")
                .replace('\u00a0', ' ').replaceAll("\\s+", " ");
    }

    @Test
    void theFirstScreenShowsTheFiguresOfTheBestSetting() throws Exception {
        SweepRecord sweep = golden();
        String screen = firstScreen(sweep, sweep.cells());
        SweepFigures best = new SweepFigures(sweep.cells().stream()
                .filter(cell -> cell.cell().timeouts().label().equals("800-1200")).findFirst().orElseThrow());
        assertTrue(screen.contains("us-eu-ap " + Evaluation.ofTotals(best.result()).status().symbol() + " 800-1200 ms"),
                screen);
        assertTrue(screen.contains(Words.middle(best.figures().timeToLeader(TrialKind.KILL)) + " n = 12"), screen);
        assertFalse(screen.contains("incomplete"), screen);
        assertTrue(screen.split(" ").length <= 300, screen);
    }

    @Test
    void anUnfinishedSweepSaysSoAndRecommendsNothingInItsTitle() throws Exception {
        SweepRecord sweep = golden();
        for (int finished = 0; finished < 2; finished++) {
            String screen = firstScreen(sweep, sweep.cells().subList(0, finished));
            assertTrue(screen.contains("incomplete: " + finished + " of 2"), screen);
            assertTrue(screen.contains("configurations " + sweep.header().title()), screen);
        }
    }

    @Test
    void aSweepWithoutVerdictsOpensWithItsHeatMapAndSaysWhatIsMissing() throws Exception {
        SweepRecord sweep = golden();
        QuietTotals none = new QuietTotals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        List<SimulatedCell> cells = sweep.cells().stream().map(cell -> new SimulatedCell(cell.cell(), cell.seed(),
                cell.span(), cell.events(), cell.kinds(), List.of(), List.of(), none, List.of(), List.of())).toList();

        String screen = firstScreen(sweep, cells);
        assertTrue(screen.contains("steady-state: {most: 4 d}"), screen);
        assertFalse(screen.contains("Not enough data"), screen);
        String html = SweepPage.files(new SweepRecord(sweep.directory(), sweep.header(), cells), "page").get("page");
        assertTrue(html.startsWith("<section id=\"failover\"", html.indexOf("<section")));
        assertFalse(firstScreen(sweep, sweep.cells()).contains("steady-state:"));
    }

    @Test
    void aViolationComesFirst() throws Exception {
        SweepRecord sweep = golden();
        SimulatedCell cell = sweep.cells().get(0);
        String screen = firstScreen(sweep, List.of(new SimulatedCell(cell.cell(), cell.seed(), cell.span(),
                cell.events(), cell.kinds(), cell.lostRegions(), cell.disturbances(), cell.quiet(), cell.writes(),
                List.of("two leaders in term 7")), sweep.cells().get(1)));
        assertTrue(screen.contains("Safety violation in 1 configuration"), screen);
        assertTrue(screen.contains("two leaders in term 7"), screen);
    }

    @Test
    void heatMapsKeepTheirReleasedFileNames() throws Exception {
        assertEquals(Set.of("pictures/elections-per-day.svg", "pictures/kill-failed-rounds.svg",
                "pictures/kill-p50-ms.svg", "pictures/leaderless-min-per-year.svg", "pictures/write-p50-ms.svg",
                "sweep.csv", "sweep.html", "sweep.md"), SweepPage.files(golden(), "sweep.html").keySet());
    }

    @Test
    void theCsvFileHasTheVerdictsThatThePageShows() throws Exception {
        Map<String, String> files = SweepPage.files(golden(), "sweep.html");
        List<String> column = files.get("sweep.csv").lines().map(row -> row.replaceAll(".*,", "")).toList();
        assertEquals("status", column.get(0));
        for (Status status : Status.values()) {
            assertEquals(files.get("sweep.html").contains(status.text()), column.contains(status.key()), status.key());
        }
    }
}
