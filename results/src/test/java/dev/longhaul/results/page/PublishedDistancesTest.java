package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.export.DistanceJson;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * With short timeouts, the published OpenBao has a lease of 500 ms. Its partitions hit us-east-1 at 290 and 610 ms, and
 * eu-west-1 at 420 ms.
 */
@Tag("long")
class PublishedDistancesTest {
    private static final String SHORT = "OpenBao on Raft, short timeouts";
    private static Facts facts;

    @BeforeAll
    static void read(@TempDir Path run) throws IOException, InterruptedException {
        PublishedExampleTest.unpack(Path.of("example/secrets-managers"), run);
        facts = new Facts(Analysis.of(RunReader.read(run)));
    }

    private static String page() {
        Document page = new Document("", "");
        DistanceSection.writeWithData(page.top(), facts);
        return page.html().replace('\u00a0', ' ');
    }

    @Test
    void aCandidateHoldsOnlyWhereItsWorstSiteWasPartitioned() {
        String summary = DistanceSection.summary(facts);

        assertTrue(
                summary.startsWith("OpenBao on Raft holds up to 610 ms; " + SHORT + " breaks between 290 and 610 ms;"),
                summary);
    }

    @Test
    void theSimulatedStopIsALowerBoundWithItsCause() {
        String page = page();
        String text = page.replaceAll("(?s)<svg.*?</svg>", "").replaceAll("<[^>]+>", " ").replaceAll("\\s+", " ");

        assertTrue(text.contains(SHORT + " 610 simulation Median over 20 s"), text);
        assertTrue(text.contains(SHORT + " takes no write after 45 of 46 losses of us-east-1: its leader lease, 500 ms,"
                + " is shorter than the RTT to the remaining quorum, 610 ms."), text);
        assertFalse(text.contains("breaks no objective up to 610 ms (simulated)"), text);
    }

    @Test
    void theExportHasWhatThePageSays() throws IOException {
        JsonNode candidate = new ObjectMapper().readTree(DistanceJson.of(facts.distances())).get("candidates")
                .valueStream().filter(one -> one.get("system").asText().endsWith("short-timeouts")).findFirst()
                .orElseThrow();

        assertEquals(290_000_000, candidate.at("/holds/rtt").asLong());
        assertEquals(610_000_000, candidate.at("/breaks/rtt").asLong());
        assertEquals(List.of("us-east-1"), candidate.findValuesAsText("untestedSite"));
        assertEquals(List.of("500000000"), candidate.findValuesAsText("lease"));
    }
}
