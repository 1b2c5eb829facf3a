package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.KILL;
import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.cell;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.lastSide;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import org.junit.jupiter.api.Test;

/** What the page claims from few trials, from late clients, and from clients that all run on one host. */
class DecisionTrialsTest {
    private static Drill killed(int times) {
        Drill drill = new Drill();
        for (int i = 0; i < times; i++) {
            drill.trial(TrialKind.KILL).write("eu", 900, 950, Outcome.OK).write("eu", 1100, 3000, Outcome.OK)
                    .readBack("eu", 4000, 4010);
        }
        return drill;
    }

    @Test
    void anObjectiveMetInFewTrialsIsProvisionalAndHasItsExactBound() {
        assertHas(cell(killed(1), KILL), "○ RTO met in 1 trial");
        assertEquals("95%", cell(killed(1), "n = 1"));
        assertHas(cell(killed(1), "Lost writes"), "0 of 2 checked", "○ RPO met in 1 trial");
        assertHas(lastSide(page(killed(3).run())), "Low confidence: 3 trials", "might still miss the RTO");
        assertFalse(lastSide(page(killed(3).run())).contains("63%"));
        assertEquals("63%", cell(killed(3), "n = 3"));
        assertHas(lastSide(page(killed(9).run())), "Moderate confidence: 9 trials", "29%");
        assertHas(cell(killed(58), KILL), "○ RTO met");
        assertHas(cell(killed(59), KILL), "✓ RTO met");
        assertHas(cell(killed(59), "Verdict"), "Provisional pass");
    }

    @Test
    void theConfidenceLevelFollowsTheBoundOnTheMissRate() {
        assertHas(lastSide(page(killed(6).run())), "Low confidence: 6 trials", "40%");
        assertHas(lastSide(page(killed(58).run())), "Moderate confidence: 58 trials");
        assertHas(lastSide(page(killed(59).run())), "High confidence: 59 trials");
    }

    @Test
    void aMissedObjectiveIsCounted() {
        assertHas(cell(killed(3).objective(Goals.RTO, 1000 * Drill.MS), KILL), "! 2 s", "missed in 3 of 3 trials");
    }

    @Test
    void killsDoNotTestSplitBrain() {
        assertHas(cell(killed(3).leads(0), "Split-brain"), "Not tested");
        assertEquals("63%", cell(killed(3).leads(0), "n = 3"));
    }

    @Test
    void aStalledHarnessDoesNotCountAgainstTheProduct() {
        Drill drill = killed(1).trial(TrialKind.KILL).write("eu", 1100, 5800, Outcome.OK).late("eu", 900, 5750);
        assertHas(cell(drill, KILL), "2 s n = 1", "1 trial discarded");
        assertFalse(DecisionPageTest.text(drill).contains("4.8"));
    }

    @Test
    void anUnmeasuredProductIsExplainedOnlyByTrialsThatWerePlanned() {
        Drill drill = new Drill().leaderless().planned(TrialKind.KILL, 3).leftOut(TrialKind.QUIET, "no leader");
        assertEquals("? Not enough data No node kill was measured.", cell(drill, "Verdict"));
        assertHas(firstScreen(page(drill.leftOut(TrialKind.KILL, "no time left").run())), "no time left");
        assertHas(DecisionPageTest.text(drill), "-Dadd=");
    }

    @Test
    void theDescriptorIsSuspectedOnlyIfATrialRan() {
        assertFalse(cell(new Drill(), "Verdict").contains("descriptor"));
        assertHas(cell(new Drill().trial(TrialKind.QUIET), "Verdict"), "descriptor");
    }

    @Test
    void theClientsOfAnExistingClusterHaveNoRegion() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.WRITES)
                .leads(0);
        for (int i = 0; i < 9; i++) {
            drill.write("eu", 1100 + i, 1142 + i, Outcome.OK).write("ap", 1100 + i, 1142 + i, Outcome.OK);
        }
        assertHas(cell(drill, "Write latency"), "42 ms from ", "from eu", "from ap");
        assertHas(cell(drill.installation(), "Write latency"), "42 ms from the test host to a leader in us (n = 18)");
        String text = DecisionPageTest.text(drill);
        assertFalse(text.contains("from eu") || text.contains("from ap") || text.contains("Vendor default"), text);
        assertHas(DecisionPageTest.files(drill).get("report.html"), "the test host");
    }

    private static Drill revoked(Drill drill) {
        return drill.trial(TrialKind.WITHDRAWAL).access("token", "eu", 100, 110, Answer.HONOURED)
                .access("token", "us", 200, 250, Answer.WITHDRAWN).access("token", "eu", 400, 410, Answer.REFUSED);
    }

    @Test
    void revocationIsNotMetWhileItsOnlyPartitionIsDiscarded() {
        Drill drill = revoked(killed(1));
        assertHas(cell(drill, "Revocation delay"), "Objective met");

        revoked(drill).fault("cut_off", 1, 150, 9000).invalid("the host was busy");
        assertFalse(cell(drill, "Revocation delay").contains("Objective met"));
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");
        assertHas(lastSide(page(drill.run())), "deletes, revocation,");

        revoked(drill).fault("cut_off", 1, 150, 9000);
        assertHas(cell(drill, "Revocation delay"), "Objective met");
    }

    @Test
    void revocationIsNotMetIfATrialEndedBeforeItsPartition() {
        Drill drill = revoked(killed(1)).trial(TrialKind.WITHDRAWAL).invalid("the leader did not create the token");
        assertFalse(cell(drill, "Revocation delay").contains("Objective met"));
    }

    @Test
    void revocationIsNotMetIfATrialWithAFaultWasSkipped() {
        Drill drill = revoked(killed(1)).leftOut(TrialKind.WITHDRAWAL, "no time");
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");

        // The skipped trial is now the third, which loses a region.
        revoked(drill).fault("cut_off", 1, 150, 9000);
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");

        revoked(drill).fault("cut_off", 1, 150, 9000);
        assertHas(cell(drill, "Revocation delay"), "Objective met");
    }

    @Test
    void revocationIsNotMetIfEveryMergedRunSkippedItsRegionLoss() {
        Drill drill = killed(1);
        for (int run = 0; run < 2; run++) {
            revoked(revoked(drill)).fault("cut_off", 1, 150, 9000).leftOut(TrialKind.WITHDRAWAL, "no time");
        }
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");

        revoked(revoked(drill)).fault("cut_off", 1, 150, 9000);
        revoked(drill).fault("region_loss", 0, 150, 9000);
        assertHas(cell(drill, "Revocation delay"), "Objective met");
    }

    @Test
    void aRepeatedPartitionDoesNotStandInForASkippedRegionLoss() {
        Drill drill = revoked(revoked(killed(1))).fault("cut_off", 1, 150, 9000).invalid("the host was busy");
        revoked(drill).fault("cut_off", 1, 150, 9000).leftOut(TrialKind.WITHDRAWAL, "no time");
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");
    }

    @Test
    void revocationIsNotMetIfATrialEndedBeforeItsRegionLoss() {
        Drill drill = revoked(revoked(killed(1))).fault("cut_off", 1, 150, 9000).trial(TrialKind.WITHDRAWAL)
                .invalid("the leader did not create the token");
        assertHas(cell(drill, "Revocation delay"), "One fault has no valid trial");
    }

    @Test
    void revocationIsMetIfAnotherMergedRunTestedTheSkippedPartition() {
        Drill drill = revoked(killed(1)).leftOut(TrialKind.WITHDRAWAL, "no time");
        revoked(revoked(drill)).fault("cut_off", 1, 150, 9000);
        assertHas(cell(drill, "Revocation delay"), "Objective met");
    }

    @Test
    void aDiscardedTrialIsNoEvidenceThatTheRpoIsMet() {
        Drill drill = killed(3).objective(Goals.RPO, 5000 * Drill.MS).trial(TrialKind.KILL).write("eu", "key", 300, 400)
                .write("eu", "key", 900, 950).found("eu", "key", 7, 4000, 4010);
        assertHas(cell(drill, "Lost writes"), "RPO met in 4 trials");
        assertHas(cell(drill.invalid("the host was busy"), "Lost writes"), "RPO met in 3 trials");
    }

    @Test
    void aDiscardedTrialThatLostAWriteCountsAmongTheRpoTrials() {
        Drill drill = killed(3).trial(TrialKind.KILL).write("eu", "key", 300, 400).write("eu", "key", 900, 950)
                .found("eu", "key", 7, 4000, 4010);
        assertHas(cell(drill, "Lost writes"), "RPO missed in 1 of 4 trials");
        assertHas(cell(drill.invalid("the host was busy"), "Lost writes"), "RPO missed in 1 of 4 trials");
    }

    @Test
    void writeLatencyNamesTheWritesThatTimedOut() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3000, Outcome.OK).trial(TrialKind.WRITES)
                .leads(0);
        for (int i = 0; i < 4; i++) {
            drill.write("eu", 1100 + i, 1142 + i, Outcome.OK);
        }
        assertFalse(cell(drill, "Write latency").contains("failed"));
        for (int i = 0; i < 6; i++) {
            drill.write("eu", 1200 + i, 3200 + i, Outcome.UNKNOWN);
        }
        assertHas(cell(drill, "Write latency"), "Over 2 s", "6 of 10 writes failed or timed out");
        assertHas(firstScreen(page(drill.run())), "up to 60% of writes failed");
        assertHas(DecisionPageTest.files(drill).get("report.html"), "up to 60% of writes failed");
    }
}
