package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.LeaderlessTest;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LeaderlessReportTest {
    private static final Map<String, String> FILES = DecisionPageTest.files(LeaderlessTest.drill().verified());

    private static String field(Map<String, String> files, int row, String column) {
        List<String> lines = files.get("summary.csv").lines().toList();
        return lines.get(row).split(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1)[Arrays.asList(lines.get(0).split(","))
                .indexOf(column)];
    }

    @Test
    void theDecisionPageSaysThatItHasNoLeaderAndNamesTheWorstNode() {
        String text = DecisionPageTest.text(LeaderlessTest.drill());
        DecisionPageTest.assertHas(DecisionPageTest.cell(LeaderlessTest.drill(), "Write downtime, node kill"),
                "3 s n = 2", "Read downtime: 2.9 s", "worst target: node 1");
        DecisionPageTest.assertHas(DecisionPageTest.plain(FILES.get("decision.html")), "3 s after a node kill");
        assertEquals("0", DecisionPageTest.cell(LeaderlessTest.drill(), "Manual steps"));
        DecisionPageTest.assertHas(DecisionPageTest.cell(LeaderlessTest.drill(), "Split-brain"), "Leaderless");
        assertFalse(text.contains("never saw") || text.contains("descriptor") || text.contains("leader kill"), text);
    }

    @Test
    void theReportShowsDowntimeAndNothingAboutLeaders() {
        ReportParts page = new ReportParts(FILES.get("report.html"));
        assertEquals(List.of("distance", "candidates", "failures", "faults", "downtime", "safety", "method"),
                page.found("<section id=\"([^\"]*)\""));
        String downtime = page.part("downtime").visible().rows().get(0);
        assertTrue(downtime.endsWith("| 3 s n = 2 · node 1 in eu, worst of 3 · reads 2.9 s"), downtime);
        List<String> regions = page.part("downtime-by-region").rows();
        for (String times : List.of("ap | node 1 in eu | 2 | 3 s | 3 s | 2.9 s | 2.9 s",
                "eu | node 1 in eu | 2 | 500 ms | 500 ms | 400 ms | 400 ms")) {
            assertTrue(regions.stream().anyMatch(row -> row.endsWith("node kill | " + times)), regions::toString);
        }
        assertFalse(page.part("safety").text().contains("leader"));
        String verdicts = page.part("verdicts").text();
        assertTrue(verdicts.contains("Provisional pass") && verdicts.contains("6 of 6 trials"), verdicts);
        assertTrue(verdicts.contains("has no election timeout") && !verdicts.contains("heartbeat"), verdicts);
    }

    /** What is never asked of such a system is no reason why it was not measured. */
    @Test
    void whyNothingIsKnownIsSaidOfWhatWasPlanned() {
        Drill unmeasured = new Drill().leaderless().planned(TrialKind.KILL, 3).leftOut(TrialKind.QUIET,
                "store has no leader");
        assertFalse(ReportParts.of(unmeasured.run()).visible().text().contains("store has no leader"));
        List<String> rows = ReportParts.of(unmeasured.leftOut(TrialKind.KILL, "the disk was full").run()).part("trials")
                .rows();
        assertTrue(rows.stream().anyMatch(row -> row.matches(".* \\| node kill \\| 3 \\| 0 .*: the disk was full")),
                rows::toString);
        assertTrue(ReportParts.of(unmeasured.run()).visible().text().contains("skipped trials: the disk was full"));
    }

    @Test
    void programsFindTheSameTimes() throws IOException {
        assertEquals(List.of("", "", "", "true", "node 1 in eu", "3000", "3000", "500", ""),
                List.of("elections", "leaderless_share", "stale_leader_windows", "leaderless", "kill_worst_node",
                        "kill_no_writes_others_median_ms",
                        "kill_no_writes_others_longest_ms", "kill_no_writes_region_hit_median_ms",
                        "cut_no_writes_others_median_ms").stream().map(column -> field(FILES, 1, column)).toList());
        JsonNode cell = new ObjectMapper().readTree(FILES.get("metrics.json")).at("/cells/0");
        assertTrue(cell.path("leaderless").asBoolean());
        assertEquals(3, cell.path("nodesLost").size());
        assertEquals(6, cell.path("unserved").size());
        JsonNode others = cell.path("unserved").get(0);
        assertEquals("ap", others.path("client").asText());
        assertFalse(others.path("regionHit").asBoolean());
        assertEquals(3_000_000_000L, others.path("writes").path("max").asLong());
    }

    @Tag("long")
    @Test
    void longhaulsOwnNodeAndOthersWithLeadersHaveTheSameColumns() {
        Map<String, String> own = Report.files(Analysis.of(Runs.WHOLE));
        assertTrue(own.get("report.md").contains("Write downtime"), own.get("report.md"));
        List<String> rows = own.get("summary.csv").lines().toList();
        int wide = rows
                .indexOf(rows.stream().filter(row -> row.startsWith("us-eu-ap,800,1200,")).findFirst().orElseThrow());
        assertFalse(field(own, wide, "kill_no_writes_others_longest_ms").isEmpty(), rows.get(wide));
        assertEquals("false", field(own, wide, "leaderless"));
        Map<String, String> leader = DecisionPageTest.files(new Drill().trial(TrialKind.KILL)
                .write("us", 1100, 3000, Outcome.OK).write("eu", 1100, 2500, Outcome.OK));
        assertEquals(List.of("", "1500", "2000"), List.of("kill_worst_node", "kill_no_writes_others_median_ms",
                "kill_no_writes_region_hit_median_ms").stream().map(column -> field(leader, 1, column)).toList());
    }
}
