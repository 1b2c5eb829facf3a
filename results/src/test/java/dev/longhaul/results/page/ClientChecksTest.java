package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.testdata.GoldenRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The section on what clients saw, of the run written by hand with something planted in it. */
class ClientChecksTest {
    private static final long MS = 1_000_000;
    private Run golden;

    @BeforeEach
    void read() throws Exception {
        golden = RunReader.read(GoldenRuns.directory());
    }

    @Test
    void anUnharmedRunIsSafeAndHasNoContradictions() throws Exception {
        Map<String, String> files = files();
        assertTrue(files.get("report.md").contains("✓ Linearizable"), files.get("report.md"));
        assertTrue(files.keySet().stream().noneMatch(name -> name.startsWith("contradictions/")));
        JsonNode verdicts = new ObjectMapper().readTree(files.get("verdicts.json"));
        assertEquals("safe", verdicts.get("verdict").asText());
        assertEquals(golden.trials().size(), verdicts.get("trials").size());
        assertTrue(files.get("summary.csv").lines().toList().get(1).contains(",safe,ok,0,0,0,"));
    }

    @Test
    void aLostWriteIsToldInPlainWordsWithWhoLedThen() throws Exception {
        Map<String, String> files = files(new Operation(18_300 * MS, "c1", "t4", "c", 5, "get", "ka", "a5",
                Outcome.OK, 0, 18_320 * MS, 0, 7, 20, 0));
        String finding = "2 acknowledged writes to key ka (“a6” to “a7”) were lost: a read from c at 18.300 s "
                + "returned “a5”.";
        assertTrue(safety(files).visible().text().contains(finding), safety(files)::text);
        ReportParts evidence = safety(files).part("examples");
        assertEquals(List.of("17.300 s | a | put | ka | “a6” | node 0 (a), term 7 | 30 ms",
                "18.300 s | c | get | ka | “a5” | node 0 (a), term 7 | 20 ms"), evidence.rows().subList(0, 2));
        assertTrue(evidence.text().contains("node 0 (a) was leader in term 7"), evidence::text);
        safety(files).row("No acknowledged write is lost | ‼ 2 violations");
        JsonNode verdicts = new ObjectMapper().readTree(files.get("verdicts.json"));
        assertEquals("unsafe", verdicts.get("verdict").asText());
        assertEquals("unsafe", verdicts.get("cells").get(0).get("verdict").asText());
        List<String> unsafe = new ArrayList<>();
        verdicts.get("trials").forEach(t -> {
            if (t.get("verdict").asText().equals("unsafe")) {
                unsafe.add(t.get("trial").asText());
            }
        });
        assertTrue(unsafe.contains("t4") && !unsafe.contains("t2"), unsafe.toString());
    }

    @Test
    void aHistoryThatNoOrderExplainsHasItsSmallestPieceBeside() throws Exception {
        Map<String, String> files = files(new Operation(18_300 * MS, "c1", "t4", "c", 5, "get", "ka", "nobody’s",
                Outcome.OK, 0, 18_320 * MS, 0, 7, 22, 0));
        JsonNode found = new ObjectMapper().readTree(files.get("verdicts.json")).get("contradictions").get(0);
        assertEquals("c1/ka", found.get("key").asText());
        assertEquals("ILLEGAL", found.get("sequentiallyConsistent").asText());
        assertTrue(files.get(found.get("text").asText()).contains("cannot be ordered"));
        assertTrue(files.get(found.get("picture").asText()).startsWith("<svg"));
        assertTrue(files.get("report.html").contains("id=\"contradiction\""));
        assertTrue(
                files.get("junit.xml").contains("name=\"histories are linearizable\" time=\"0.000\">\n      <failure"));
    }

    @Test
    void staleReadsOfLocalStateAreToldApartAndBreakNothing() {
        Map<String, String> files = files(new Operation(4_720 * MS, "c1", "t2", "c", 5, "stale_get", "ka", "a1",
                Outcome.OK, 0, 4_725 * MS, 2, 2, 5, 0));
        assertFalse(safety(files).text().contains("‼"));
        assertEquals(List.of("100-200 ms | c | local | 1 | 1 | 2.87 s | 2.87 s"),
                safety(files).part("stale-reads").rows());
        assertTrue(safety(files).part("examples").text().contains("Node 2 (c) still claimed leadership in term 2"));
    }

    private static ReportParts safety(Map<String, String> files) {
        return new ReportParts(files.get("report.html")).part("safety");
    }

    private Map<String, String> files(Operation... more) {
        List<Operation> all = new ArrayList<>(golden.operations());
        all.addAll(List.of(more));
        return Report.files(Analysis.of(golden.withOperations(all)));
    }
}
