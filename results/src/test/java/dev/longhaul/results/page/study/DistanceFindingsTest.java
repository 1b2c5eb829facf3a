package dev.longhaul.results.page.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.figure.run.LinkTrouble;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.text.VendorLimit;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistanceFindingsTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long MONTH = 30 * 86_400_000L * MILLISECOND;
    private static final Timeouts TIMEOUTS = new Timeouts(2000 * MILLISECOND, 4000 * MILLISECOND, 200 * MILLISECOND);

    private static RttFigures point(double rtt, long elections, double leaderless, long downtime) {
        return new RttFigures(rtt, false, Rate.of(elections, MONTH), leaderless, Sample.EMPTY, Sample.EMPTY,
                Sample.of(LongStream.of(downtime * MILLISECOND), LongStream.empty()), Proportion.of(0, 0),
                new TreeMap<>(), Optional.empty());
    }

    private static RttFigures disturbed(double rtt, int paused, int lossy) {
        return new RttFigures(rtt, false, Rate.of(0, MONTH), 0, Sample.EMPTY, Sample.EMPTY, Sample.EMPTY,
                Proportion.of(paused, 100),
                new TreeMap<>(Map.of(new LinkTrouble(What.LOSS, 10), Proportion.of(0, 100),
                        new LinkTrouble(What.LOSS, 60), Proportion.of(lossy, 100), new LinkTrouble(What.SLOW, 60),
                        Proportion.of(0, 100))),
                Optional.empty());
    }

    private static TestedSystem system(RttFigures... points) {
        return new TestedSystem(new Setting("etcd", TIMEOUTS), "etcd", 0, new RttSeries(List.of(points)));
    }

    private static String firstScreen(TestedSystem... systems) {
        DistanceSummary summary = new DistanceSummary(List.of(systems));
        Document page = new Document("", summary.title());
        summary.addTo(page.top());
        return page.markdown();
    }

    @Test
    void aStableSystemGetsAnUpperBoundOnElections() {
        TestedSystem stable = system(point(150, 0, 0, 2000), point(1, 0, 0, 1000));
        assertEquals("The timers of etcd cause no election at up to 150 ms RTT (simulated)", stable.headline());
        assertTrue(stable.evidence().matches("No election occurred at .*30 d .* 0 to 3.69 per month\\)\\."),
                stable.evidence());
    }

    @Test
    void eachThresholdIsTheShortestRttThatShowsTheProblem() {
        TestedSystem failing = system(point(1, 0, 0, 1000), point(50, 0, 0, 3500), point(150, 60, 0, 4000),
                point(300, 9, 0.9, 9000));
        assertEquals(50, failing.series().slowdown().orElseThrow().rtt());
        assertEquals(60, failing.unstable().orElseThrow().electionsPerMonth().value(), 1e-9);
        assertEquals("etcd has spurious elections at 150 ms RTT and cannot keep a leader at 300 ms RTT (simulated)",
                failing.headline());
        assertEquals(failing.headline(), new DistanceSummary(List.of(system(point(300, 0, 0, 1)), failing)).title());
    }

    @Test
    void theFirstScreenNamesThePauseAndThePacketLossThatTriggerElections() {
        TestedSystem sensitive = system(disturbed(8, 0, 0), disturbed(18, 3, 7));
        String screen = firstScreen(sensitive);
        assertTrue(screen.contains("| At 60% (in 7 of 100 minutes) | No election (up to 60% of the time) "
                + "| At 18 ms RTT (in 3 of 100 pauses) |"), screen);
        assertEquals(List.of(4),
                RttCharts.degradedLinks(sensitive).stream().map(chart -> chart.data().rows().size()).toList());
    }

    @Test
    void degradedLinksWithoutAnElectionGetNoChart() {
        TestedSystem robust = system(disturbed(18, 0, 0));
        assertEquals(List.of(), RttCharts.degradedLinks(robust));
        assertTrue(firstScreen(robust).contains("| No election (up to 60%) |"), firstScreen(robust));
        assertEquals(Optional.empty(), system(point(1, 0, 0, 1000)).series().threshold(What.LOSS));
    }

    /** The first release stored a distance as an ordinary sweep, without split-brain or tolerance. */
    @Test
    void storedResultsWithoutDistancesInTheirCellsStillOpen(@TempDir Path directory) throws IOException {
        Path stored = Path.of("src/test/resources/golden-sweep");
        Files.copy(stored.resolve("cells.ndjson"), directory.resolve("cells.ndjson"));
        Files.writeString(directory.resolve("sweep.json"), Files.readString(stored.resolve("sweep.json"))
                .replaceFirst("\"file\" ?: ?\"[^\"]*\"", "\"file\": \"distance\""));

        String page = Files.readString(RoundTripPage.write(directory));

        assertTrue(page.contains("id=\"distance-time-to-leader\""), page);
        assertTrue(page.matches("(?s).*>Split-brain</h3>\\s*<p>Not measured\\..*"), page);
    }

    @Test
    void theNameOfAnotherFaultIsNoLinkDegradation() {
        assertEquals(Optional.of(new LinkTrouble(What.SLOW, 3)), LinkTrouble.of(new LinkTrouble(What.SLOW, 3).fault()));
        assertEquals(Optional.empty(), LinkTrouble.of("pause"));
        assertEquals(Optional.empty(), LinkTrouble.of("slow"));
    }

    @Test
    void etcdsLimitFollowsItsTimeoutAndOpenBaoBorrowsVaults() {
        assertEquals(200, VendorLimit.of(new Setting("etcd", TIMEOUTS)).orElseThrow().rtt());
        assertEquals("HashiCorp’s limit for Vault",
                VendorLimit.of(new Setting("openbao", TIMEOUTS)).orElseThrow().label());
        assertEquals(50, VendorLimit.of(new Setting("consul", TIMEOUTS)).orElseThrow().rtt());
        assertEquals(Optional.empty(), VendorLimit.of(new Setting(Cell.OWN, TIMEOUTS)));
    }
}
