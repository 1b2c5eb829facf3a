package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.export.SummaryCsv;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.testdata.SyntheticTwins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TwinReportTest {
    private static final Map<String, String> FILES = Report.files(Analysis.of(Runs.TWINS));
    private static final String PAGE = FILES.get("report.html");
    private static final ReportParts PARTS = new ReportParts(PAGE);

    @Test
    void firstScreenTakesItsTailsFromTheSimulationAndSaysSo() {
        String row = PARTS.row("800-1200 ms |");
        assertTrue(row.matches(".*simulated p99 [\\d.]+ m?s.*\\| from 0.4 s computed.*"), row);
        PARTS.part("elections").row("single-zone, 800-1200 ms | 0 in 4 d, simulated");
    }

    @Test
    void eachSimulationSaysWhetherItsRttsWereMeasured() {
        List<String> rows = ReportParts.of(over(Runs.TWINS.twins().subList(0, 2))).part("simulation-inputs").rows();
        assertEquals(2, rows.stream().filter(row -> row.endsWith("| as measured: 0–1 3.4 ms")).count());
        assertEquals(rows.size() - 2, rows.stream().filter(row -> row.endsWith("| as configured")).count());
    }

    /** The run whose twins had two links of which one took 1.5 and the other 1.9 ms. */
    private static Run over(List<TwinRecord> twins) {
        Run run = Runs.TWINS;
        List<DelayChange> links = new ArrayList<>(run.links());
        for (TwinRecord twin : twins) {
            links.add(new DelayChange(twin.t(), twin.cluster(), "", 0, 1, 1_500_000, DelayChange.MEASURED));
            links.add(new DelayChange(twin.t(), twin.cluster(), "", 1, 0, 1_900_000, DelayChange.MEASURED));
        }
        return run.withLinks(links);
    }

    @Test
    void verdictsNameWhatTheSimulationDecidedAndWhereItDisagrees() {
        assertTrue(PARTS.part("verdicts").rows().stream().anyMatch(row -> row.contains("| ○ Provisional pass |")
                && row.contains("simulated); spurious elections ≤ 1 per day: met if the leader has at most one")));
        String nervous = PARTS.part("verdicts").row(name(SyntheticTwins.NERVOUS));
        assertTrue(nervous.contains("7.5 per day (95% CI 5.06 to 10.7 per day, n = 30, simulated)"), nervous);

        String disagrees = name(SyntheticTwins.DISAGREES);
        assertTrue(PARTS.part("verdicts").row(disagrees).contains("the simulation disagrees"));
        assertEquals(List.of(disagrees), PARTS.part("simulation").found("<p class=\"warning\">[^:]*: (.*?)\\.</p>")
                .stream().map(TwinReportTest::text).toList());
        String kill = PARTS.part("simulation-agreement").row(disagrees + " | median time to leader, leader kill");
        assertTrue(kill.matches(".*\\| 2[\\d.]* \\([\\d.]+–[\\d.]+\\) \\| differs"), kill);

        String undecided = name(SyntheticTwins.UNDECIDED);
        assertTrue(PARTS.part("simulated-steady-state").row(undecided).contains("| 0.5 (0.061–1.81) |"));
        assertTrue(PARTS.part("verdicts").row(undecided).contains("not confirmed: spurious elections"));
    }

    @Test
    void sectionHasARowForEachConfigurationAndFault() {
        int configurations = Runs.TWINS.twins().size();
        assertEquals(List.of(2 * configurations, configurations, configurations),
                Stream.of("simulated-failover", "simulated-steady-state", "simulation-inputs")
                        .map(id -> PARTS.part(id).rows().size()).toList());
        assertTrue(PARTS.part("simulation").has("simulated-ratio"));
        assertTrue(PARTS.part("simulation-agreement").rows().stream().anyMatch(row -> row.endsWith("too few trials")));
    }

    @Test
    void distributionsHaveTheTwinBehindTheTrials() {
        List<String> curves = FILES.keySet().stream().filter(f -> f.startsWith("pictures/cdf-")).toList();
        assertEquals(6, curves.size());
        for (String picture : curves) {
            assertTrue(FILES.get(picture).contains("simulation, p1 to p99"), picture);
        }
        PARTS.part("cdf-us-eu-ap-kill").row("800-1200 ms, simulated");
    }

    @Test
    void tradeIsDrawnFromTheTwins() {
        String trade = FILES.get("pictures/trade-picture.svg");
        assertTrue(trade.contains("(simulated)") && trade.contains("p99 time to leader, s"));
    }

    @Test
    void pageIsStillWholeAndSmallEnoughToMail() {
        assertTrue(PAGE.getBytes(StandardCharsets.UTF_8).length < 3_000_000);
        List<String> ids = found(" id=\"([^\"]*)\"", PAGE);
        assertEquals(ids.size(), ids.stream().distinct().count());
        found("href=\"#([^\"]*)\"", PAGE).forEach(link -> assertTrue(ids.contains(link), link));
        assertTrue(found("<a href=\"#([a-z-]*)\">", PAGE).contains("simulation"), "in the contents");
    }

    @Tag("long")
    @Test
    void markdownHasTheTwinsColumns() {
        String text = FILES.get("report.md");
        assertTrue(text.contains("p99"), text);
        assertFalse(Report.files(Analysis.of(Runs.WHOLE)).get("report.md").contains("p99"));
    }

    @Tag("long")
    @Test
    void metricsAndSummaryCarryTheTwin() throws IOException {
        JsonNode twin = new ObjectMapper().readTree(FILES.get("metrics.json")).get("cells").get(0).get("twin");
        assertEquals(30, twin.get("spurious").get("events").asInt());
        JsonNode p99 = twin.get("losses").get(0).get("timeToLeader").get("p99");
        assertTrue(p99.get("low").asLong() <= p99.get("value").asLong());
        assertEquals("time_to_leader", twin.get("agreement").get(0).get("figure").asText());
        List<String> lines = FILES.get("summary.csv").lines().toList();
        for (String line : lines) {
            assertEquals(SummaryCsv.HEAD.size(), line.split(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1).length, line);
        }
        assertTrue(lines.stream().anyMatch(l -> l.startsWith("three-az,800,") && l.contains(",0,no,")));
        JsonNode none = new ObjectMapper().readTree(Report.files(Analysis.of(Runs.WHOLE)).get("metrics.json"));
        assertTrue(none.get("cells").get(0).get("twin").isNull());
    }

    @Tag("long")
    @Test
    void onlyCellsWithATwinAreSaidToHaveOne() {
        Run some = Runs.TWINS.withTwins(Runs.TWINS.twins().subList(0, 2));
        String text = text(Report.files(Analysis.of(some)).get("report.html"));
        assertTrue(text.contains("Not simulated: single-zone, 800-1200 ms; single-zone, 150-300 ms, unprotected"),
                text);
    }

    @Tag("long")
    @Test
    void twoLeadersOfOneTermInATwinHeadThePage() {
        TwinRecord first = Runs.TWINS.twins().get(0);
        TwinRecord.Loss kill = first.losses().get(0);
        TwinRecord bad = new TwinRecord(first.t(), first.cluster(), "", first.cell(), first.seed(), first.syncs(),
                List.of(new TwinRecord.Loss(kill.kind(), kill.times(), kill.censored(), kill.cap(), 0, 0, 0, 2)),
                List.of(), 0, 0, 0, 0,
                0, 0, 0, 0, List.of(), 0, 0);
        String page = Report.files(Analysis.of(Runs.WHOLE.withTwins(List.of(bad)))).get("report.html");
        assertTrue(page.contains("<h1>Unsafe: two leaders in one term</h1>"));
        String text = text(page);
        assertTrue(text.contains("‼ Unsafe") && text.contains("1 safety violation (simulated)"));
        assertFalse(new ReportParts(page).has("simulated-steady-state"));
    }

    private static String name(String label) {
        return label.replace(" ", ", ") + " ms";
    }

    private static List<String> found(String pattern, String text) {
        List<String> all = new ArrayList<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            all.add(matcher.group(1));
        }
        return all;
    }

    private static String text(String page) {
        return page.replaceAll("<[^>]*>", "").replace('\u00a0', ' ');
    }
}
