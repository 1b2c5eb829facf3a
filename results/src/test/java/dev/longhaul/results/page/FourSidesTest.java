package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.lastSide;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static dev.longhaul.results.page.DecisionPageTest.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The sides of the decision page, for runs whose true answers are known. The nodes 0, 1 and 2 are in us, eu and ap. */
class FourSidesTest {
    private static final int WORD_LIMIT = 1500;
    /** The side about distance has its own limit, and this run has no distances. */
    private static final int DISTANCE_WORDS = 400;

    static Run fiveCandidates() {
        return DecisionPageTest.products("wide", 5).run();
    }

    /** A leader kill stops both client sites for 2 s. The loss of us stops eu for 9 s, and the RTO is 5 s. */
    private static Drill planted() {
        return new Drill().objective(Goals.RTO, 5000 * Drill.MS).trial(TrialKind.KILL)
                .write("eu", 1100, 3000, Outcome.OK)
                .write("us", 1100, 2900, Outcome.OK).trial(TrialKind.REGION_LOSS).write("eu", 1100, 10_000, Outcome.OK)
                .write("ap", 1100, 1150, Outcome.OK);
    }

    @Test
    void fiveCandidatesStayWithinTheWordLimitAndNothingIsFolded() {
        String page = page(fiveCandidates());
        String text = plain(page.substring(page.indexOf("<main>")));

        long words = Stream.of(text.split(" ")).filter(word -> word.matches(".*\\w.*")).count();
        assertTrue(words <= WORD_LIMIT - DISTANCE_WORDS, words + " words");
        assertFalse(page.contains("<details"));
        assertEquals(List.of("failures", "distance", "record"), new ReportParts(page).found("<section id=\"(\\w+)\""));
    }

    @Test
    void theGridNamesEachFailuresWorstOutageAndTheSitesThatItHit() {
        ReportParts grid = new ReportParts(page(planted().run())).part("failures");

        assertEquals("Site us | ! 9 s clients in eu", grid.row("Site us"));
        assertEquals("Leader | 2 s clients in eu, us", grid.row("Leader"));
        assertEquals("Site eu | Not tested", grid.row("Site eu"));
        assertEquals("Link eu to us | Not tested", grid.row("Link eu"));
    }

    @Test
    void theTableShowsTheOutageThatTheRtoJudged() {
        String page = page(planted().run());

        assertTrue(new ReportParts(page).row("store").startsWith("store | ! 9 s site us down; worst of 2 |"));
        assertHas(lastSide(page), "within the RTO after 1 of 2 failures");
    }

    @Test
    void twoTrialsGetNoChart() {
        assertFalse(page(planted().run()).contains("<figure"));
        assertTrue(page(planted().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).run()).contains("<figure"));
    }

    @Test
    void aLeaderThatSlowsWritesIsARiskWithAnAction() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.WRITES)
                .leads(0).write("eu", 1100, 1120, Outcome.OK);
        assertFalse(firstScreen(page(drill.verified().run())).contains("slows the slowest"));

        drill.trial(TrialKind.WRITES, 2).leads(2).write("eu", 1100, 1220, Outcome.OK).verified();
        assertHas(firstScreen(page(drill.run())),
                "A leader in ap slows the slowest site’s writes from 20 ms to 120 ms.",
                "If a failover leaves it there, move it to us.");
    }

    @Test
    void aCandidateWhoseOutageMayHaveMissedTheDefaultRtoDoesNotPass() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.CUT_OFF)
                .write("eu", 1100, 9900, Outcome.UNKNOWN);

        String side = firstScreen(page(drill.run()));

        assertHas(side, "? Not enough data", "undecided");
        assertFalse(side.contains("rovisional"), side);
    }

    @Test
    void productsAreNamedByTheirOwnSettingsUnlessTheUserTypedARange() {
        Run run = planted().run();
        RunHeader header = run.header();
        Cell cell = header.cells().getFirst().cell();
        Timeouts other = new Timeouts(5000 * Drill.MS, 10_000 * Drill.MS, 500 * Drill.MS);
        SystemRecord tuned = new SystemRecord(cell.system(), "store", "", "", "", "", other, false, FollowerTimer.RESET,
                Map.of(cell.timeouts().label(), "multiplier = 1"), false);

        assertEquals("store with multiplier = 1", name(header, tuned, "longhaul run -Dtimeouts=bao.hcl"));
        assertEquals("store at 1000-2000 ms", name(header, tuned, "longhaul run -Dtimeouts=1000-2000"));
        assertEquals("store at 1000-2000/100 ms", name(header, tuned, "longhaul run -Dtimeouts=1000-2000/100"));
    }

    @Test
    void aDeploymentHasItsShortNameOnlyIfTheUserTypedIt() {
        RunHeader header = new Drill().system("stretched", "One cluster").trial(TrialKind.KILL).run().header();
        SystemRecord system = header.systems().getFirst();

        assertEquals("OpenBao on Raft", name(header, system, "longhaul decision -Doptions=all"));
        assertEquals("stretched", name(header, system, "longhaul decision -Doptions=witness,stretched"));
    }

    private static String name(RunHeader h, SystemRecord system, String command) {
        RunHeader changed = new RunHeader(h.format(), h.id(), h.startedAt(), command, 1, h.backend(), "", Map.of(),
                h.worlds(), List.of(system), h.cells(), Map.of(), Map.of(), Map.of(), "complete", 0, 1, 1);
        return new ChoiceNames(changed).of(h.cells().getFirst().cell());
    }
}
