package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.Survival.Outcome;
import dev.longhaul.chaos.trial.SiteFailureTrial;
import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivalTest {
    private static final int TRIALS = 7;

    @TempDir
    private Path directory;

    private Survival survival(String yaml) {
        return Survival.of(Topologies.load(directory, yaml), 1, TRIALS);
    }

    private static Outcome outcome(Survival survival, Failure failure) {
        return survival.outcomes().stream().filter(one -> one.failure().equals(failure)).findFirst().orElseThrow();
    }

    private static double millis(Sample sample) {
        return sample.median().orElseThrow().value() / 1e6;
    }

    private AdviceReport report(String yaml) {
        return Reports.of(Topologies.load(directory, yaml), false);
    }

    private static Survival survival(AdviceReport report) {
        return report.topologies.get(0).simulation().orElseThrow().survival();
    }

    @Tag("long")
    @Test
    void theAdviceStartsWithTheSiteWhoseLossStopsWrites() {
        AdviceReport report = report(Topologies.THREE_AND_TWO);
        Survival survival = survival(report);

        assertThat(Reports.console(report)).contains("(assumed). Writes stop if main is lost.",
                "no number of nodes helps", "move 1 voter from main to a third site");
        assertThat(Reports.text(report.page())).contains(LayoutText.MANUAL, "main / second only main",
                "no until it returns", "RTTs (assumed), no jitter, no latency spikes, no packet loss.");
        List<Optional<Sample>> downtimes = outcome(survival, Failure.site("second")).downtimes();
        assertThat(millis(downtimes.get(0).orElseThrow())).isBetween(900.0, 2000.0);
        assertThat(millis(downtimes.get(1).orElseThrow())).isBetween(5000.0, 15_000.0);
        String page = report.page().markdown();
        assertThat(page.substring(0, page.indexOf("\n## ")).replace("|", " ").replace("---", " ").split("\\s+"))
                .hasSizeLessThan(350);
    }

    @Tag("long")
    @Test
    void writesWaitForTheSatelliteWhileADataCenterIsDown() {
        Survival survival = survival(Topologies.SATELLITE);

        assertThat(millis(outcome(survival, Failure.NONE).latencies().get(0).sample())).isBetween(20.0, 22.0);
        Outcome lost = outcome(survival, Failure.site("dc1"));
        assertThat(lost.latencies()).extracting(Survival.Latency::leader).containsExactly("dc2", "ship");
        assertThat(millis(lost.latencies().get(0).sample())).isBetween(594.0, 596.0);
        assertThat(millis(lost.latencies().get(1).sample())).isBetween(1184.0, 1186.0);
        assertThat(new SurvivalText(survival).headline()).isEqualTo("The cluster survives the loss of any one site");
        assertThat(Reports.text(Reports.of(survival.world(), false).page()))
                .contains("dc1 / dc2 dc1 or dc2", "with the leader in dc1 is 12.3 ms to 20 ms (mean 16.1 ms).")
                .doesNotContainIgnoringCase("without dc1");
    }

    @Test
    void theShippedFiguresOfCloudSitesCountAsMeasured() {
        World sites = CloudSites.topology("aws:us-east-1,aws:eu-west-1,aws:eu-west-1");

        assertThat(new NetworkText(sites).summary())
                .startsWith("Network model: RTTs (measured), jitter (measured), latency spikes (fitted to public");
    }

    @Test
    void twoNodesGetAThirdNodeAndNoTimeouts() {
        World world = Topologies.load(directory, "nodes: [virginia, mumbai]\nroundTrips: {virginia: {mumbai: 190}}\n");

        AdviceReport advice = AdviceReport.of(new AdviceRequest(Optional.empty(), List.of(world), " --regions FILE", 1,
                false, List.of(), any -> List.of()));

        assertThat(String.join(" ", advice.console()).replaceAll("\\s+", " "))
                .contains("Writes stop if virginia or mumbai is lost.", "add 1 voter in a third site")
                .doesNotContain("closer", "--election-timeout");
    }

    @Tag("long")
    @Test
    void nonVotersNeitherDelayWritesNorStopThem() {
        AdviceReport report = report(Topologies.DISTANT_NON_VOTERS + "clients: [main]\n");
        Survival survival = survival(report);

        assertThat(millis(outcome(survival, Failure.NONE).latencies().get(0).sample())).isBetween(4.0, 7.0);
        assertThat(outcome(survival, Failure.site("spare")).downtimes()).hasSize(2).allMatch(Optional::isEmpty);
        assertThat(Reports.console(report)).contains("Writes stop if main is lost.", "quorum 2 of 3 votes",
                "Non-voters do not count.");
        assertThat(Reports.text(report.page())).doesNotContain("leader in spare");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {Topologies.THREE_AND_TWO, Topologies.TWO_TWO_ONE, Topologies.DISTANT_NON_VOTERS,
            "nodes: [a, a, b, b]\nclients: [a, b, office]\nroundTrips: {a: {b: 9, office: 5}, b: {office: 7}}\n",
            "nodes: [a, b, c]\nwitnesses: [1, 2]\nroundTrips: {a: {b: 9, c: 5}, b: {c: 7}}\n",
            "nodes: [a, b, b, b, c]\nwitnesses: [4]\nclients: []\nroundTrips: {a: {b: 9, c: 5}, b: {c: 7}}\n"})
    void theSimulationAgreesWithTheQuorumArithmetic(String yaml) {
        World world = Topologies.load(directory, yaml);
        Layout layout = Layout.of(world);
        List<Failure> failures = new ArrayList<>(Survival.links(layout));
        layout.sites().forEach(site -> failures.add(Failure.site(site)));
        for (Failure failure : failures) {
            for (String leader : layout.sitesWithVoters()) {
                SiteFailureTrial.Result result = new FailureSimulation(world, failure, world.clients(), 1)
                        .trial(ProductFamily.all().get(0).defaultChoice(), leader, 0, 0).orElseThrow();

                assertThat(result.leader().isPresent()).as("%s, leader in %s", failure, leader)
                        .isEqualTo(layout.survives(failure));
                assertThat(result.interrupted()).isEqualTo(!layout.leaders(failure).contains(leader));
            }
        }
    }

    @Test
    void aFailureStopsWithItsThreadLikeAnyOtherSimulation() {
        World world = Topologies.load(directory, Topologies.THREE_AND_TWO);
        FailureSimulation simulation = new FailureSimulation(world, Failure.site("second"), world.clients(), 1);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> simulation.trial(ProductFamily.all().get(0).defaultChoice(), "main", 0, 0))
                    .isInstanceOf(CancellationException.class);
        } finally {
            Thread.interrupted();
        }
    }

    @Tag("long")
    @Test
    void heavyPacketLossIsSimulatedAndCalledOut() {
        World clean = Topologies.load(directory,
                "nodes: [fra, fra, fra]\nclients: [ams]\nroundTrips: {fra: {ams: 41}}\n");
        Survival lossy = Survival.of(
                clean.withLoss(Map.of(new RegionPair("ams", "fra"), 0.4, new RegionPair("fra", "ams"), 0.5)), 1,
                TRIALS);

        assertThat(Reports.console(Reports.of(lossy.world(), false))).contains("between fra and ams loses 70%",
                "Repair the network");
        assertThat(millis(outcome(lossy, Failure.NONE).latencies().get(0).sample())).isGreaterThan(60);
    }

    @Test
    void defaultTimeoutsThatCannotBridgeTheDistanceAreNotCalledSurvival() {
        Survival survival = survival(
                "nodes: [a, b, c]\nclients: [a]\nroundTrips: {a: {b: 5, c: 4000}, b: {c: 4000}}\n");

        SurvivalText text = new SurvivalText(survival);
        assertThat(text.headline()).startsWith("A quorum survives the loss of any one site, but");
        assertThat(text.warnings().get(0)).contains("cluster of etcd does not always keep a leader");
        assertThat(text.sites().get(2).get(2).text()).matches("over 19\\hs");
    }

    @Test
    void aHugeClusterGetsTheArithmeticAlone() {
        World world = Topologies.load(directory, "nodes: [" + String.join(", ", Collections.nCopies(50, "a, b"))
                + ", c]\nroundTrips: {a: {b: 9, c: 5}, b: {c: 7}}\n");

        AdviceReport report = Reports.of(world, false);
        assertThat(Reports.console(report)).contains("quorum 51 of 101 votes", "The cluster survives",
                "Timeouts are not simulated for more than 60");
        assertThat(Reports.text(report.page())).contains("yes not simulated",
                "Failures are not simulated for more than 25");
    }

    @Test
    void siteNamesStayTextAndFitTheConsole() {
        String wide = "Rechenzentrum-Nord-".repeat(5);
        AdviceReport report = report(
                "nodes: ['<script>x', %s]\nroundTrips: {'<script>x': {%1$s: 5}}\n".formatted(wide));

        assertThat(Reports.console(report)).contains("<script>x");
        assertThat(report.console()).allMatch(line -> line.length() <= 120);
        assertThat(report.page().html()).contains("&lt;script&gt;x", "<svg", "5 ms").doesNotContain("<script>x");
    }
}
