package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.decision.LeaderlessTest;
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
    private static final Map<String, String> FILES = DecisionPageTest.files(LeaderlessTest.drill());

    private static String field(Map<String, String> files, int row, String column) {
        List<String> lines = files.get("summary.csv").lines().toList();
        return lines.get(row).split(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1)[Arrays.asList(lines.get(0).split(","))
                .indexOf(column)];
    }

    @Test
    void theDecisionPageSaysThatItHasNoLeaderAndNamesTheWorstNode() {
        String text = DecisionPageTest.text(LeaderlessTest.drill());
        assertTrue(text.contains("no writes for 3 s no reads for 2.9 s"), text);
        assertTrue(text.contains("without node 1 in eu, the worst of 3"), text);
        assertTrue(text.contains("Nobody has to act when one of its nodes dies: writes are back after about 3 s."),
                text);
        assertTrue(text.contains("has no leader") && text.contains("a node died"), text);
        assertFalse(text.contains("ever seen to lead") || text.contains("its descriptor"), text);
    }

    @Test
    void theReportTellsItsTimesAndNoElection() {
        String report = FILES.get("report.md").replace('\u00a0', ' ');
        assertTrue(report.contains("| node 1 in eu, the worst of 3 | 2 | 3 s | 2.9 s |"
                + " 500 ms | 400 ms |"), report);
        assertTrue(report.contains("It has no leader. Nothing against it in 6 trials."), report);
        assertTrue(report.contains("At most one leader per term: there are no leaders."), report);
        assertFalse(report.contains("isolated leader") || report.contains("spurious elections an hour"), report);
        String page = FILES.get("report.html");
        assertTrue(page.contains("A system without a leader has no such timeouts"), page);
        assertFalse(page.contains("Settings are election timeouts"), page);
    }

    /** What is never asked of such a system is no reason why it was not measured. */
    @Test
    void whyNothingIsKnownIsSaidOfWhatWasPlanned() {
        Drill unmeasured = new Drill().leaderless().planned(TrialKind.KILL, 3).leftOut(TrialKind.QUIET,
                "store has no leader");
        assertTrue(DecisionPageTest.files(unmeasured).get("report.html").contains("Nothing was measured."));
        assertTrue(DecisionPageTest.files(unmeasured.leftOut(TrialKind.KILL, "the disk was full")).get("report.html")
                .contains("Nothing is known of it: the disk was full."));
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
        assertTrue(own.get("report.md").contains("| the leader |"), own.get("report.md"));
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
