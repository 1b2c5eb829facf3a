package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryReportTest {
    private static final String PROXY = "lower bound: TCP proxy";

    /** Adds recovery trials. Redundancy returns 500 ms after service, and a negative time is a lower bound. */
    private static Drill partitions(Drill drill, long seconds, long... served) {
        for (long time : served) {
            drill.trial(TrialKind.RECOVERY).recovered(1000 * seconds, time, time < 0 ? time : time + 500, true);
        }
        return drill;
    }

    private static Drill backingOff() {
        return partitions(partitions(new Drill().sysctls(Map.of()), 10, 3000, 4000, 5000), 30, 28_000, 29_000, 31_000);
    }

    private static Drill tuned(Drill drill) {
        return drill.system("store+tcp_retries2=5", "A store").sysctls(Map.of("tcp_retries2", "5"));
    }

    private static String advice(Drill drill) {
        KernelAdvice advice = new KernelAdvice(new Facts(Analysis.of(drill.run())));
        return Stream.concat(advice.findings().stream().map(Prose::plain),
                advice.hints().stream().map(hint -> hint.text().plain() + " " + hint.command().orElse("")))
                .collect(Collectors.joining("\n"));
    }

    private static String firstScreen(String html) {
        return new ReportParts(html.substring(html.indexOf("<header>"), html.indexOf("</header>"))).text();
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), "'" + part + "' is not in: " + text);
        }
    }

    @Test
    void theHeadlineIsTheWorstLengthAndTheSectionKeepsLengthsApart() {
        Map<String, String> files = DecisionPageTest.files(backingOff().packets());
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION)) {
            assertHas(firstScreen(files.get(page)), "store needs 29 s to serve a region again after a 30 s partition",
                    "Recovery of service", "29 s n = 3", "29.5 s n = 3", "30 s partition, worst of 2 lengths");
            assertFalse(files.get(page).contains(PROXY));
        }
        ReportParts section = new ReportParts(files.get(PageFiles.REPORT)).part("recovery");
        assertHas(section.visible().rows().toString(), "store | 10 s partition | 3 | 4 s | 5 s | 4.5 s | 5.5 s",
                "store | 30 s partition | 3 | 29 s | 31 s | 29.5 s | 31.5 s");
        assertEquals("Recovery of redundancy", section.title("recovery-redundancy-0"));
        assertHas(files.get("report.md"), "29 s (n = 3; 30 s partition, worst of 2 lengths)");
        assertHas(new ReportParts(files.get(PageFiles.REPORT)).part("kernel").rows().toString(),
                "store | kernel version | 6.1.0", "store | tcp_retries2 | 15");
    }

    @Test
    void aFigureFromAProxyIsMarkedInEveryFile() throws IOException {
        Map<String, String> files = DecisionPageTest.files(backingOff());
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION)) {
            assertHas(firstScreen(files.get(page)), "partition (" + PROXY + ")", "Recovery of service " + PROXY,
                    "Recovery of redundancy " + PROXY, "The TCP proxy omits retransmission delays");
        }
        assertHas(files.get(PageFiles.REPORT), "data-column=\"Recovery of service (" + PROXY + ")\"");
        assertHas(files.get("report.md"), PROXY);
        assertHas(files.get("pictures/recovery-service-0.svg"), "Time after the heal, s (" + PROXY + ")");
        assertHas(files.get("summary.csv"), ",recovery,true,true,30000,3,0,,29000,30000,3,0,,29500,");
        JsonNode entry = new ObjectMapper().readTree(files.get("metrics.json")).at("/cells/0/recoveryAfterHeal/1");
        assertTrue(entry.get("optimistic").asBoolean());
        assertEquals(30_000 * MS, entry.at("/length/max").asLong());
        assertEquals(29_500 * MS, entry.at("/redundancy/median/value").asLong());
        assertFalse(ReportParts.of(backingOff().installation().run()).html().contains(PROXY));
    }

    @Test
    void anUnfinishedRecoveryIsALowerBound() {
        Map<String, String> files = DecisionPageTest.files(partitions(new Drill(), 60, 2000, -90_000, -90_000));
        assertHas(firstScreen(files.get(PageFiles.REPORT)), "over 90 s n = 3, 2 timed out");
        assertHas(firstScreen(files.get(PageFiles.DECISION)), "over 90 s n = 3, 2 timed out");
        assertHas(files.get("pictures/recovery-service-0.svg"), "a lower bound");
        assertHas(files.get("summary.csv"), ",60000,3,2,,90000,");
    }

    @Test
    void withoutRecoveryTrialsTheHeadlineNamesTheLengthsOfTheLeaderPartitions() {
        Drill drill = new Drill().trial(TrialKind.KILL).recovered(1000, 9000, 9000, true)
                .trial(TrialKind.CUT_OFF).recovered(2000, 100, 200, true).trial(TrialKind.CUT_OFF)
                .recovered(3000, 300, 400, false);
        assertFalse(firstScreen(ReportParts.of(drill.run()).html()).contains("Recovery of"), "these are optimistic");
        ReportParts report = ReportParts.of(drill.packets().run());
        assertHas(firstScreen(report.html()), "200 ms n = 2 leader partition of 2 s to 3 s",
                "300 ms n = 2 catch-up not checked");
        assertFalse(report.has("healing-table"));
    }

    @Test
    void aFaultThatAllRowsShareIsNamedInTheHeading() {
        Drill failovers = new Drill().packets().trial(TrialKind.CUT_OFF).recovered(2000, 100, 200, true)
                .system("other", "Other").trial(TrialKind.CUT_OFF).recovered(3000, 300, 400, true);
        assertHas(firstScreen(ReportParts.of(failovers.run()).html()), "Recovery of service leader partition ≤ 3 s",
                "100 ms n = 1 200 ms n = 1");

        Drill unequal = partitions(partitions(new Drill().packets(), 10, 1000).system("other", "Other"), 30, 2000);
        assertHas(firstScreen(ReportParts.of(unequal.run()).html()), "1 s n = 1 10 s partition",
                "2 s n = 1 30 s partition");
    }

    @Test
    void aGoodVerdictNamesASlowRecovery() {
        Map<String, String> files = DecisionPageTest.files(partitions(passing(), 30, 1000, 2000, 31_000).verified());
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION)) {
            assertHas(firstScreen(files.get(page)), "provisionally met",
                    ". Slow recovery: store needed up to 31.5 s after a 30 s partition was healed");
        }
        assertHas(new ReportParts(files.get(PageFiles.REPORT)).part("candidates").text(),
                "No trial missed an objective. Recovery took up to 31.5 s");
        assertHas(Report.headline(Analysis.of(partitions(passing(), 30, 1000, 1000, -90_000).verified().run())),
                "needed over 90 s");
        assertFalse(Report.headline(Analysis.of(partitions(passing(), 30, 9000).verified().run())).contains("Slow"));
    }

    private static Drill passing() {
        return new Drill().packets().trial(TrialKind.KILL).write("eu", 1100, 2000, Outcome.OK);
    }

    @Test
    void aLowerBoundInTheEvidenceStaysALowerBound() {
        Drill stuck = partitions(new Drill().packets().sysctls(Map.of()), 30, -80_000, -90_000, -90_000);
        assertHas(advice(partitions(tuned(stuck), 30, 500, 600, 700)),
                "against over 90 s (n = 3, 3 timed out; range over 80 s to over 90 s)");
    }

    @Test
    void aSettingThatCuresASlowRecoveryIsNamedOnBothPages() {
        Drill drill = partitions(partitions(tuned(backingOff().packets()), 10, 500, 600), 30, 500, 700);
        String finding = "tcp_retries2=5 shortens the recovery of service. After a 30 s partition, the median is 600 ms"
                + " (n = 2; range 500 ms to 700 ms), against 29 s (n = 3; range 28 s to 31 s) for store with"
                + " tcp_retries2=15.";
        assertEquals(finding, advice(drill));
        Map<String, String> files = DecisionPageTest.files(drill);
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION)) {
            assertHas(firstScreen(files.get(page)), finding, "from 29 s to 600 ms after a 30 s partition");
        }
    }

    @Test
    void aFindingNeedsEnoughTrialsALargeEffectAndNoOtherDifference() {
        assertHas(advice(partitions(tuned(backingOff().packets()), 30, 500, 700)),
                "Not enough trials to tell whether tcp_retries2=5 shortens", "-Dpartitions=30s -Dtrials=4");
        assertEquals("", advice(partitions(tuned(backingOff().packets()), 30, 20_000, 20_000, 20_000)));
        assertEquals("", advice(partitions(tuned(backingOff().packets()), 30, -500, -500, -500)));
        assertEquals("", advice(partitions(tuned(backingOff().packets()), 20, 500, 500, 500)));
        assertEquals("", advice(partitions(backingOff().system("other", "Another"), 30, 500, 500, 500)));
    }

    @Test
    void aFasterFailoverIsAFindingEvenIfTheDefaultIsTheFasterSetting() {
        Drill drill = new Drill().sysctls(Map.of());
        for (int trial = 0; trial < 6; trial++) {
            (trial == 3 ? tuned(drill) : drill).trial(TrialKind.REGION_LOSS).write("eu", 1100, trial < 3 ? 2000 : 9000,
                    Outcome.OK);
        }
        assertEquals("tcp_retries2=15 shortens the write downtime. After a region loss, the median is 1 s (n = 3;"
                + " range 1 s to 1 s), against 8 s (n = 3; range 8 s to 8 s) for store with tcp_retries2=5.",
                advice(drill));
    }

    @Test
    void aComparisonIsSuggestedOnlyWhereBackOffCouldExplainTheRecovery() {
        assertHas(ReportParts.of(backingOff().packets().run()).part("recovery").text(), "Suggestion, not tested:",
                "longhaul run -Dsuites=Recovery -Dpartitions=30s -Dtrials=4 -Dsysctls=default,tcp_retries2=5");
        assertEquals("", advice(backingOff()));
        assertEquals("", advice(partitions(new Drill().packets(), 30, 2000)));
        assertEquals("", advice(partitions(new Drill().packets(), 10, 40_000)));
        assertEquals("", advice(partitions(partitions(new Drill().packets(), 10, 9000), 60, 9500)));
    }

    @Test
    void twoRunsAreComparedAtEqualLengthsOnly() {
        Drill proxy = partitions(partitions(new Drill(), 30, 40, 41, 42, 43, 44, 45), 60, -9000);
        Drill packets = partitions(partitions(backingOff().packets(), 30, 29_000, 29_000, 29_000), 60, 50_000);
        ComparisonPage page = new ComparisonPage(Comparison.of(Analysis.of(proxy.run()), Analysis.of(packets.run())));
        assertEquals("2 of 4 figures differ between the two runs", page.title());
        assertHas(firstScreen(page.document().html()), "Median recovery of service, 30 s partition",
                "over 42.5 ms n = 6 29 s n = 6", "over 9 s n = 1");
        assertHas(new ReportParts(page.document().html()).part("recovery").text(), "First run " + PROXY,
                "50 s n = 1 60 s partition, worst of 3 lengths");
    }
}
