package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.page.study.ComparisonPage;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TransferRecord.Keys;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Ranking;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DataSizeReportTest {
    private static final Keys INTACT = new Keys(1000, 1000, 1000, 0, 0, true);
    private static final Keys UNCHECKED = new Keys(1000, 0, 0, 0, 0, true);
    private static final Keys DAMAGED = new Keys(1000, 1000, 997, 2, 1, true);

    private static Drill store() {
        return new Drill().filled("store", "1MB", 1000, Map.of());
    }

    private static Drill sized(Drill drill, String system, int megabytes, long downtime, long catchUp) {
        return drill.filled(system, megabytes + "MB", 1000L * megabytes, Map.of()).trial(TrialKind.KILL)
                .write("eu", 1100, 1000 + downtime, Outcome.OK).trial(TrialKind.CATCH_UP)
                .moved(catchUp, catchUp < 0 ? UNCHECKED : INTACT);
    }

    private static Drill twoSystems() {
        Drill drill = sized(sized(new Drill(), "store", 1, 1000, 500), "store", 100, 4000, 9000);
        return sized(sized(drill, "other", 1, 3000, 700), "other", 100, 8000, 12_000);
    }

    private static Map<String, String> files(Drill drill) {
        return Report.files(Analysis.of(drill.run()));
    }

    private static String firstScreen(String html) {
        return new ReportParts(html.substring(html.indexOf("<header>"), html.indexOf("</header>"))).text();
    }

    private static TransferTimes figures(Drill drill) {
        Run run = drill.run();
        return TransferTimes.of(run, run.trials().get(0).cell()).get(0);
    }

    private static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), "'" + part + "' is not in: " + text);
        }
    }

    @Test
    void clientsAreMeasuredDuringTheOperationAndJustBeforeIt() {
        Drill drill = store().trial(TrialKind.CATCH_UP).write("eu", 100, 1000, Outcome.OK)
                .write("eu", 2000, 2050, Outcome.OK).write("eu", 3900, 3950, Outcome.OK)
                .write("eu", 4000, 4300, Outcome.OK).write("us", 4000, 4010, Outcome.OK)
                .write("eu", 5000, 5100, Outcome.REFUSED).write("eu", 6000, 6500, Outcome.UNKNOWN)
                .write("eu", 7500, 7600, Outcome.OK).write("eu", 8000, 11_900, Outcome.OK).moved(3000, INTACT);
        TransferTimes figures = figures(drill);
        assertEquals(3000 * MS, figures.times().longest());
        assertEquals(80 * MS, figures.leastTime().orElseThrow());
        assertEquals(2600 * MS, figures.during().downtime().longest(), "from 5000 until the next success");
        assertEquals(0, figures.during().downtime().censoredCount());
        assertHas(ReportParts.of(drill.run()).part("data-size").text(), "80 ms 100 Mbit/s",
                "300 ms before: 50 ms", "50% before: 0% n = 4", "1,000 of 1,000", "snapshot-count=100");
    }

    @Test
    void aPauseBetweenTwoWritesIsNoDowntime() {
        TransferTimes figures = figures(
                store().trial(TrialKind.REPLACE).write("eu", 5500, 5600, Outcome.OK).moved(3000, INTACT));
        assertEquals(100 * MS, figures.during().downtime().longest());
    }

    @Test
    void aRestoreHasNoLeastTimeAndItsDowntimeEndsWithTheFirstWrite() {
        TransferTimes figures = figures(store().trial(TrialKind.RESTORE).write("eu", 600, 640, Outcome.OK)
                .write("eu", 4100, 4101, Outcome.REFUSED).write("eu", 9200, 9300, Outcome.OK).moved(5000, INTACT));
        assertTrue(figures.leastTime().isEmpty());
        assertEquals(5300 * MS, figures.during().downtime().max().orElseThrow());
        assertEquals(40 * MS, figures.before().latency().longest(), "clients paused for the backup");
    }

    @Test
    void lostKeysMakeTheProductUnsafeOnBothFirstScreens() {
        Drill drill = store().trial(TrialKind.RESTORE).moved(3000, DAMAGED);
        Analysis analysis = Analysis.of(drill.run());
        assertEquals(1, analysis.exitCode());
        assertEquals(Status.UNSAFE, Tuning.of(analysis.cells().get(0)).status());
        assertEquals(Status.UNSAFE,
                analysis.evaluation().rankings().get(0).products().get(0).status());
        Map<String, String> files = files(drill);
        assertHas(firstScreen(files.get(PageFiles.REPORT)), "Unsafe (store (fill 1MB)): stored data lost",
                "2 missing and 1 with a wrong value");
        assertHas(firstScreen(files.get(PageFiles.DECISION)), "3 of 1,000 keys were missing or wrong after a restore");
        assertFalse(files.get(PageFiles.DECISION).contains("consistency violation."));
    }

    @Test
    void discardedTrialsAndUnansweredKeysCountAgainstNobody() {
        Drill drill = store().trial(TrialKind.REPLACE).moved(3000, DAMAGED).invalid(TrialRecord.STARVED + "2 s")
                .trial(TrialKind.REPLACE).moved(-9000, UNCHECKED).invalid(TrialRecord.STARVED + "2 s")
                .trial(TrialKind.REPLACE).moved(2000, new Keys(5000, 1000, 990, 0, 0, false));
        assertEquals(List.of(), Analysis.of(drill.run()).safety().violations());
        assertEquals(1, figures(drill).times().n());
        String page = files(drill).get(PageFiles.REPORT);
        assertFalse(firstScreen(page).contains("did not finish"));
        assertHas(new ReportParts(page).part("data-size").text(), "990 of 1,000", "10 unanswered", "a sample of 5,000",
                "read through the leader", "was discarded in trial t1: the host was busy");
    }

    @Test
    void anOperationThatNeverFinishedIsOnBothFirstScreensEvenIfTheMedianHidesIt() {
        Map<String, String> files = files(sized(new Drill(), "store", 1, 1000, 500).trial(TrialKind.CATCH_UP)
                .moved(600, INTACT).trial(TrialKind.CATCH_UP).moved(-7000, UNCHECKED));
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION)) {
            assertHas(firstScreen(files.get(page)),
                    "Catch-up of store (fill 1MB) did not finish within 7 s (1 of 3 trials). See Data size");
        }
    }

    @Test
    void fillsAreNotRivals() {
        Analysis analysis = Analysis.of(twoSystems().verified().run());
        Ranking ranking = analysis.evaluation().rankings().get(0);
        assertEquals(List.of("store+fill=1MB", "other+fill=1MB", "store+fill=100MB", "other+fill=100MB"),
                systems(ranking.products()));
        assertTrue(systems(analysis.evaluation().contests().stream()
                .flatMap(contest -> contest.best().stream()).toList())
                .containsAll(List.of("store+fill=1MB", "store+fill=100MB")));
        assertEquals("With a fill of 100MB, catch-up takes 12 s for other and 9 s for store",
                Report.headline(analysis));
    }

    private static List<String> systems(List<Assessment> products) {
        return products.stream().map(one -> one.cell().system()).toList();
    }

    @Test
    void theBuiltInNodeIsNamedWithItsFillAndNoFillIsRecommended() {
        Map<String, String> files = files(sized(sized(new Drill(), "longhaul", 1, 1000, 500), "longhaul", 9, 900, 800));
        String screen = firstScreen(files.get(PageFiles.REPORT));
        assertHas(screen, "Built-in Raft node (fill 1MB)", "Built-in Raft node (fill 9MB)");
        assertFalse(screen.contains("Recommended") || screen.contains("decision page"), screen);
        assertFalse(files.get("metrics.json").contains("\"recommended\" : true"));
    }

    @Test
    void oneChartHasALineForEachSystemAndMarksLowerBounds() {
        Map<String, String> files = files(sized(twoSystems(), "store", 1000, 5000, -300_000));
        String svg = files.get("pictures/data-size-chart.svg");
        assertHas(svg, ">store<", ">other<", "Data size (log scale)", ">1 GB<", "a lower bound", "at 100 Mbit/s",
                "stroke-dasharray");
        assertHas(new ReportParts(files.get(PageFiles.REPORT)).part("data-size").text(),
                "store (fill 1000MB) 1 GB 5 s 1 over 300 s");
    }

    @Test
    void fillsThatDifferOnlyInMountsArePlottedByTheirNumber() {
        Drill drill = new Drill();
        for (long mounts : List.of(10L, 100L, 1000L)) {
            drill.filled("store", "mounts=" + mounts, 0, Map.of("mounts", mounts)).trial(TrialKind.KILL)
                    .write("eu", 1100, 2000 + mounts, Outcome.OK);
        }
        assertHas(files(drill).get("pictures/data-size-chart.svg"), "other objects (log scale)", "Not measured");
    }

    @Test
    void exportsCarryTheFiguresAndComparisonsNameTheFill() throws IOException {
        Drill drill = sized(twoSystems(), "store", 1000, 5000, -300_000);
        Map<String, String> files = files(drill);
        JsonNode cell = new ObjectMapper().readTree(files.get("metrics.json")).path("cells").get(1);
        assertEquals(100_000_000, cell.at("/fill/bytes").asLong());
        assertEquals(8000 * MS, cell.at("/transfers/0/leastTime").asLong());
        assertEquals(1000, cell.at("/transfers/0/keys/found").asLong());
        assertHas(files.get("summary.csv"), ",100MB,100000,100000000,1,0,9000,,100000000,,1000,1000,0,",
                ",1000MB,1000000,1000000000,1,1,,300000,");
        Analysis analysis = Analysis.of(drill.run());
        assertHas(new ComparisonPage(Comparison.of(analysis, analysis)).document().html(), "100MB");
    }

    @Test
    void aRunWithoutAFillHasNoSection() {
        assertFalse(ReportParts.of(new Drill().trial(TrialKind.KILL).write("eu", 1100, 2000, Outcome.OK).run())
                .has("data-size"));
    }

    @Test
    void onlyARestoreLetsAClusterUseATermAgain() {
        assertEquals(List.of(), secondLeaderOfTermOne(TrialKind.RESTORE));
        assertEquals(List.of(Violation.Kind.SAME_TERM_LEADERS), secondLeaderOfTermOne(TrialKind.REPLACE));
    }

    private static List<Violation.Kind> secondLeaderOfTermOne(TrialKind kind) {
        Run run = store().trial(kind).leads(0).moved(3000, INTACT).run();
        TrialRecord trial = run.trials().get(0);
        Stream<RunEvent> later = Stream.of(new RunEvent.Down(trial.t() + 3000 * MS, trial.cluster(), trial.trial(), 0),
                new RunEvent.RoleChanged(trial.t() + 5000 * MS, trial.cluster(), trial.trial(), 1, Role.Leader, 1));
        return Analysis.of(run.withEvents(Stream.concat(run.events().stream(), later).toList())).safety().violations()
                .stream().map(Violation::kind).toList();
    }

    @Test
    void aTrialThatMovesDataFeedsNoOtherFigure() {
        Run run = store().trial(TrialKind.CATCH_UP).leads(0).write("eu", 1100, 3000, Outcome.OK).moved(3000, INTACT)
                .run();
        TrialRecord trial = run.trials().get(0);
        long kill = trial.phases().from();
        CellResult result = Analysis.of(run.withFaults(List.of(new FaultRecord(kill, trial.cluster(), trial.trial(),
                "kill", "follower", List.of(1), kill, kill, trial.phases().to(), trial.phases().healed(), "")))).cells()
                .get(0);
        assertEquals(0, result.quiet().nanos());
        assertEquals(List.of(), result.recoveries());
        assertEquals(List.of(), result.availability());
        assertEquals(List.of(), result.writes());
    }
}
