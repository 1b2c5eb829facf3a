package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.Question;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.run.DecisionPage;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionPageTest {
    static final String KILL = "Write downtime, leader kill";

    static Map<String, String> files(Drill drill) {
        return Report.files(Analysis.of(drill.run()));
    }

    static String page(Run run, Documented... documented) {
        return DecisionPage.of(new Facts(Analysis.of(run)), List.of(documented), RecordInputs.NONE).html();
    }

    /** Returns {@code report.html}, which has the details behind the decision page. */
    static String report(Run run, Documented... documented) {
        return new RunReport(new Facts(Analysis.of(run)), Optional.empty(), List.of(documented)).page().html();
    }

    /** Returns the text of the report's comparison of candidates. */
    static String text(Drill drill) {
        return plain(new ReportParts(report(drill.run())).part("candidates").html());
    }

    static String plain(String html) {
        return html.replaceAll("(?s)<style>.*?</style>|<script>.*?</script>", "").replaceAll("<[^>]+>", " ")
                .replaceAll("[\\s\u00a0]+", " ").strip();
    }

    /** Returns the cells of a column of the report's comparison of candidates, from top to bottom. */
    static List<String> column(String page, String head) {
        return Pattern.compile("data-column=\"" + Pattern.quote(head) + "\">(.*?)</td>", Pattern.DOTALL)
                .matcher(new ReportParts(page).part("candidates").html()).results().map(cell -> plain(cell.group(1)))
                .toList();
    }

    /** Returns the first product's cell of a column. */
    static String cell(Drill drill, String head) {
        return column(report(drill.run()), head).get(0);
    }

    /** Returns the visible text of the first side. */
    static String firstScreen(String page) {
        return plain(page.substring(page.indexOf("<main>"), page.indexOf("</header>"))
                .replaceAll("(?s)<(title|desc|details)\\b.*?</\\1>", ""));
    }

    /** Returns the text of the last side, which has the evidence. */
    static String lastSide(String page) {
        return plain(new ReportParts(page).part("record").html());
    }

    static void assertHas(String text, String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> "no '" + part + "' in: " + text));
    }

    private static Drill quick() {
        return new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).read("eu", 1100, 2500, Outcome.OK)
                .trial(TrialKind.CUT_OFF).write("eu", 1100, 4000, Outcome.OK);
    }

    /** Returns products with every figure of the first screen. Those from the ninth on miss the RTO. */
    static Drill products(String topology, int count) {
        Drill drill = new Drill(topology).objective(Goals.RTO, 7000 * MS);
        for (int product = 0; product < count; product++) {
            drill.system("store" + product, "Store" + product + ", a secrets manager");
            long served = 1800 + 800L * product;
            for (TrialKind fault : List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF)) {
                drill.trial(fault).write("eu", 1100, served + 17L * fault.ordinal(), Outcome.OK).readBack("eu",
                        served + 200, served + 210);
            }
            drill.trial(TrialKind.WRITES).leads(0).write("us", 1100, 1170 + product, Outcome.OK).write("eu", 1100,
                    1240 + product, Outcome.OK);
            drill.trial(TrialKind.WITHDRAWAL).access("token", "eu", 100, 110, Answer.HONOURED)
                    .access("token", "us", 200, 250, Answer.WITHDRAWN).access("token", "eu", 330, 340, Answer.HONOURED)
                    .access("token", "eu", 400, 410, Answer.REFUSED);
        }
        return drill;
    }

    @Test
    void onlyARunWithAProductHasThePage() {
        assertTrue(files(quick()).containsKey("decision.html"));
        assertFalse(Report.files(Analysis.of(Runs.WHOLE)).containsKey("decision.html"));
    }

    /** {@code -Dgolden=write} rewrites the file. */
    @Test
    void theWordingMatchesTheGoldenFile() throws IOException {
        Drill drill = products("wide", 2).trial(TrialKind.REGION_LOSS).write("eu", 1100, 9000, Outcome.OK)
                .step("promote", Purpose.RECOVERY, 1500, 2000).trial(TrialKind.QUIET).sent(9000);
        String page = page(drill.run(), new Documented("A service", "its manual", Map.of("dies", "under 1 min")));
        String text = Stream.of(page.substring(page.indexOf("<main>"), page.indexOf("</main>"))
                .replaceAll("(?s)<svg.*?</svg>", "").split("</(p|h\\d|tr|li|summary|nav|pre)>"))
                .map(line -> plain(line.replaceAll("</t[dh]>", " |"))).filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
        Path golden = Path.of("src/test/resources/golden-report/decision.txt");
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(golden, text);
        }
        assertEquals(Files.readString(golden), text);
    }

    @Test
    void theFirstScreenSaysWhenProductsRanWithDifferentTimeouts() {
        assertFalse(firstScreen(page(products("wide", 2).run())).contains("timeouts differ"));
        Drill unequal = products("wide", 1).system("slow", "Slow", new Timeouts(5000 * MS, 10_000 * MS, 500 * MS))
                .trial(TrialKind.KILL).write("eu", 1100, 6000, Outcome.OK).readBack("eu", 6200, 6210);
        assertHas(firstScreen(page(unequal.run())), "their election timeouts differ");
        assertHas(text(unequal), "shorter timeouts");
    }

    @Test
    void everyFigureOfTheFirstScreenLinksToItsSection() {
        String page = report(products("wide", 2).run());
        String grid = page.substring(page.indexOf("<table class=\"grid"), page.indexOf("</table>"));
        List<String> cells = Pattern.compile("(?s)<td.*?</td>").matcher(grid).results().map(cell -> cell.group())
                .toList();
        assertEquals(14, cells.size());
        cells.forEach(
                cell -> assertTrue(cell.matches("(?s).*href=\"#(failures|downtime|safety|cost|candidates)\".*"), cell));
    }

    @Test
    void thePageGivesDowntimeTimeoutsAndVersions() {
        assertHas(cell(quick(), KILL), "2 s n = 1", "Read downtime: 1.5 s");
        assertEquals("0", cell(quick(), "Manual steps"));
        assertHas(cell(quick(), "Split-brain"), "Not tested", "No client reached an old leader");
        assertHas(cell(quick(), "Election timeout (min-max/heartbeat)"), "1000-2000", "Vendor default");
        assertHas(text(quick()), "price", "power loss");
        assertHas(plain(page(quick().run())), "store version 1.2", "store:1.2", "Three &lt;regions&gt;");
    }

    /** A fast answer that may be stale is no merit beside a linearizable one. */
    @Test
    void localReadsAreMarked() {
        Drill local = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK)
                .readLocally("eu", 1100, 1500).trial(TrialKind.WRITES).write("eu", 1100, 1200, Outcome.OK)
                .readBack("eu", 1210, 1220).readLocally("eu", 1300, 1400);
        assertHas(cell(local, KILL), "Read downtime: 500 ms (local reads");
        assertFalse(cell(quick(), KILL).contains("local reads"));
    }

    @Test
    void trialsInTwoDistantGroupsGiveARangeInsteadOfAMedian() {
        Drill distant = quick().trial(TrialKind.KILL).write("eu", 1100, 11_000, Outcome.UNKNOWN);
        assertHas(cell(distant, KILL), "2 s to over 9 s n = 2");
        assertHas(cell(quick().trial(TrialKind.KILL).write("eu", 1100, 4000, Outcome.OK), KILL),
                "2.5 s n = 2 · max 3 s");
    }

    @Test
    void aDeploymentThatPlacesItsOwnNodesBelongsToItsTopology() {
        Drill drill = new Drill("wide/replica").trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK)
                .readBack("eu", 3200, 3210);
        assertHas(firstScreen(page(drill.run())), "store provisionally met", "store 2.21 s leader down");
    }

    @Test
    void aMissedRtoIsMarkedAndExplainedOnTheFirstScreen() {
        assertHas(firstScreen(page(quick().objective(Goals.RTO, 1000 * MS).run())), "store missed an objective",
                "RTO 1 s Typical", "! 3 s site us cut off", "waited 3 s after a leader partition; the RTO is 1 s");
    }

    @Test
    void writeLatenciesWithDifferentLeaderRegionsAreFlaggedBeforeTheFigures() {
        assertFalse(firstScreen(page(products("wide", 2).run())).contains("leader regions differ"));
        Drill moved = products("wide", 1).system("other", "Other").trial(TrialKind.WRITES).leads(1).write("us", 1100,
                1300, Outcome.OK);
        assertHas(firstScreen(page(moved.run())), "Write latency (not comparable: leader regions differ)");
    }

    @Test
    void aTokenThatAPartitionedRegionStillAcceptsMissesTheObjective() {
        Drill drill = quick().objective(Goals.REVOCATION, 1000 * MS).access("token", "eu", 1500, 1600, Answer.WITHDRAWN)
                .access("token", "us", 1200, 1210, Answer.HONOURED).access("token", "us", 9900, 9950, Answer.HONOURED);
        assertHas(cell(drill, "Revocation delay"), "! Over 8.3 s", "Revoked token in a partition");
        assertHas(cell(drill, "Verdict"), "Misses an objective", "in us for over 8.3 s", "partitioned");
    }

    @Test
    void aTokenThatAReplicaBringsBackMissesTheObjective() {
        Drill drill = quick().trial(TrialKind.REGION_LOSS).write("eu", 1100, 2500, Outcome.OK)
                .access("token", "us", 800, 900, Answer.WITHDRAWN).access("token", "eu", 2000, 2010, Answer.HONOURED)
                .access("token", "eu", 9900, 9950, Answer.HONOURED).objective(Goals.REVOCATION, 1000 * MS);
        assertHas(cell(drill, "Revocation delay"), "! Over 9 s", "Revoked token after a region loss");
        assertHas(cell(drill, "Verdict"), "in eu for over 9 s", "region was lost");
    }

    @Test
    void aDocumentedProductIsQuotedWithItsSourceAndNotJudged(@TempDir Path run) throws IOException {
        Documented.write(run, List.of(new Documented("Store <Enterprise>", "its manual, 2026",
                Map.of("dies", "no figure published", "cost", "A license."))));
        Map<String, String> files = Report.files(Analysis.of(quick().run()), Documented.read(run), Optional.empty(),
                RecordInputs.NONE);
        assertHas(files.get(PageFiles.DECISION), "quotes the documentation of Store &lt;Enterprise&gt;");
        String page = files.get(PageFiles.REPORT);
        assertHas(page, "Store &lt;Enterprise&gt;", "Documented, not measured");
        assertEquals("Not measured A license. Source: its manual, 2026", column(page, "Verdict").get(1));
        assertEquals("no figure published", column(page, KILL).get(1));
        assertEquals("Not documented", column(page, "Lost writes").get(1));
    }

    @Test
    void eachDocumentedFigureStandsInItsColumn() {
        Map<String, String> figures = Documented.FIGURES.stream()
                .collect(Collectors.toMap(name -> name, name -> "about " + name));
        String page = report(quick().run(), new Documented("A service", "a page", figures));
        for (Question question : Question.values()) {
            assertEquals("about " + question.key(), column(page, question.head()).get(1));
        }
        figures.values().forEach(figure -> assertHas(page, figure));
    }

    @Test
    void aRegionLossShowsTheReturnTheManualStepsAndTheTraffic() {
        Drill drill = quick().trial(TrialKind.REGION_LOSS).write("eu", 1100, 2500, Outcome.OK)
                .write("us", 10_100, 10_700, Outcome.OK).step("promote", Purpose.RECOVERY, 1500, 2000)
                .trial(TrialKind.QUIET).sent(9000);
        assertHas(cell(drill, "Write downtime, region loss"), "1.5 s n = 1", "700 ms after the region returned");
        assertHas(cell(drill, "Manual steps"), "1 step after a region loss", "500 ms");
        assertEquals("3", cell(drill, "Machines"));
        assertHas(cell(drill, "Inter-region traffic"), "5.26 GB per month");
        assertHas(cell(drill, "Verdict"), "operator must act after a region loss");
        assertHas(files(drill).get("metrics.json"), "\"manualSteps\"", "\"idleBytesPerHour\" : 7200000.0");
    }

    @Test
    void lostWritesAreUnsafeAndAManualFailoverIsNamedAsTheCause() {
        Drill drill = new Drill().trial(TrialKind.CUT_OFF).write("eu", 300, 400, Outcome.OK)
                .write("eu", 900, 950, Outcome.OK).found("eu", "keu", 1, 3000, 3010);
        assertHas(cell(drill, "Verdict"), "‼ Unsafe", "1 acknowledged write was lost", "1 consistency violation");
        assertHas(cell(drill, "Lost writes"), "! 1 of", "1 lost after a leader partition");
        assertFalse(cell(drill, "Verdict").contains("both sides"));
        assertHas(cell(drill.step("promote", Purpose.RECOVERY, 1500, 2000), "Verdict"), "both sides");
    }

    @Test
    void theReportHasTheSameTitleAndNothingThatOnlyTheBuiltInNodeHas() {
        Map<String, String> files = files(quick());
        String decision = files.get(PageFiles.DECISION);
        assertHas(files.get(PageFiles.REPORT), decision.substring(decision.indexOf("<h1>"), decision.indexOf("</h1>")));
        assertFalse(files.get("report.md").contains("protections"), files.get("report.md"));
    }
}
