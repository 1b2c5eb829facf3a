package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first screen of {@code report.html} for each kind of run. */
class FirstScreenTest {
    private static final int WORD_LIMIT = 200;

    private static String screen(Run run) {
        return screen(run, Optional.empty());
    }

    /** Returns the text up to the end of the navigation bar, without collapsed parts. */
    private static String screen(Run run, Optional<FailedTest> test) {
        String page = new RunReport(new Facts(Analysis.of(run)), test, List.of()).page().html();
        return page.substring(page.indexOf("<main>"), Math.max(page.indexOf("</nav>"), page.indexOf("</header>")))
                .replaceAll("(?s)<details.*?</details>", "").replaceAll("<[^>]*>", " ")
                .replaceAll("[\\s\u00a0]+", " ").strip();
    }

    /** The table has a row for each configuration, so its words do not count. */
    private static void assertShort(String screen) {
        long words = Stream.of(screen.replaceFirst("Verdict .* (Recommended|pass) ", "").split(" "))
                .filter(word -> word.chars().anyMatch(Character::isLetterOrDigit))
                .count();
        assertTrue(words <= WORD_LIMIT, words + " words: " + screen);
    }

    @Test
    void theDefaultRunGivesItsRecommendationAndAVerdictForEachSetting() {
        String screen = screen(Runs.TWINS);
        assertShort(screen);
        assertTrue(screen.contains("Use 800-1200 ms election timeouts"), screen);
        assertEquals(3, screen.split("Recommended", -1).length - 1, screen);
        assertTrue(screen.contains("△ Fragile A 75 ms pause"), screen);
        assertTrue(screen.contains("simulated p99"), screen);
        assertTrue(screen.contains("○ Time to first write ≤ 10 s met"), screen);
        assertTrue(screen.contains("○ Spurious elections ≤ 1 per day met if the leader has at most one silence of "
                + "over 0.4 s a day (computed)"), screen);
    }

    @Test
    void aWriteLatencyStandsOnlyInTheRowThatMeasuredIt() {
        ReportParts page = ReportParts.of(Runs.ended("complete", 0,
                trial -> trial.kind() != TrialKind.WRITES || !trial.cell().timeouts().label().equals("800-1200")));
        assertEquals("", page.row("800-1200 ms |").split("\\|")[3].strip());
        assertTrue(page.row("150-300 ms |").split("\\|")[3].contains(" ms n = "));
    }

    @Test
    void oneTopologyIsNamedInTheTitleAndAMissedObjectiveIsNoRecommendation() {
        String screen = screen(Runs.oneWorld("One zone", Map.of("timeToLeader", 1_000_000L)));
        assertTrue(screen.contains("800-1200 ms election timeouts are best but miss an objective in single-zone"),
                screen);
        assertTrue(screen.contains("(limit 1 ms)"), screen);
        assertTrue(screen.contains("! Median time to leader ≤ 1 ms missed"), screen);
        assertFalse(screen.contains("Recommended") || screen.contains("simulated"), screen);
    }

    @Test
    void tenProductsFit() {
        Drill drill = new Drill();
        for (int product = 0; product < 10; product++) {
            drill.system("store" + product, "Store" + product).trial(TrialKind.KILL).leads(1)
                    .write("eu", 1100, 2000 + 100 * product, Operation.Outcome.OK).readBack("eu", 3000, 3010);
        }
        String screen = screen(drill.run());
        assertShort(screen);
        for (int product = 0; product < 10; product++) {
            assertTrue(screen.contains("Store" + product), screen);
        }
    }

    @Test
    void aLeaderlessSystemHasNoColumnsAboutLeaders() {
        String screen = screen(new Drill().system("store", "Store").leaderless().trial(TrialKind.KILL)
                .write("eu", 1100, 1500, Operation.Outcome.OK).run());
        assertTrue(screen.contains("node kill, n = 1"), screen);
        assertFalse(screen.contains("Time to leader") || screen.contains("Split-brain"), screen);
    }

    @Test
    void aRunWithoutTrialsShowsItsFailureAndNoFigures() {
        String screen = screen(Runs.ended("failed", 4, trial -> false));
        assertTrue(screen.contains("The run recorded no trials") && screen.contains("The run failed"), screen);
        assertFalse(screen.contains("Write latency n") || screen.contains("Recommended"), screen);
    }

    @Test
    void aScenarioOpensWithTheDowntimeOfEachClientRegion() {
        Drill drill = new Drill().trial(TrialKind.SCHEDULE);
        for (int due = 1000; due < 9000; due += 500) {
            drill.write("eu", due, due + 20, Operation.Outcome.OK).write("us", due, due + 30,
                    due >= 2000 && due < 8000 ? Operation.Outcome.REFUSED : Operation.Outcome.OK);
        }
        String screen = screen(drill.run());
        assertTrue(screen.contains("Longest write downtime 6.03 s, in us"), screen);
        assertTrue(screen.contains("eu 20 ms Not measured 20 ms n = 16 0 of 16 0 of 0 "
                + "us 6.03 s Not measured 30 ms n = 4 12 of 16"), screen);
        assertFalse(screen.contains("recommend"), screen);
    }

    @Test
    void theReportOfAFailedTestGivesNoVerdictOfItsOwn() {
        Facts facts = new Facts(Analysis.of(new Drill().trial(TrialKind.SCHEDULE)
                .write("eu", 1100, 1200, Operation.Outcome.OK).readBack("eu", 1300, 1310).run()));
        assertTrue(new RunReport(facts, Optional.empty(), List.of()).page().html().contains("Provisional pass"));
        assertFalse(new RunReport(facts, Optional.of(new FailedTest("A.b", "AssertionError")), List.of()).page().html()
                .contains("Provisional pass"));
    }

    @Test
    void aFailedTestOpensWithTheLostWritesAtTheTimeOfTheReadThatExposedThem() {
        Drill drill = new Drill().system("store", "Store").leaderless().trial(TrialKind.KILL);
        for (int write = 0; write < 26; write++) {
            drill.write("eu", "stock", 100 + 20 * write, 110 + 20 * write);
        }
        Run run = drill.found("eu", "stock", 1, 11_600, 11_610).run();

        String screen = screen(run, Optional.of(new FailedTest("StockTest.keepsWrites", "AssertionError")));

        String finding = "25 acknowledged writes to key t1stock (“v1” to “v25”) were lost: a read from eu";
        assertTrue(screen.contains("Acknowledged writes lost in StockTest.keepsWrites ‼ " + finding + " at 31.600 s"),
                screen);
        String events = screen.substring(screen.indexOf("What happened"));
        assertEquals(1, events.split("were lost", -1).length - 1, events);
        assertTrue(events.indexOf("Kill: node 0") < events.indexOf(finding), events);
        assertFalse(screen.contains("trial") || screen.contains("timeouts"), screen);
    }
}
