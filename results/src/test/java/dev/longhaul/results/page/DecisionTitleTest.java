package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.KILL;
import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.column;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static dev.longhaul.results.page.DecisionPageTest.page;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.DecisionTitle;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DecisionTitleTest {
    private static String title(Drill drill) {
        return DecisionTitle.of(new Facts(Analysis.of(drill.run()))).replace('\u00a0', ' ');
    }

    private static List<Status> statuses(Drill drill) {
        Facts facts = new Facts(Analysis.of(drill.run()));
        return facts.analysis.cells().stream().map(facts::status).toList();
    }

    /** Adds a product with a trial for each objective. */
    private static Drill tried(Drill drill, String system, String title, long served) {
        return drill.system(system, title).trial(TrialKind.KILL).write("eu", 1100, served, Outcome.OK)
                .readBack("eu", served + 10, served + 20)
                .trial(TrialKind.REGION_LOSS).write("eu", 1100, served, Outcome.OK).trial(TrialKind.WITHDRAWAL)
                .access("token", "eu", 100, 110, Answer.HONOURED).access("token", "us", 200, 250, Answer.WITHDRAWN)
                .access("token", "eu", 300, 310, Answer.REFUSED);
    }

    private static Drill three() {
        Drill drill = tried(new Drill(), "openbao", "OpenBao, a secrets manager", 9000);
        return tried(tried(drill, "longhaul", "Longhaul's own node", 1500), "etcd", "etcd, a key-value store", 3200);
    }

    @Test
    void theFastestProductThatPassesIsRecommended() {
        assertEquals("Run etcd in three regions. Of the 2 candidates that provisionally met the objectives, etcd has"
                + " the least write downtime: 2.2 s, against 8 s for OpenBao", title(three()));
    }

    @Test
    void onlySystemsThatDoTheSameJobAreRecommended() {
        Drill drill = tried(tried(new Drill(), "a", "A", 3200).category("cache"), "b", "B", 9000).category("vault");
        assertEquals("Write downtime is 2.2 s after a leader kill or region loss for A and 8 s for B. Both"
                + " provisionally met the objectives", title(drill));
        String screen = firstScreen(page(drill.run()));
        assertHas(screen, "different jobs (cache, vault)");
        assertFalse(screen.contains("Recommended"), screen);
        assertHas(title(tried(drill, "c", "C", 5000).category("Vault")), ". Best Vault: C");
        Drill unknown = tried(tried(new Drill(), "a", "A", 3200).category(""), "b", "B", 9000).category("");
        assertHas(firstScreen(page(unknown.run())), "Write downtime is 2.2 s", "the same “category”");
    }

    @Test
    void trialsWithOtherSettingsAreNoRival() {
        Drill drill = tried(tried(new Drill(), "a+earlier+client.rate=1", "A", 2000), "a", "A", 9000);
        assertEquals("A provisionally met the objectives: write downtime is 8 s after a leader kill or region loss",
                title(drill));
    }

    @Test
    void aCandidateFromBeforeAChangeHasNoRisks() {
        Drill strict = new Drill().objective(Goals.RTO, 1000 * Drill.MS);
        Drill drill = tried(tried(strict, "a+earlier+change=1", "A", 9000), "a", "A", 5000);

        String side = firstScreen(page(drill.run()));

        assertHas(side, "A (before change 1)");
        assertFalse(side.contains("A (before change 1):"), side);
    }

    @Test
    void theTitleSaysWhenTimeoutsDiffer() {
        Drill drill = tried(new Drill(), "a", "A", 3200)
                .system("b", "B", new Timeouts(5000 * Drill.MS, 10_000 * Drill.MS, 500 * Drill.MS))
                .trial(TrialKind.KILL).write("eu", 1100, 9000, Outcome.OK).verified();
        assertHas(title(drill), "8 s for B, but their election timeouts differ");
    }

    @Test
    void aSlowerProductThatPassesIsNamedBesideATie() {
        Drill drill = tried(tried(tried(new Drill(), "a", "A", 3200), "b", "B", 3400), "c", "C", 9000);
        assertEquals("Run A in three regions, or B in three regions. "
                + "A, B and C provisionally met the objectives; A and B had the least write downtime: 2.2 s"
                + " after a leader kill or region loss for A, 2.4 s for B", title(drill));
    }

    @Test
    void aSmallLeadInFewTrialsIsATie() {
        assertHas(title(tried(tried(new Drill(), "a", "A", 3200), "b", "B", 3400)), "A and B provisionally met",
                "no clear difference in write downtime", "2.2 s", "2.4 s");
    }

    @Test
    void aProductThatIsFastOnlyAfterAKillIsRankedByItsSlowestFault() {
        Drill drill = tried(new Drill(), "zookeeper", "ZooKeeper, a coordination service", 2000)
                .trial(TrialKind.CUT_OFF).write("eu", 1100, 9000, Outcome.OK);
        assertHas(title(tried(drill, "etcd", "etcd, a key-value store", 3200)), "Run etcd",
                "least write downtime: 2.2 s, against 8 s for ZooKeeper");
    }

    @Test
    void anObjectiveThatWasNotObservedForLongEnoughDoesNotCountAsMet() {
        Drill drill = tried(new Drill(), "etcd", "etcd, a key-value store", 3200);
        assertHas(title(drill), "etcd provisionally met the objectives");
        drill.trial(TrialKind.REGION_LOSS).write("eu", 1100, 9900, Outcome.UNKNOWN);
        assertEquals(List.of(Status.UNKNOWN), statuses(drill));
        assertHas(firstScreen(page(drill.run())), "Not enough data to recommend", "RTO 60 s (default) undecided");
    }

    @Test
    void productsThatMissAnObjectiveOrWereNotMeasuredAreNotRecommended() {
        Drill strict = three().objective(Goals.RTO, 5000 * Drill.MS);
        assertHas(title(strict), "Only etcd provisionally met");
        strict.system("vault", "Vault, a secrets manager");
        assertHas(title(strict), "Of the candidates with a verdict, only etcd");
        assertEquals(List.of(Status.MISSES_OBJECTIVE, Status.PROVISIONAL, Status.PROVISIONAL, Status.UNKNOWN),
                statuses(strict));
        assertEquals("No product met all objectives", title(three().objective(Goals.RTO, 1000 * Drill.MS)));
        assertEquals("Not enough data to recommend a product", title(new Drill()));
    }

    @Test
    void severalTopologiesShareOneTitle() {
        Run near = tried(tried(new Drill("near"), "a", "A", 2000), "b", "B", 5000).run();
        assertEquals("Run A. Of the products that provisionally met the objectives, A had the least write downtime"
                + " in both topologies",
                DecisionTitle.of(
                        new Facts(Analysis
                                .of(Drill.join(near, tried(tried(new Drill("far", 6), "a", "A", 3000), "b", "B", 8000)
                                        .run())))));
        Run both = Drill.join(near, tried(tried(new Drill("far", 6), "a", "A", 8000), "b", "B", 3000).run());
        assertHas(firstScreen(page(both)), "depends on the topology: A in near; B in far", "B in near", "A in far");
    }

    @Test
    void theBuiltInNodeIsAReferenceAndComesLast() {
        String page = DecisionPageTest.report(three().run(),
                new Documented("A cloud", "its manual", Map.of("dies", "unknown")));
        assertEquals(List.of("2.2 s", "8 s", "unknown", "500 ms"),
                column(page, KILL).stream().map(cell -> cell.replaceFirst(" n = .*", "")).toList());
        assertHas(page, "Built-in Raft node", "not a product");
        assertHas(new ReportParts(page).rows().get(2), "Built-in Raft node", "not a product");
    }
}
