package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.lastSide;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static dev.longhaul.results.page.DecisionPageTest.text;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.TrialKind;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** What the decision page says about two products side by side. */
class DecisionDifferencesTest {
    /** Adds leader kills whose downtimes rise from {@code least} ms in steps of 100 ms. */
    private static Drill kills(Drill drill, String name, int trials, int least, IntUnaryOperator leader) {
        drill.system(name, name);
        for (int i = 0; i < trials; i++) {
            drill.trial(TrialKind.KILL, leader.applyAsInt(i)).write("eu", 1100, 1000 + least + 100 * i, Outcome.OK);
        }
        return drill.verified();
    }

    private static Drill two(int trials, int slower) {
        return kills(kills(new Drill(), "A", trials, 2000, i -> i % 3), "B", trials, slower, i -> i % 3);
    }

    @Test
    void aDifferenceComesWithItsIntervalAndDecidesTheRanking() {
        // Each median has a CI of ±300 ms. They overlap, but the difference has a CI of ±424 ms.
        assertHas(firstScreen(page(two(9, 2500).run())), "Run A in three regions.",
                "B: Typical downtime is 500 ms longer (95% CI 75.7 ms to 924 ms).");
        assertHas(text(two(9, 2500)), "500 ms shorter for A", "n = 9 against 9");
    }

    @Test
    void anIntervalThatContainsZeroIsATie() {
        String page = page(two(9, 2300).run());

        assertHas(firstScreen(page), "with no clear difference in write downtime");
        assertHas(lastSide(page), "No clear difference: median", "(95% CI −124 ms to 724 ms)");
    }

    @Test
    void fewTrialsGiveADifferenceWithoutAnInterval() {
        assertHas(firstScreen(page(two(3, 7000).run())), "B: Typical downtime is 5 s longer (the trials’ ranges do");
    }

    @Test
    void trialsThatDriftOnOneClusterGiveNoInterval() {
        Drill drill = kills(kills(new Drill().oneCluster(), "A", 9, 2000, i -> i % 3), "B", 9, 2500, i -> i % 3);
        assertHas(lastSide(page(drill.run())), "No clear difference:", "too few independent trials");
    }

    @Test
    void unevenLeaderRegionsAreStatedAndShown() {
        assertFalse(text(two(9, 2500)).contains("spread differently"));
        Drill drill = kills(kills(new Drill(), "A", 6, 2000, i -> i % 3), "B", 6, 4000, i -> 2);
        assertHas(firstScreen(page(drill.run())), "Their leaders were spread differently over the regions.");
        assertHas(text(drill), "(faults affected: leader kill)", "A us 2.15 s n = 2", "B ap 4.25 s n = 6");
    }

    @Test
    void latenciesUnderDifferentLeadersAreMarkedInEveryTable() {
        Drill drill = new Drill();
        for (int leader = 0; leader < 2; leader++) {
            drill.system("s" + leader, "S" + leader).trial(TrialKind.WRITES).leads(leader).write("us", 1100, 1300,
                    Outcome.OK);
        }
        assertHas(text(drill), "Product Write latency (not comparable: leader regions differ) Manual steps");
        assertHas(DecisionPageTest.files(drill).get("report.html"), "not comparable: leader regions differ");
    }
}
