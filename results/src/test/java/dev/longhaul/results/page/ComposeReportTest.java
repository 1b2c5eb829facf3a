package dev.longhaul.results.page;

import static dev.longhaul.results.record.TrialKind.CUT_OFF;
import static dev.longhaul.results.record.TrialKind.KILL;
import static dev.longhaul.results.record.TrialKind.REGION_LOSS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.testdata.ComposeRun;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComposeReportTest {
    private static final Run FRAGILE = new ComposeRun().stops(KILL, "lb").stops(REGION_LOSS, "us")
            .outage(CUT_OFF, "db1", 3000, 9000).leads("db1", -1500, 8500).leads("db2", 8000, 11_000)
            .outage(TrialKind.WRITES, "", 0, 0).run();
    private static final Map<String, String> FILES = Report.files(Analysis.of(FRAGILE));

    private static ReportParts firstScreen(String html) {
        return new ReportParts(html.substring(html.indexOf("<header>"), html.indexOf("</nav>")));
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.replace('\u00a0', ' ').contains(part), "no '" + part + "' in " + text);
        }
    }

    @Test
    void theFirstScreenNamesEverySinglePointOfFailureAndTheWorstCase() {
        ReportParts screen = firstScreen(FILES.get("report.html"));
        assertHas(screen.text(), "Single points of failure: lb and us (because of lb). Worst case: no writes for over "
                + "15 s after the kill of lb", "✕ Fail.", "after up to 15 s", "Lost writes: 0 of",
                "Split-brain: not tested");
        assertEquals("lb | ✕ over 15 s reads over 15 s | untested | over 100 ms", screen.row("lb"));
        assertEquals("db1 | untested | 6.1 s reads 6.02 s, leader | over 100 ms", screen.row("db1"));
        assertEquals("eu region | untested | see db2 | –", screen.row("eu region"));
        assertEquals("ap | 100 ms n = 10 | 20 ms n = 10", screen.row("ap |"));
        assertTrue(screen.text().split(" ").length <= 400, screen.text());
        assertHas(FILES.get("report.md"), "| db3 | untested | untested |");
    }

    @Test
    void noPageCallsTheProjectLeaderlessOrShowsItsEstimateAsATimeout() {
        FILES.keySet().stream().filter(name -> name.endsWith(".html")).forEach(name -> {
            String text = new ReportParts(FILES.get(name).replaceAll("(?s)<style.*?</style>", "")).text();
            for (String wrong : List.of("eaderless", "without a leader", "has no leader", "5000-5000", "node 0",
                    "node kill", "leader kill", "survive another failure", "leader per term")) {
                assertFalse(text.contains(wrong), name + " says '" + wrong + "'");
            }
        });
    }

    @Test
    void aRunWithUntestedTargetsDoesNotPass() {
        assertHas(firstScreen(ReportParts.of(new ComposeRun().outage(KILL, "db1", 0, 2000).run()).html()).text(),
                "No single point of failure found, but 11 of 12 faults are untested. Worst case: writes waited 2.1 s",
                "Not enough data");
        assertHas(firstScreen(ReportParts.of(new ComposeRun().everyTarget().run()).html()).text(),
                "No single point of failure found. Worst", "Provisional pass");
    }

    @Test
    void theTitleNamesARecoveryThatWasNotSeen() {
        Run run = new ComposeRun().outage(KILL, "db1", 0, 0).run();
        Run stuck = run.withTrials(
                List.of(run.trials().get(0).withRecovery(new RecoveryRecord(1, 0, 0, 0, 9000 * ComposeRun.MS, false))));
        assertHas(Report.headline(Analysis.of(stuck)), "No recovery within 9 s of healing the kill of db1");
    }

    @Test
    void theTitleSaysWhenOnlySomeClientsLostWrites() {
        assertHas(Report.headline(Analysis.of(new ComposeRun().stops(KILL, "db2", "eu").run())),
                "no writes from eu for over 15 s after the kill of db2");
    }

    @Test
    void aBannerCountsTheTrialsThatOtherProgramsStarved() {
        Run run = new ComposeRun().stops(KILL, "lb").run();
        TrialRecord t = run.trials().get(0);
        Run starved = run.withTrials(List.of(new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(),
                t.kind(), t.suites(), 1, t.cap(), t.phases(), t.outcome(), false, TrialRecord.STARVED + "9 s", -1,
                List.of(), List.of(), List.of())));
        assertHas(firstScreen(ReportParts.of(starved).html()).text(), "Longhaul discarded 1 trial",
                "No valid trial measured a fault");
    }

    @Test
    void localReadsLeaveLostWritesUnchecked() {
        Map<String, String> files = Report.files(Analysis.of(
                new ComposeRun().localReads().outage(KILL, "db1", 0, 0).readsFirstValue(6500).run()));
        assertHas(files.get("report.md"), "Lost writes: not checked, because reads are local",
                "Stale reads: 1 of 43 local reads");
        assertHas(new ReportParts(files.get("decision.html")).text(), "Not checked reads are local");
    }

    @Test
    void metricsListEachTarget() throws IOException {
        JsonNode project = new ObjectMapper().readTree(FILES.get("metrics.json")).at("/cells/0/compose");
        assertEquals("[\"lb\"]", project.at("/singlePoints/1/causes").toString());
        JsonNode lb = project.at("/targets/1");
        assertEquals("[\"CUT_OFF\"]", lb.get("untested").toString());
        assertEquals("{\"value\":15000000000,\"beyond\":true}", lb.at("/faults/0/writeDowntime").toString());
    }

    @Test
    void aProjectStandsBesideOtherProducts() {
        Run other = new Drill("wide", 100).trial(KILL).leads(0).write("eu", 1000, 3000, Operation.Outcome.OK).run();
        RunHeader h = Drill.join(other, FRAGILE).header();
        Map<String, String> files = Report.files(Analysis.of(Drill.join(other, FRAGILE).withHeader(new RunHeader(
                h.format(), h.id(), h.startedAt(), h.command(), 1, h.backend(), "", Map.of(), h.worlds(),
                List.of(h.systems().get(0), FRAGILE.header().systems().get(0)), h.cells(), Map.of(), Map.of(), Map.of(),
                "complete", 0, 1, 1))));
        ReportParts decision = firstScreen(files.get("decision.html"));
        assertHas(decision.text(), "shop has a single point of failure", "Single points of failure: lb and us");
        assertHas(decision.row("shop"), "✕ over 15 s lb down");
        ReportParts report = new ReportParts(files.get("report.html"));
        assertHas(firstScreen(report.html()).text(), "shop: Single points of failure: lb and us");
        assertHas(report.part("faults").row("lb"), "✕ over 15 s");
        assertFalse((report.text() + decision.text()).contains("eaderless"));
    }
}
