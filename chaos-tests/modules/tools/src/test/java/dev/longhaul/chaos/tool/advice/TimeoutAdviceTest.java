package dev.longhaul.chaos.tool.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.advice.Screening.Effort;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeoutAdviceTest {
    private static final Effort LITTLE = new Effort(20, 5000);
    private static final String TOWNS = "{a: {b: 41, c: 48}, b: {c: 44}}";
    private static final String FAR = "{a: {b: 600, c: 600}, b: {c: 600}}";

    @TempDir
    private Path folder;

    static World topology(Path folder, String nodes, String roundTrips) {
        return Topologies.load(folder, "nodes: " + nodes + "\nroundTrips: " + roundTrips + "\n");
    }

    private static TimeoutAdvice advice(World world, boolean aggressive) {
        return TimeoutAdvice.of(world, new Screening(world, 1, LITTLE, LITTLE), aggressive, ProductFamily.all(),
                Optional.empty());
    }

    private World threeSites(String roundTrips) {
        return topology(folder, "[a, b, c]", roundTrips);
    }

    /** The page's section as one line. */
    static String text(TimeoutAdvice advice) {
        Document page = new Document("", "");
        advice.addTo(page.section("timeouts", "Timeouts"),
                advice.families().stream().map(family -> FamilyAnswer.of(family, Optional.empty())).toList());
        return Reports.text(page);
    }

    private static String recommended(TimeoutAdvice advice, int family) {
        return advice.families().get(family).recommended().orElseThrow().choice().words();
    }

    private static void assertInOrder(String text, String... parts) {
        int from = 0;
        for (String part : parts) {
            from = text.indexOf(part, from);
            assertTrue(from >= 0, () -> "'" + part + "' is missing or too early in: " + text);
        }
    }

    @Tag("long")
    @Test
    void withoutEvidenceTheDefaultStays() {
        AdviceReport report = Reports.of(threeSites(TOWNS), false);
        TimeoutAdvice advice = report.topologies.get(0).simulation().orElseThrow().timeouts();

        assertInOrder(Reports.console(report), "Timeouts for etcd: keep the default (timeout 1 s, heartbeat 100 ms).",
                "Timeouts for OpenBao, Vault and Consul: keep the default (multiplier 5).");
        for (String text : List.of(text(advice), Reports.console(report))) {
            assertInOrder(text, "the default (multiplier 5).",
                    "With multiplier 1, a leader kill would stop writes for 2",
                    "But a silence of", "Vault's reference", "'longhaul record'");
            assertFalse(text.contains("a year") || text.contains("_multiplier") || text.contains("0 to 0."), text);
        }
        assertInOrder(text(advice), "https://etcd.io/", "Default multiplier 5 ",
                "Vendor multiplier 1 ", "Multiplier 1 is better than the default", "no jitter and no latency spikes");
        assertFalse(text(advice).contains("Consul requires") || text(advice).contains("includes packet loss"));
    }

    @Test
    @Tag("extended")
    void aggressiveAdviceStatesItsDepartureAndTheCostOfTheDefault() {
        World world = threeSites(TOWNS);
        Effort enoughForP99 = new Effort(300, 2000);

        FamilyAdvice etcd = new TimeoutSearch(new EtcdRules(), new Screening(world, 1, enoughForP99, LITTLE),
                48_000_000, true, Optional.empty()).run();

        assertInOrder(text(new TimeoutAdvice(world, List.of(etcd))), "Default --heartbeat-interval=100",
                "Recommended --heartbeat-interval=25 --election-timeout=250", "departs from etcd's rule",
                "only 5.2 RTTs",
                "With the default (timeout 1 s, heartbeat 100 ms), the median time to leader would be 1.",
                "(250 ms instead of 1 s)", "Disk stalls");
    }

    @Tag("extended")
    @Test
    void aLongRttRaisesTheTimeouts() {
        TimeoutAdvice advice = advice(threeSites(FAR), false);

        assertEquals("--heartbeat-interval=600 --election-timeout=6000", recommended(advice, 0));
        assertInOrder(text(advice), "is shorter than the guide recommends",
                "Consul requires an average RTT below 50 ms");
    }

    @Tag("extended")
    @Test
    void distantNonVotersDoNotRaiseTheTimeouts() {
        World world = Topologies.load(folder, "nodes: [a, a, a, b]\nnonVoters: [3]\nroundTrips: {a: {b: 300}}\n");

        assertInOrder(text(advice(world, false)), "etcd Keep the default", "between voting nodes is 0.3 ms");
    }

    @Test
    void twoNodesLackAQuorumWhateverTheirDistanceAndSetting() {
        World world = topology(folder, "[virginia, mumbai]", "{virginia: {mumbai: 190}}");

        assertEquals("No timeout setting can give this layout a failover: with 2 voting "
                + "nodes, no quorum remains when the leader fails. Change the layout first, then run 'longhaul advise' "
                + "again.", advice(world, false).obstacle().orElseThrow());
    }

    @Tag("extended")
    @Test
    void aLayoutThatStopsWithItsLargerSiteStillGetsTimeouts() {
        TimeoutAdvice advice = advice(topology(folder, "[a, a, b]", "{a: {b: 20}}"), false);

        assertEquals("performance_multiplier = 5", recommended(advice, 1));
    }

    @Tag("extended")
    @Test
    void packetLossIsBlamedWhereTheSettingPassesWithoutIt() throws IOException {
        Files.writeString(folder.resolve("pings.csv"), """
                from,to,sent,received,loss_pct,rtt_min,rtt_avg,rtt_max,mdev
                fra,ams,1000,880,12,28,41,1900,160
                fra,waw,1000,850,15,31,48,2400,210
                ams,waw,1000,900,10,35,44,1700,140
                """);
        World world = Topologies.load(folder, "nodes: [fra, ams, waw]\nmatrix: pings.csv\n");

        FamilyAdvice advice = new TimeoutSearch(new HashicorpRules(), new Screening(world, 1, LITTLE, LITTLE),
                48_000_000, false, Optional.of(new HashicorpRules().vendorChoice(0))).run();

        assertInOrder(text(new TimeoutAdvice(world, List.of(advice))),
                "until the links are fixed",
                "Your setting (multiplier 1) fails.",
                "The problem is packet loss, not the setting: without the loss, your",
                "departs from the vendors' recommendation",
                "packet loss of up to 15% per round trip, between fra and waw");
    }

    @Test
    void whereNoSettingPassesNoneIsPrinted() {
        World world = threeSites("{a: {b: 9000, c: 9000}, b: {c: 9000}}");
        Effort least = new Effort(2, 100);

        FamilyAdvice advice = new TimeoutSearch(new HashicorpRules(), new Screening(world, 1, least, least),
                9_000_000_000L, false, Optional.empty()).run();

        String text = text(new TimeoutAdvice(world, List.of(advice)));
        assertInOrder(text, "No setting passes", "The default (multiplier 5) fails.", "Vault's reference");
        assertFalse(text.contains("_multiplier") || text.contains("problem is packet"), text);
    }
}
