package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test record, the decision page and the comparison do not contradict the run that they describe. */
class StoredPagesTest {
    @TempDir
    private Path folder;

    private static Analysis stored(String name) throws IOException {
        return Analysis.of(RunReader.read(Path.of("src/test/resources/stored-runs", name)));
    }

    private String pages(String name) throws IOException {
        Report.write(stored(name), folder);
        StringBuilder text = new StringBuilder();
        for (String page : List.of(PageFiles.DECISION, PageFiles.RECORD, PageFiles.REPORT)) {
            text.append(Files.readString(folder.resolve(page)).replaceAll("<[^>]*>", ""));
        }
        return text.toString();
    }

    @Test
    void aScenarioNeitherDeniesItsPartitionNorAdvisesAPropertyThatItRefuses() throws IOException {
        String page = pages("scenario");
        assertFalse(page.contains("write downtime after a partition"), page);
        assertFalse(page.contains("-Dadd"), page);
        assertTrue(page.contains("outside a schedule"), page);
    }

    @Test
    void theRecordExplainsAnUndecidedObjectiveAndItsCountOfDiscardedTrials() throws IOException {
        String page = pages("compose");
        assertTrue(page.matches("(?s).*RPO 0\\W*Undecided\\W*Only 2 of 6 faults were tested.*"), page);
        assertTrue(page.contains("3 invalid") && page.contains("1 trial for this reason"), page);
    }

    @Test
    void aComparisonNeitherPoolsTargetsNorDividesLowerBounds() throws IOException {
        Analysis run = stored("compose");
        Path page = ComparisonReport.write(Comparison.of(run, run), folder);
        assertFalse(Files.readString(page).contains("leader kill"));
        JsonNode downtime = new ObjectMapper().readTree(ComparisonReport.json(page).toFile())
                .at("/configurations/0/figures/0");
        assertEquals("true null", downtime.at("/first/beyond") + " " + downtime.get("ratio"));
    }
}
