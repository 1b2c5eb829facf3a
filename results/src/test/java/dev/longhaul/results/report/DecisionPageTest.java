package dev.longhaul.results.report;

import static dev.longhaul.results.decision.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Question;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.decision.DecisionWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DecisionPageTest {
    static Map<String, String> files(Drill drill) {
        return Report.files(Analysis.of(drill.run()));
    }

    /** What a reader sees: without markup, spaces as one. */
    static String text(Drill drill) {
        return files(drill).get("decision.html").replaceAll("(?s)<style>.*?</style>|<script>.*?</script>", "")
                .replaceAll("<[^>]+>", " ").replace('\u00a0', ' ').replaceAll("\\s+", " ");
    }

    private static Drill quick() {
        return new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).read("eu", 1100, 2500, Outcome.OK)
                .trial(TrialKind.CUT_OFF).write("eu", 1100, 4000, Outcome.OK);
    }

    @Test
    void aRunOfAProductHasThePageAndOneOfLonghaulsNodeAloneDoesNot() {
        assertTrue(files(quick()).containsKey("decision.html"));
        assertFalse(Report.files(Analysis.of(Runs.WHOLE)).containsKey("decision.html"));
    }

    @Test
    void itSaysWhatToTakeHowLongNobodyIsServedAndWhatWasInForce() {
        String text = text(quick());
        assertTrue(text.contains("In wide: store keeps your limits"), text);
        assertTrue(
                text.contains("○ no writes for 2 s no reads for 1.5 s one trial up to 95% may still miss your limit"),
                text);
        assertTrue(text.contains("Nobody has to act when its active node dies: writes are back after about 2 s."),
                text);
        assertTrue(text.contains("no node was ever seen to lead"), text);
        assertTrue(text.contains("store A store ○ no writes"), text);
        assertTrue(text.contains(
                "store version 1.2, licence MIT, image store:1.2, shipped with timeouts of 1000-2000 ms"), text);
        assertTrue(text.contains("Not looked at Price, support, certifications, the loss of a machine’s power"), text);
        assertTrue(files(quick()).get("decision.html").contains("Three &lt;regions&gt;"));
    }

    /** How soon a product answers with what may be old is no merit beside one whose reads are linearizable. */
    @Test
    void readsOfANodesOwnStateAreToldAsThat() {
        String own = text(new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).readLocally("eu", 1100,
                1500).trial(TrialKind.WRITES).write("eu", 1100, 1200, Outcome.OK).readBack("eu", 1210, 1220)
                .readLocally("eu",
                        1300, 1400));
        assertTrue(own.contains("no reads for 500 ms; one may return an old value"), own);
        assertFalse(text(quick()).contains("one may return an old value"));
    }

    /** Protections that can be switched, and twins, are Longhaul's own node's alone. */
    @Test
    void nothingIsSaidOfAProductThatOnlyLonghaulsNodeHas() {
        String report = files(quick()).get("report.md");
        assertTrue(report.contains("- No two nodes were leader at once in **1 trial**"), report);
        assertTrue(report.contains("- Products have no simulated twin."), report);
        assertFalse(report.contains("protections"), report);
    }

    /** As where the lost region had the only database half of the time: nobody ever waited for the mean of the two. */
    @Test
    void trialsOfTwoKindsHaveNoMedian() {
        Sample both = Sample.of(LongStream.of(12_000 * MS), LongStream.of(150_000 * MS));
        assertEquals(List.of("12 s to over 150 s", "in 2 trials, longest over 150 s"),
                List.of(DecisionWords.typical(both), DecisionWords.seen(both)));
        Sample alike = Sample.of(LongStream.of(12_000 * MS, 14_000 * MS));
        assertEquals(List.of("13 s", "median of 2, longest 14 s"),
                List.of(DecisionWords.typical(alike), DecisionWords.seen(alike)));
    }

    /** Its nodes are elsewhere, and it is compared with the others all the same. */
    @Test
    void anOptionThatPlacesItsNodesStandsInTheTableOfItsWorld() {
        String text = text(new Drill("wide/replica").trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK)
                .read("eu", 1100, 2500, Outcome.OK));

        assertTrue(text.contains("In wide: store keeps your limits"), text);
        assertTrue(text.contains("no writes for 2 s"), text);
    }

    @Test
    void whatMissesALimitIsMarkedAndTheSentenceNamesIt() {
        String text = text(quick().objective(Goals.RTO, 1000 * MS));
        assertTrue(text.contains("In wide: nothing that was tried keeps all your limits"), text);
        assertTrue(text.contains("✕ no writes for 2 s"), text);
        assertTrue(
                text.contains("Clients of one region waited 2 s after the active node died; your limit is 1 s."),
                text);
    }

    @Test
    void aTokenThatACutOffRegionGoesOnHonouringIsTold() {
        String text = text(quick().objective(Goals.REVOCATION, 1000 * MS).access("token", "eu", 1500, 1600,
                Answer.WITHDRAWN).access("token", "us", 1200, 1210, Answer.HONOURED)
                .access("token", "us", 9900, 9950, Answer.HONOURED));
        assertTrue(text.contains("revoked token, region cut off: still after 8.3 s"), text);
        assertTrue(text.contains("A revoked token still works in us for as long as that region is cut off"), text);
    }

    @Test
    void aTokenThatComesBackToLifeWithACopyIsTold() {
        String text = text(quick().trial(TrialKind.REGION_LOSS).write("eu", 1100, 2500, Outcome.OK)
                .access("token", "us", 800, 900, Answer.WITHDRAWN)
                .access("token", "eu", 2000, 2010, Answer.HONOURED).access("token", "eu", 9900, 9950, Answer.HONOURED)
                .objective(Goals.REVOCATION, 1000 * MS));
        assertTrue(text.contains("valid again after a region is lost revoked token, active region lost: still after 9"),
                text);
        assertTrue(text.contains("A revoked token works again in eu once the active region is lost (still after 9"),
                text);
    }

    @Test
    void whatWasNotMeasuredStandsBesideTheRestInTheWordsOfItsSource(@TempDir Path run) throws IOException {
        Documented.write(run, List.of(new Documented("Store <Enterprise>", "its manual, 2026",
                Map.of("dies", "no figure published", "cost", "A licence."))));
        String page = Report.files(Analysis.of(quick().run()), Documented.read(run)).get("decision.html");
        assertTrue(page.contains("Store &lt;Enterprise&gt;"), page);
        assertTrue(page.contains("documented, not measured"), page);
        assertTrue(page.contains("A licence. Source: its manual, 2026"), page);
        assertTrue(page.contains(">not documented<"), page);
    }

    @Test
    void whatIsDocumentedStandsUnderTheHeadingOfItsName() {
        Map<String, String> figures = Documented.FIGURES.stream()
                .collect(Collectors.toMap(name -> name, name -> "said of " + name));
        String page = Report.files(Analysis.of(quick().run()), List.of(new Documented("A service", "a page", figures)))
                .get("decision.html");
        List<String> heads = found("<th scope=\"col\">([^<]*)", page);
        Map<String, String> byHead = Stream.of(Question.values())
                .collect(Collectors.toMap(Question::head, Question::key));
        assertEquals(heads.stream().skip(1).map(byHead::get).toList(),
                found("<td data-s=[^>]*>said of ([a-z_]*)", page));
    }

    private static List<String> found(String pattern, String page) {
        return Pattern.compile(pattern).matcher(page).results().map(found -> found.group(1)).toList();
    }

    @Test
    void aLostRegionItsReturnAndWhatPeopleHaveToDoAreTold() {
        Drill drill = quick().trial(TrialKind.REGION_LOSS).write("eu", 1100, 2500, Outcome.OK)
                .write("us", 10_100, 10_700, Outcome.OK).step("promote", Purpose.RECOVERY, 1500, 2000)
                .trial(TrialKind.QUIET).sent(9000);
        String text = text(drill);
        assertTrue(text.contains("no writes for 1.5 s"), text);
        assertTrue(text.contains("its own clients write 0.7 s after its return")
                || text.contains("its own clients write 700 ms after its return"), text);
        assertTrue(text.contains("3 machines 1 manual step after the active node’s region was lost, 500 ms"), text);
        assertTrue(text.contains("5.26 GB a month between regions when idle"), text);
        assertTrue(text.contains("Somebody has to act when a whole region is lost"), text);
        String metrics = files(drill).get("metrics.json");
        assertTrue(metrics.contains("\"manualSteps\"") && metrics.contains("\"idleBytesPerHour\" : 7200000.0"),
                metrics);
    }

    @Test
    void whatTwoSidesCostThatSomebodyLetServeIsToldAsSuch() {
        Drill drill = new Drill().trial(TrialKind.CUT_OFF).write("eu", 300, 400, Outcome.OK)
                .write("eu", 900, 950, Outcome.OK).found("eu", "keu", 1, 3000, 3010);
        assertTrue(text(drill).contains("1 acknowledged write was gone afterwards, and clients were told 1 thing that"
                + " cannot be true together."), text(drill));
        String text = text(drill.step("promote", Purpose.RECOVERY, 1500, 2000));
        assertTrue(text.contains("Both sides serve once somebody takes over from a region that is only cut off: "
                + "1 acknowledged write was gone afterwards, and clients were told 1 thing"), text);
    }

    @Test
    void theReportBesideItAnswersInTheSameWords() {
        String report = files(quick()).get("report.md");
        assertTrue(report.startsWith("# Longhaul: wide: store keeps your limits"), report);
        assertTrue(report.contains("no writes for"), report);
    }
}
