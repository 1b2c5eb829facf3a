package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Markdown;
import dev.longhaul.results.page.export.MetricsJson;
import dev.longhaul.results.page.export.SummaryCsv;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.RunEvaluation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

class ReportTest {
    private static final Map<String, String> FILES = Report.files(Analysis.of(Runs.WHOLE));

    @Tag("long")
    @Test
    void reportIsMadeFromTheDirectoryAloneAndIsTheSameEachTime(@TempDir Path base) throws IOException {
        Path directory = base.resolve("run");
        record(Runs.WHOLE, directory);
        assertEquals(directory.resolve("report.html"), Report.write(directory));
        Map<String, String> first = read(directory);
        assertTrue(first.keySet().containsAll(FILES.keySet()), first.keySet().toString());
        Report.write(directory);
        assertEquals(first, read(directory));
    }

    @Test
    void everyPictureIsAFileWithItsOwnColours() {
        List<String> pictures = FILES.keySet().stream().filter(name -> name.startsWith("pictures/")).toList();
        assertTrue(pictures.contains("pictures/trade-picture.svg"), pictures.toString());
        assertTrue(pictures.contains("pictures/heat-map.svg"), pictures.toString());
        for (String name : pictures) {
            String svg = FILES.get(name);
            assertTrue(svg.startsWith("<svg ") && svg.contains("--bg:") && svg.endsWith("</svg>"), name);
        }
    }

    @Test
    void anObjectiveThatOnlyTheSimulationMissesFailsTheRun() {
        RunHeader h = Runs.oneWorld("one zone", Map.of("timeToLeader", 1L)).header();
        Run real = Runs.ended("complete", 0, t -> t.cell().world().equals(h.worlds().get(0).name()));
        Run simulated = Runs.ended("complete", 0,
                t -> t.cell().world().equals(h.worlds().get(0).name()) && t.kind() == TrialKind.QUIET);
        assertEquals(3, Analysis.of(real.withHeader(h)).exitCode());
        List<TwinRecord> twins = Runs.TWINS.twins().stream()
                .filter(t -> t.cell().world().equals(h.worlds().get(0).name())).toList();
        Analysis analysis = Analysis.of(simulated.withHeader(h).withTwins(twins));
        assertTrue(analysis.evaluation().unmet().stream().map(RunEvaluation.Entry::result)
                .anyMatch(result -> result.criterion() == Criterion.TIME_TO_LEADER && result.simulated()
                        && result.failsRun()));
        assertEquals(3, analysis.exitCode());
        assertTrue(Report.files(analysis).get("junit.xml").contains("<failure message=\"Objective missed"));
    }

    @Test
    void aWindowOfWritesThatNeverBeganIsNoPassedTest() {
        Run run = Runs.ended("complete", 0,
                t -> t.kind() == TrialKind.WRITES && t.cell().label().equals("single-zone 800-1200"));
        String measured = Report.files(Analysis.of(run)).get("junit.xml");
        String reason = "not measured: node 2 could not be made leader in 3 of 3 attempts";
        List<TrialRecord> never = run.trials().stream()
                .map(t -> new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(), t.suites(),
                        t.seed(), t.cap(),
                        new TrialRecord.Phases(t.phases().calibrated(), 0, 0, 0, 0, 0, t.phases().end()), t.outcome(),
                        true, reason, t.leader(), t.before(), t.after(),
                        List.of()))
                .toList();
        String nothing = Report.files(Analysis.of(run.withTrials(never))).get("junit.xml");
        String skipped = "No valid trial produced a measurement: " + reason;
        assertFalse(measured.contains("No valid trial"), measured);
        assertTrue(nothing.contains(skipped), nothing);
    }

    @Test
    void trialsThatWereLeftOutAreToldBesideThosePlannedAndRunWithTheReason() {
        RunHeader h = Runs.WHOLE.header();
        PlannedCell first = h.cells().get(0);
        List<PlannedCell> cells = new ArrayList<>(h.cells());
        cells.set(0, new PlannedCell(first.cell(), first.trials(),
                List.of(new LeftOut(TrialKind.KILL, 3, "no time left"))));
        RunHeader header = new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(),
                h.backendReason(), h.backendFacts(), h.worlds(), List.of(), cells,
                h.objectives(), h.machine(), h.versions(), h.status(), h.exitCode(), h.wall(), h.insideTrials());
        assertFalse(FILES.get("report.html").contains("3: no time left"));
        assertTrue(Report.files(Analysis.of(Runs.WHOLE.withHeader(header))).get("report.html")
                .contains("3: no time left"));
    }

    @Test
    void directoryWithoutARunIsRefused(@TempDir Path empty) throws IOException {
        assertThrows(IOException.class, () -> Report.write(empty));
        assertEquals(Map.of(), read(empty));
    }

    @Test
    void summaryHasARowACellAndAsManyFieldsAsItsHead() {
        List<String> lines = FILES.get("summary.csv").lines().toList();
        assertEquals(String.join(",", SummaryCsv.HEAD), lines.get(0));
        assertEquals(1 + Analysis.of(Runs.WHOLE).cells().size(), lines.size());
        for (String line : lines) {
            assertEquals(SummaryCsv.HEAD.size(), line.split(",(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1).length, line);
        }
        assertTrue(lines.stream().skip(1).allMatch(line -> line.contains(",longhaul,false,")), lines::toString);
        String unfit = lines.stream().filter(l -> l.startsWith("us-eu-ap,50,100,25,all,")).findFirst().orElseThrow();
        assertTrue(unfit.startsWith("us-eu-ap,50,100,25,all,false,"), unfit);
    }

    @Test
    void metricsAreVersionedAndCarryNAndIntervals() throws IOException {
        JsonNode root = new ObjectMapper().readTree(FILES.get("metrics.json"));
        assertEquals(MetricsJson.FORMAT, root.get("format").asInt());
        assertEquals(Analysis.of(Runs.WHOLE).cells().size(), root.get("cells").size());
        JsonNode cell = root.get("cells").get(0);
        assertEquals("single-zone", cell.get("world").asText());
        assertEquals(50_000_000, cell.get("timeoutMin").asLong());
        assertEquals("longhaul", cell.get("system").asText());
        JsonNode time = cell.get("recoveries").get(1).get("timeToLeader");
        assertTrue(time.get("n").asInt() > 0);
        assertTrue(time.get("median").get("low").asLong() <= time.get("median").get("value").asLong());
        assertEquals(0, cell.get("quiet").get("elections").get("low").asDouble());
        assertTrue(cell.get("quiet").get("elections").get("high").asDouble() > 0);
    }

    @Test
    void quietRunOfTestCasesHasNoFailure() throws Exception {
        Element suites = xml(FILES.get("junit.xml"));
        assertEquals("0", suites.getAttribute("failures"));
        assertEquals(Integer.parseInt(suites.getAttribute("tests")),
                suites.getElementsByTagName("testcase").getLength());
        assertTrue(FILES.get("junit.xml").contains("classname=\"dev.longhaul.TimeToLeader\" name=\"us-eu-ap 50-100\""));
    }

    @Test
    void violationFailsItsTestCaseAndHeadsThePage() throws Exception {
        Analysis a = Analysis.of(Runs.WHOLE);
        TrialRecord trial = a.trials().stream().map(t -> t.trial()).filter(t -> t.suites().contains("TimeToLeader"))
                .findFirst().orElseThrow();
        Violation violation = new Violation(trial.t(), trial.t(), trial.cluster(), trial.trial(),
                Violation.Kind.SAME_TERM_LEADERS, "nodes 0 and 1 led term 7");
        Safety unsafe = new Safety(List.of(
                new CheckResult("one leader per term", CheckResult.Answer.ILLEGAL, 3, 0, List.of(violation))),
                List.of(), List.of());
        Map<String, String> files = Report.files(new Analysis(
                new RunFigures(a.run(), a.cells(), a.trials(), unsafe, a.figures().links(), a.figures().clients(),
                        a.figures().failovers())));
        assertTrue(files.get("report.html").contains("<h1>Unsafe: two leaders in one term</h1>"));
        assertTrue(files.get("report.md").contains("nodes 0 and 1 led term 7"));
        Element suites = xml(files.get("junit.xml"));
        assertTrue(Integer.parseInt(suites.getAttribute("failures")) >= 2, files.get("junit.xml"));
        // some readers show the text of a failure and no attribute
        assertTrue(suites.getElementsByTagName("failure").item(0).getTextContent().contains("led term 7"));
    }

    @Test
    void missedObjectiveOfTheUserIsAFailureAndADefaultOneIsNot() throws Exception {
        Analysis strict = Analysis.of(Runs.oneWorld("One zone", Map.of("timeToLeader", 1_000_000L)));
        long missed = strict.evaluation().unmet().stream().filter(entry -> entry.result().failsRun()).count();
        assertTrue(missed > 0);
        String xml = Report.files(strict).get("junit.xml");
        assertEquals(Long.toString(missed),
                xml(xml).getAttribute("failures"), xml);
        assertTrue(xml.contains("Objective missed: median time to leader ≤ 1 ms"), xml);
    }

    @Test
    void markdownEscapesWhatWouldBeMarkup() {
        String text = Report.files(Analysis.of(Runs.oneWorld("a|b", Map.of()))).get("report.md");
        assertTrue(text.startsWith("# Longhaul: Use 800-1200"));
        assertEquals("a\\|b \\*c\\* &lt;d> \\[e\\]", Markdown.escape("a|b *c* <d> [e]"));
    }

    @Test
    void runComparedWithItselfDiffersInNothing(@TempDir Path base) throws IOException {
        Path first = base.resolve("first");
        record(Runs.oneWorld("One zone", Map.of()), first);
        Path page = ComparisonReport.write(compared(first, first), base);
        String html = Files.readString(page);
        assertEquals(base.resolve("comparison.html"), page);
        DecisionPageTest.assertHas(DecisionPageTest.firstScreen(html), "No difference found", "Different: 0 figures",
                "Too few trials");
        assertTrue(html.contains("<figure"));

        Comparison comparison = compared(first, first);
        List<String> lines = new ComparisonPage(comparison).text().lines().toList();
        assertTrue(lines.get(0).matches("Figure +First run +Second run .* Result"), lines.get(0));
        assertTrue(lines.stream().allMatch(line -> line.length() <= 120 && !line.contains("cut_off")));
        assertEquals(new ObjectMapper().readTree(base.resolve("comparison.json").toFile()).findValues("figure").size(),
                lines.stream().filter(line -> line.matches(".* n=\\d+ .* n=\\d+ .*")).count());
    }

    @Tag("long")
    @Test
    void runsOnTwoBackendsAreNamedByThem(@TempDir Path base) throws IOException {
        Path first = base.resolve("first");
        record(Runs.oneWorld("One zone", Map.of()), first);
        Path second = base.resolve("second");
        record(Runs.on("containers", Map.of("engine", "Docker 20.10.24", "node_image", "longhaul-node sha256:12ab")),
                second);
        String html = Files.readString(ComparisonReport.write(compared(first, second), base)).replace('\u00a0', ' ');
        DecisionPageTest.assertHas(DecisionPageTest.firstScreen(html), "the processes and containers runs",
                "First run processes Second run containers");
        assertTrue(html.contains("engine: Docker 20.10.24"));
    }

    private static Comparison compared(Path before, Path after) throws IOException {
        return Comparison.of(Analysis.of(RunReader.read(before)), Analysis.of(RunReader.read(after)));
    }

    private static void record(Run run, Path directory) throws IOException {
        Files.createDirectories(directory);
        try (RunWriter writer = new RunWriter(directory, run.header())) {
            Stream.of(run.trials(), run.events(), run.faults(), run.links(), run.operations()).flatMap(List::stream)
                    .forEach(writer::accept);
        }
    }

    private static Map<String, String> read(Path directory) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).filter(f -> !f.toString().endsWith(".gz")).toList()) {
                files.put(directory.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    private static Element xml(String text) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))).getDocumentElement();
    }
}
