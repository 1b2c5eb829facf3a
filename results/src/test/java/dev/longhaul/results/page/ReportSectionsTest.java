package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ReportSections;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sections of report.html below its first screen. */
class ReportSectionsTest {
    private static final ReportParts PAGE = ReportParts.of(Runs.WHOLE);
    private static final String SECTIONS = "<section id=\"([^\"]*)\"";

    @Test
    void sectionsComeInOrderAndOnlyWithData() {
        assertEquals(
                List.of("charts", "distance", "failover", "downtime", "causes", "latency", "elections", "split-brain",
                        "safety", "method"),
                PAGE.found(SECTIONS));
        assertEquals(List.of("method"), ReportParts.of(Runs.ended("failed", 4, trial -> false)).found(SECTIONS));
    }

    @Test
    void sectionsOpenWithAChartAndStayShort() {
        for (String id : List.of("failover", "downtime", "latency", "split-brain")) {
            ReportParts section = PAGE.part(id).visible();
            assertEquals("div", section.found("</h2>\\s*<(\\w+)").get(0), id);
            assertTrue(section.html().indexOf("<figure") < section.html().indexOf("<p"), id);
            assertTrue(String.join(" ", section.found("<p>(.*?)</p>")).split("\\. ").length <= 3, section::text);
        }
        assertEquals("Method", PAGE.part("method").visible().text());
        String visible = new ReportParts(PAGE.html().substring(PAGE.html().indexOf("<section"))).visible().text();
        assertTrue(visible.split(" ").length < 1500, visible);
    }

    @Test
    void theDowntimeTableShowsTheKeyFigures() {
        Facts facts = new Facts(Analysis.of(Runs.WHOLE));
        CellResult widest = facts.bestTimeouts("us-eu-ap").orElseThrow();
        Sample downtime = facts.figures(widest.cell()).writeDowntime(TrialKind.KILL);

        PAGE.part("downtime").visible()
                .row("us-eu-ap, 800-1200 ms | " + Words.middle(downtime) + " n = " + downtime.n());
        assertTrue(PAGE.part("downtime").html().contains("data-figure=\"write-downtime-kill us-eu-ap 800-1200\""));
    }

    @Test
    void methodExplainsEverySymbolAndVerdict() {
        ReportParts verdicts = PAGE.part("verdicts");
        for (Status status : Status.values()) {
            assertEquals(status.text() + " | " + status.meaning(), verdicts.row(status.text()));
        }
        assertTrue(verdicts.row("us-eu-ap, 50-100 ms").matches(".* \\| ✕ Fail \\| No leader for [\\d.]+% .*"));
    }

    @Test
    void zonesAreNotCalledRegions() {
        assertFalse(PAGE.title("world-three-az").contains("3 regions"), PAGE.title("world-three-az"));
        assertTrue(PAGE.title("world-three-az").endsWith("3 nodes"));
    }

    @Tag("long")
    @Test
    void methodNamesTheBackendItsImagesAndTheProxyOverhead() {
        ReportParts page = ReportParts.of(Runs.on("containers", Map.of("engine", "Docker 20.10.24", "node_image",
                "longhaul-node sha256:12ab", "how_nodes_are_killed", "docker kill", "overhead_of_links", "0.12 ms")));
        String backend = page.part("backend").text();
        for (String fact : List.of("its own container", "Toxiproxy added", "Container engine Docker 20.10.24",
                "Node image longhaul-node sha256:12ab", "How nodes are killed docker kill")) {
            assertTrue(backend.contains(fact), backend);
        }
        assertTrue(backend.contains("Link overhead 0.12 ms"), backend);
        assertTrue(page.part("calibration").text().contains("subtracts this overhead"));
        assertFalse(PAGE.part("calibration").text().contains("overhead"));

        String own = ReportParts.of(Runs.on("containers", Map.of("links_image", "longhaul-links sha256:34cd")))
                .part("backend").text();
        assertTrue(own.contains("Longhaul’s proxy") && !own.contains("Toxiproxy"), own);
    }

    @Test
    void methodNamesTheImageOfEachProduct() {
        Run run = new Drill().trial(TrialKind.KILL).run();
        RunHeader h = run.header();
        SystemRecord store = h.systems().get(0);
        RunHeader header = new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(),
                h.backendReason(), Map.of("node_image", "unused/node:1"), h.worlds(),
                List.of(new SystemRecord(store.name(), store.title(), "7.1", "MIT", "example/store:7.1", "",
                        store.shipped(), false, FollowerTimer.RESET)),
                h.cells(), h.objectives(), h.machine(), h.versions(), h.status(), h.exitCode(), h.wall(),
                h.insideTrials(), List.of());
        String backend = ReportParts.of(run.withHeader(header)).part("backend").text();

        assertTrue(backend.contains("version 7.1, image example/store:7.1"), backend);
        assertFalse(backend.contains("unused/node:1"), backend);
    }

    @Tag("long")
    @Test
    void clockErrorsStandBesideTheTimesThatTheyAffect() {
        assertTrue(PAGE.part("backend").text().contains("one clock"));
        assertFalse(PAGE.text().contains("clock error"));

        ReportParts small = ReportParts.of(Runs.clocks(100_000));
        assertTrue(small.part("backend").text().contains("± 0.1 ms"));
        assertFalse(small.text().contains("clock error"), "0.1 ms is under 1 ms and 1% of each median");

        ReportParts large = ReportParts.of(Runs.clocks(2_300_000));
        assertTrue(large.part("verdicts").text().contains("clock error ± 2.3 ms"));
        assertFalse(large.text().contains("one clock"));
    }

    @Test
    void clientsThatWereIsolatedWithTheLeaderAreCountedApart() {
        int isolated = PAGE.part("first-writes").rows().stream()
                .filter(row -> row.startsWith("us-eu-ap, 800-1200 ms | leader partition"))
                .mapToInt(row -> Integer.parseInt(row.replaceAll(".* (\\d+) of 6$", "$1"))).sum();
        assertEquals(6, isolated);
    }

    @Test
    void aTimelineNamesTheIsolatedClientAndDoesNotBlameTheCluster() {
        ReportParts page = ReportParts.of(Runs.ended("complete", 0,
                trial -> trial.kind() == TrialKind.CUT_OFF && trial.cell().label().equals("us-eu-ap 800-1200")));
        List<String> isolated = page.part("timeline-us-eu-ap").found("<td>([a-z0-9-]+) \\(isolated\\)</td>");

        assertEquals(1, isolated.size());
        assertTrue(page.title("timeline-us-eu-ap").contains("longest gap"));
        assertFalse(page.title("timeline-us-eu-ap").contains(isolated.get(0)));
    }

    @Tag("long")
    @Test
    void aSettingAfterWhoseFailoversNoWriteSucceededFailsWithTheCounts() {
        Run real = Runs.unserved(t -> t.kind().takesTheLeader() && t.cell().label().equals("us-eu-ap 800-1200"));
        ReportParts page = ReportParts.of(real);
        assertTrue(verdict(page).matches(".*✕ Fail.* after (\\d+) of \\1 leader failures in [a-z0-9-]+"),
                verdict(page));
        assertTrue(page.part("parts-us-eu-ap").row("800-1200 ms | leader kill").contains("| none in "));

        String both = verdict(ReportParts.of(Runs.unservedTwins(real, 100, 98)));
        assertTrue(both.contains("98 of 100 simulated"), both);
        String simulated = verdict(ReportParts.of(Runs.unservedTwins(Runs.WHOLE, 1000, 990)));
        assertTrue(simulated.matches(".* 990 of 1,000 leader failures in [a-z0-9-]+ \\(simulated\\).*"), simulated);
    }

    private static String verdict(ReportParts page) {
        return page.part("verdicts").row("us-eu-ap, 800-1200 ms");
    }

    @Test
    void aColdStartThatTookNoTimeSaysWhy() {
        String start = "three-az, 50-100 ms | cold start";
        assertFalse(PAGE.part("failover-table").row(start).contains(Words.BEFORE_LAST_UP));

        Run run = Runs.lastNodeUpLate(Runs.ended("complete", 0, trial -> trial.kind() == TrialKind.COLD_START));
        String row = ReportParts.of(run).part("failover-table").row(start);
        assertTrue(row.contains("| " + Words.BEFORE_LAST_UP + " |"), row);
        assertFalse(row.contains("| 0 ms"), row);
    }

    @Test
    void onlyPartitionTrialsCountAsEvidenceAgainstSplitBrain() {
        Set<String> calm = Analysis.of(Runs.WHOLE).trials().stream()
                .filter(t -> t.trial().valid() && t.dualLeaders().isEmpty()).map(t -> t.trial().trial())
                .collect(Collectors.toSet());
        Run run = Runs.ended("complete", 0,
                t -> calm.contains(t.trial()) && t.cell().label().equals("single-zone 150-300")
                        && Set.of(TrialKind.QUIET, TrialKind.DEAF, TrialKind.KILL).contains(t.kind()));
        long partitions = run.trials().stream().filter(t -> t.kind() == TrialKind.DEAF).count();

        assertTrue(partitions > 1 && partitions < run.trials().size());
        assertTrue(ReportParts.of(run).part("split-brain").text().contains(" in " + partitions + " partition trials"));
        assertFalse(ReportParts.of(Runs.ended("complete", 0,
                t -> t.kind() == TrialKind.QUIET && t.cell().world().equals("single-zone"))).has("split-brain"));
    }

    @Test
    void anImpreciseTrialIsExcludedFromTimeToLeaderOnly() {
        FaultRecord first = Runs.WHOLE.faults().stream().filter(f -> f.kind().equals("kill")).findFirst().orElseThrow();
        FaultRecord late = new FaultRecord(first.t() - 1_000_000_000L, first.cluster(), first.trial(), first.kind(),
                first.target(), first.nodes(), first.planned(), first.inEffect(), first.healBegun(), first.healed(),
                first.proof());
        Run run = Runs.WHOLE.withFaults(Runs.WHOLE.faults().stream().map(f -> f == first ? late : f).toList());

        assertFalse(PAGE.text().contains("the fault took 1"));
        String row = ReportParts.of(run).part("invalid").row(first.trial() + " | ");
        assertTrue(row.contains("| time to leader | the fault took 1"), row);
    }

    @Test
    void tenProductsOpenOnlyTwoChartsASection() {
        Drill drill = new Drill();
        for (int i = 0; i < 10; i++) {
            drill.system("store" + i, "Store " + i).trial(TrialKind.KILL).write("eu", 1100, 1500 + i, Outcome.OK);
        }
        ReportParts page = ReportParts.of(drill.run());

        assertEquals(10, page.part("downtime").visible().rows().size());
        assertTrue(page.part("failover").visible().found("(<figure)").size() <= 2);
        List<String> ids = page.found(" id=\"([^\"]*)\"");
        assertEquals(ids.size(), Set.copyOf(ids).size());
    }

    @Test
    void aServiceHasOneFindingForAKeyAndNoWordsOfRaft() {
        Run run = new Drill().leaderless().trial(TrialKind.QUIET).write("eu", "stock", 100, 110)
                .write("eu", "stock", 200, 210).write("eu", "stock", 300, 310).found("us", "stock", 1, 900, 910).run();
        Document document = new Document("", "");
        ReportSections.addForService(document, new Facts(Analysis.of(run)));
        ReportParts page = new ReportParts(document.html());

        assertEquals(List.of("safety", "method"), page.found(SECTIONS));
        assertEquals(1, page.part("safety").found("<li>[^<]*(to key \\w*stock)").size(), page.part("safety")::text);
        String text = page.part("safety").text() + page.part("method").text();
        assertEquals(List.of(), Pattern.compile("(?i)\\b(trials?|leaders?|terms?|log|timeouts?|\\d+-\\d+ ms)\\b")
                .matcher(text).results().map(match -> match.group()).toList(), text);
    }
}
