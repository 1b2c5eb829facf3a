package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import org.junit.jupiter.api.Test;

/** How much the page makes of few trials, of late clients, and of clients that stand at one place. */
class DecisionTrialsTest {
    private static Drill killed(int times) {
        Drill drill = new Drill();
        for (int i = 0; i < times; i++) {
            drill.trial(TrialKind.KILL).write("eu", 900, 950, Outcome.OK).write("eu", 1100, 3000, Outcome.OK)
                    .found("eu", "keu", 2 * i + 2, 4000, 4010);
        }
        return drill;
    }

    @Test
    void whatWasKeptInFewTrialsHasASignOfItsOwnAndTheExactBound() {
        String once = DecisionPageTest.text(killed(1));
        assertTrue(once.contains("○ no writes for 2 s"), once);
        assertTrue(once.contains("one trial up to 95% may still miss your limit"), once);
        assertTrue(once.contains("○ none of 2 looked for after 1 failure; up to 95% may still lose some"), once);
        assertTrue(DecisionPageTest.text(killed(3)).contains("up to 63% may still miss your limit"));
        assertTrue(DecisionPageTest.text(killed(9)).contains("up to 28% may still miss your limit"));
        assertFalse(DecisionPageTest.text(killed(58)).contains("✓ no writes"));
        assertTrue(DecisionPageTest.text(killed(59)).contains("✓ no writes for 2 s"));
    }

    @Test
    void whereTheLimitWasMissedItSaysHowOften() {
        String text = DecisionPageTest.text(killed(3).objective(Goals.RTO, 1000 * Drill.MS));
        assertTrue(text.contains("✕ no writes for 2 s") && text.contains("over your limit in 3 of 3 trials"), text);
    }

    @Test
    void neverSeenIsNoNever() {
        Drill drill = killed(3);
        assertTrue(DecisionPageTest.text(drill.leads(0))
                .contains("never seen in 3 failures; up to 63% may still show it"), DecisionPageTest.text(drill));
    }

    @Test
    void aStalledHarnessIsToldAsSuch() {
        String text = DecisionPageTest.text(killed(1).trial(TrialKind.KILL).write("eu", 1100, 5800, Outcome.OK)
                .late("eu", 900, 5750));
        assertTrue(text.contains("○ no writes for 2 s"), text);
        assertTrue(text.contains("Longhaul’s own clients were late: 1 trial is left out"), text);
        assertFalse(text.contains("4.8"), text);
    }

    @Test
    void clientsThatAllStandAtOnePlaceTellNoPricesOfRegions() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.WRITES)
                .leads(0);
        for (int i = 0; i < 9; i++) {
            drill.write("eu", 1100 + i, 1142 + i, Outcome.OK).write("ap", 1100 + i, 1142 + i, Outcome.OK);
        }
        String regions = DecisionPageTest.text(drill);
        assertTrue(regions.contains("The price is 42 ms for a write from "), regions);
        String text = DecisionPageTest.text(drill.installation());
        assertTrue(text.contains("The price is 42 ms for a write from where Longhaul ran."), text);
        assertFalse(text.contains("from eu") || text.contains("from ap") || text.contains("region that waited"), text);
        String report = DecisionPageTest.files(drill).get("report.html");
        assertTrue(report.contains("writes from where Longhaul ran to a leader in us take 42"), report);
    }
}
