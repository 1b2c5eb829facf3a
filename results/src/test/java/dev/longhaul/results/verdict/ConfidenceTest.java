package dev.longhaul.results.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Confidence.Status;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ConfidenceTest {
    private static final int LOOKS = 400;
    private static final int RUNS = 4000;
    private static final Status[][] STATUS = new Status[LOOKS + 1][LOOKS + 1];

    private static Claim claim(int trials, int misses, int undecided) {
        return new Claim(Criterion.RTO, List.of(TrialKind.KILL), trials, misses, undecided, Sample.EMPTY);
    }

    /** Returns the share of runs that show this status at any of their looks, one after each trial. */
    private static double everShows(Status status, double missRate) {
        SplittableRandom random = new SplittableRandom(1);
        int shown = 0;
        for (int run = 0; run < RUNS; run++) {
            int misses = 0;
            for (int n = 1; n <= LOOKS; n++) {
                misses += random.nextDouble() < missRate ? 1 : 0;
                if (STATUS[n][misses] == null) {
                    STATUS[n][misses] = claim(n, misses, 0).status();
                }
                if (STATUS[n][misses] == status) {
                    shown++;
                    break;
                }
            }
        }
        return (double) shown / RUNS;
    }

    @Test
    void lookingAfterEveryTrialKeepsTheErrorRates() {
        // The allowance is two standard errors of the simulation.
        assertTrue(everShows(Status.MET, 0.05) <= 0.05 + 0.007);
        assertTrue(everShows(Status.MISSED, 0.05) <= 0.05 / 7);
        assertTrue(everShows(Status.MET, 0.002) >= 0.95);
        assertTrue(everShows(Status.MISSED, 0.2) >= 0.99);
    }

    @Test
    void aMissDelaysTheAnswerButDoesNotEndIt() {
        assertEquals(59, claim(0, 0, 0).moreTrials());
        assertEquals(1, claim(0, 0, 0).upperBound());
        assertEquals(Status.OPEN, claim(58, 0, 0).status());
        assertEquals(Status.MET, claim(Assessment.CONCLUSIVE_TRIALS, 0, 0).status());
        assertTrue(claim(58, 0, 0).upperBound() > 0.05 && claim(59, 0, 0).upperBound() <= 0.05);
        assertEquals(Proportion.unseen(20), claim(20, 0, 0).upperBound(), 0.002);
        assertEquals(215, 20 + claim(20, 1, 0).moreTrials());
        assertEquals(Status.MET, claim(215, 1, 0).status());
        assertEquals(Status.MET, claim(100_000, 0, 0).status());
    }

    @Test
    void anUndecidedTrialSupportsNeitherAnswer() {
        assertEquals(Status.OPEN, claim(1, 1, 0).status());
        assertEquals(Status.MISSED, claim(2, 2, 0).status());
        assertEquals(Status.MISSED, claim(5000, 5000, 0).status());
        assertEquals(0, claim(2, 2, 0).moreTrials());
        assertEquals(Status.OPEN, claim(59, 0, 59).status());
        assertEquals(Status.OPEN, claim(60, 0, 1).status());
    }

    private static Drill rounds(int rounds) {
        Drill drill = new Drill();
        for (int i = 0; i < rounds; i++) {
            Failovers.FAULTS.forEach(fault -> drill.trial(fault).write("eu", 900, 950, Outcome.OK)
                    .write("eu", 1100, 3000, Outcome.OK).readBack("eu", 4000, 4010));
            drill.trial(TrialKind.WITHDRAWAL).access("token", "us", 200, 250, Answer.WITHDRAWN);
            for (String client : List.of("eu", "ap")) {
                drill.access("token", client, 100, 110, Answer.HONOURED)
                        .access("token", client, 330, 340, Answer.HONOURED)
                        .access("token", client, 400, 410, Answer.REFUSED);
            }
        }
        return drill;
    }

    private static List<String> counts(Drill drill) {
        return assess(drill).confidence().claims().stream()
                .map(claim -> claim.objective() + " " + claim.misses() + "+" + claim.undecided() + "/" + claim.trials())
                .toList();
    }

    @Test
    void eachTrialCountsOnceHoweverManyRegionsMissed() {
        Drill drill = rounds(2).objective(Goals.RTO, 1000 * Drill.MS).objective(Goals.REVOCATION, 0);
        assertEquals(List.of("RTO 2+0/2", "RTO 2+0/2", "RTO 2+0/2", "RPO 0+0/6", "REVOCATION 2+0/2"), counts(drill));
        assertEquals(List.of("RTO 0+1/1", "RTO 0+0/0", "RTO 0+0/0", "RPO 0+0/0", "REVOCATION 0+0/0"),
                counts(new Drill().trial(TrialKind.KILL).write("eu", 1100, 9000, Outcome.UNKNOWN)));
    }

    @Test
    void aProductPassesWhenEveryClaimIsMet() {
        for (int rounds : List.of(58, 59)) {
            Drill drill = rounds(rounds);
            assertEquals(rounds == 59 ? "Pass" : "Provisional pass", assess(drill).status().label());
        }
    }

    private static Assessment assess(Drill drill) {
        return Analysis.of(drill.run()).evaluation().assessments().get(0);
    }
}
