package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegisteredFiguresTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static Analysis kills(long downtime) {
        Drill drill = new Drill();
        for (int trial = 0; trial < 12; trial++) {
            long served = 1000 + downtime + trial % 3 - 1;
            drill.trial(TrialKind.KILL).write("eu", 1100, served, Outcome.OK).readBack("eu", served + 10, served + 20);
        }
        return Analysis.of(drill.run());
    }

    @Tag("long")
    @Test
    void everyMeasuredFigureReachesTheReportTheExportsAndTheComparison() throws IOException {
        Analysis run = Analysis.of(RunReader.read(Path.of("src/test/resources/stored-runs/products")));
        Map<String, String> files = Report.files(run);
        FigureSet etcd = new Facts(run).figures(run.cells().get(0).cell());
        JsonNode exported = JSON.readTree(files.get("metrics.json")).at("/cells/0/figures");
        List<String> compared = JSON.readTree(new ComparisonPage(Comparison.of(run, run)).json())
                .findValuesAsText("figure");
        List<Figure> measured = Figures.all().stream().filter(figure -> etcd.get(figure).measured()).toList();
        assertTrue(measured.containsAll(List.of(Figures.TIME_TO_LEADER, Figures.FAILED_REQUESTS)));
        for (Figure figure : measured) {
            assertEquals(figure.estimate(etcd.get(figure)).value(),
                    exported.at("/" + figure.key() + "/value").asDouble());
            assertTrue(files.get("summary.csv").contains(",figure_" + figure.key().replace('-', '_')), figure.key());
            assertTrue(files.get(PageFiles.REPORT).contains(figure.definition()), figure.key());
            assertTrue(compared.contains(figure.key()), figure.key());
        }
    }

    @Test
    void failedRequestsAreThoseOfTheFaultThatWereNotOurOwnMistake() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 500, 600, Outcome.REFUSED)
                .write("eu", 1100, 1200, Outcome.REFUSED).read("eu", 1300, 3300, Outcome.UNKNOWN)
                .write("us", 1100, 1200, Outcome.REFUSED).late("us", 1000, 1150).readLocally("eu", 1400, 1410)
                .write("eu", 4000, 4010, Outcome.OK).write("eu", 10_500, 10_600, Outcome.REFUSED);
        assertEquals(2 / 3.0, failedShare(Analysis.of(drill.run())));
        assertEquals(0, failedShare(kills(500)));
    }

    private static double failedShare(Analysis run) {
        return Figures.FAILED_REQUESTS
                .estimate(new Facts(run).figures(run.cells().get(0).cell()).get(Figures.FAILED_REQUESTS)).value();
    }

    @Test
    void aComparisonFindsADoubledWriteDowntimeAndNoChangeInAnEqualOne(@TempDir Path folder) throws IOException {
        for (int factor : List.of(1, 2)) {
            ComparisonReport.write(Comparison.of(kills(2000), kills(2000L * factor)), folder.resolve("run.html"));
            JsonNode figure = JSON.readTree(folder.resolve("run.comparison.json").toFile())
                    .at("/configurations/0/figures/0");
            assertEquals("write-downtime-kill", figure.get("figure").asText());
            assertEquals(2e9, figure.at("/first/value").asDouble());
            assertEquals(factor, figure.get("ratio").asDouble());
            assertEquals(factor == 1 ? "same" : "different", figure.get("result").asText());
        }
    }
}
