package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches for the load of a store with a planted capacity, and then measures a planted outage at that load. */
class LoadSearchTest {
    private static final long SECOND = Plant.SECOND;
    private static final long OUTAGE = 8 * SECOND;

    @TempDir
    private Path folder;
    private final Map<String, String> given = new HashMap<>(Map.of("systems", "etcd", "watch", "1s"));
    private String topology = "us-eu-ap";
    private double hostLoad = 0.1;
    private int clusters = 1;
    /** The busy share of the host's CPUs in the first attempt; 0 if it is as in the others. */
    private double coldLoad;
    private double errorShare;
    /** The capacity from the end of the first attempt on; 0 if it never changes. */
    private long warmCapacity;
    private long maxBacklog = 2 * PlantedLimits.DEADLINE;
    private OptionalInt limitedClient = OptionalInt.empty();
    private int readings;
    private Facts facts;

    /** Each attempt reads the ticks at its start and at its end. */
    private CpuTicks ticks(VirtualCluster cluster) {
        if (++readings == 2 && warmCapacity > 0) {
            cluster.plant(warmCapacity, 3600, hostLoad);
        }
        double busy = readings <= 2 && coldLoad > 0 ? coldLoad : hostLoad;
        return new CpuTicks(cluster.now(), (long) (cluster.now() * (1 - busy)), 0, 0);
    }

    private Plan.CellPlan plan() {
        return Plan.of(new RunProperties(given).decision(1)).cells().get(0);
    }

    private SustainedLoad search(long capacity) throws IOException {
        return search(capacity, capacity);
    }

    private SustainedLoad search(long capacity, long capacityInTrial) throws IOException {
        RunConfig config = new RunProperties(given).decision(1);
        VirtualCase spec = new VirtualCase(1, new Plant(Behavior.DOWN, Plant.Symptom.ERROR, OUTAGE, 0, 0),
                VirtualCase.Style.LEADER, topology, TrialKind.KILL, false, Workload.Kind.MIXED, 1);
        Plan.CellPlan plan = plan();
        Trials planned = plan.in(spec.world());
        SustainedLoad found;
        try (RunWriter writer = new RunWriter(folder.resolve("run"),
                spec.header(plan.cell(), Map.of(TrialKind.KILL, 1), config.objectives()));
                VirtualCluster cluster = new VirtualCluster(spec, writer::accept, line -> {})) {
            cluster.plant(capacity, 3600, hostLoad);
            cluster.store().limits.plantErrors(errorShare);
            cluster.store().limits.plantFreeMisses();
            cluster.store().limits.plantBacklog(maxBacklog);
            limitedClient.ifPresent(cluster.store().limits::limitOnly);
            found = new LoadSearch(cluster, planned,
                    () -> ticks(cluster))
                    .run(plan.cell(), clusters);
            writer.accept(found);
            cluster.store().limits.plantErrors(0);
            cluster.plant(capacityInTrial, 3600, hostLoad);
            cluster.advanceTo(cluster.now() + 10 * SECOND);
            Trials trials = LoadLevel.of(found).applyTo(planned);
            cluster.trial("t1");
            TrialResult result = trials.fault(TrialKind.KILL, "t1").run(cluster, new Streams(1));
            result.faults(cluster, "t1").forEach(writer::accept);
            writer.accept(result.record(cluster, "t1", plan.cell(), TrialKind.KILL, List.of(), 1, OUTAGE));
        }
        Schemas.check("measurements", folder.resolve("run/measurements.ndjson"));
        facts = new Facts(Analysis.of(RunReader.read(folder.resolve("run"))));
        return found;
    }

    private List<String> findings() {
        return FindingList.of(facts, Optional.empty()).entries().stream().map(FindingList.Entry::finding)
                .filter(finding -> finding.id().endsWith("/low-capacity")).map(finding -> finding.evidence()).toList();
    }

    @ParameterizedTest
    @CsvSource({"0, 5, 5", "200, 5, 5", "50, 2, 1", "30, 2, 1", "15, 1, 0.2", "10, 0.5, 0.1", "4, 0.25, 0.1"})
    void theHighestLoadWithinTheCapacityIsChosen(long capacity, double probes, double clients) throws IOException {
        SustainedLoad found = search(capacity);

        assertThat(new LoadLevel(found.probeRate(), found.clientRate())).isEqualTo(new LoadLevel(probes, clients));
        assertThat(findings()).hasSize(probes < 5 ? 1 : 0);
        assertThat(facts.figures(found.cell()).disruptions().interval()).isEqualTo(Math.round(SECOND / probes));
        assertThat(facts.figures(found.cell()).writeDowntime(TrialKind.KILL).longest())
                .isBetween(OUTAGE - Math.round(SECOND / probes), OUTAGE + SECOND + Math.round(SECOND / probes));
    }

    @ParameterizedTest
    @CsvSource({"0.1, 2, 2", "0.95, 1, 2", "0.95, 2, 1", "0.95, 4, 0.5", "0.95, 16, 0.25"})
    void clustersShareALoadThatTheHostHasLimited(double busy, int atOnce, double probes) throws IOException {
        hostLoad = busy;
        clusters = atOnce;

        assertThat(search(50).probeRate()).isEqualTo(probes);
    }

    /** A failover can move the database away from the leader, which lowers the capacity by a third. */
    @Test
    void theLoadAlsoFitsAfterAFailover() throws IOException {
        SustainedLoad found = search(5, 3);

        assertThat(facts.figures(found.cell()).writeDowntime(TrialKind.KILL).longest()).isLessThan(2 * OUTAGE);
        assertThat(facts.figures(found.cell()).disruptions().slowPeriods()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, 0.25", "7, 0.5"})
    void theBacklogOfTheFirstAttemptFailsNoLowerLoad(long capacity, double probes) throws IOException {
        maxBacklog = 3600 * SECOND;

        assertThat(search(capacity).probeRate()).isEqualTo(probes);
        assertThat(findings()).singleElement().asString().doesNotContain("No load passed");
    }

    /** At 30 requests a second from each region, nine tenths of all requests are still served. */
    @ParameterizedTest
    @CsvSource({"23, 2", "40, 5"})
    void everyRegionMustSustainTheLoad(long capacity, double probes) throws IOException {
        limitedClient = OptionalInt.of(2);

        assertThat(search(capacity).probeRate()).isEqualTo(probes);
    }

    @Test
    void aLaggingRegionIsNamedBesideTheTotals() throws IOException {
        limitedClient = OptionalInt.of(2);
        SustainedLoad.Attempt first = search(23).attempts().get(0);

        assertThat(first.sent()).as("3 s at 90 a second").isEqualTo(270);
        assertThat(first.served()).isGreaterThan(230);
        assertThat(findings()).singleElement().asString().contains("Requests from ap-northeast-1 fell behind.");
    }

    @Test
    void aStoreThatSustainsNoLoadSaysSo() throws IOException {
        assertThat(search(1, 0).probeRate()).isEqualTo(0.25);
        assertThat(findings()).singleElement().asString().contains("at 90", "No load passed", "resolution of 4");
    }

    @Test
    void steadyErrorsAreNoOverload() throws IOException {
        errorShare = 0.3;

        assertThat(search(0).probeRate()).isEqualTo(5);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aSaturatedHostIsNoFindingAgainstTheProduct() throws IOException {
        hostLoad = 0.95;

        assertThat(search(30).probeRate()).isEqualTo(2);
        assertThat(findings()).isEmpty();
        assertThat(TimelineText.warnings(facts)).anyMatch(warning -> warning.contains("CPUs were saturated"));
    }

    /** The search itself sends up to 90 requests a second. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"200, 42, 0.1, CONFIRMED", "50, 42, 0.1, CONFIRMED", "30, 42, 0.1, MISSED", "200, 150, 0.1, CONFIRMED",
            "110, 150, 0.1, MISSED", "30, 42, 0.95, UNDECIDED", "200, 900, 0.1, MISSED",
            "200, 9000, 0.1, NOT_MEASURED"})
    void onlyTheStatedLoadOnAnIdleHostCanMissThatObjective(long capacity, String stated, double busy, Outcome outcome)
            throws IOException {
        given.put("objective.load", stated);
        hostLoad = busy;

        Cell cell = search(capacity).cell();
        Evaluation evaluation = facts.evaluation().of(cell);

        assertThat(evaluation.result(Criterion.LOAD)).get().extracting(CriterionResult::outcome).isEqualTo(outcome);
        assertThat(evaluation.status() == Status.MISSES_OBJECTIVE).isEqualTo(outcome == Outcome.MISSED);
        assertThat(facts.analysis.exitCode()).as("not enforced").isNotEqualTo(3);
        assertThat(Report.write(facts.analysis, folder)).content()
                .contains("oad served ≥ " + Numbers.count(Long.parseLong(stated)) + "/s");
    }

    @ParameterizedTest
    @CsvSource({"0.7, 1, 5", "0.3, 2, 5", "0.7, 2, 2"})
    void clustersThatTogetherExceedTheHostKeepTheStatedLoadWithFewerProbes(double busy, int atOnce, double probes)
            throws IOException {
        given.put("objective.load", "15");
        hostLoad = busy;
        clusters = atOnce;
        SustainedLoad found = search(200);

        assertThat(new LoadLevel(found.probeRate(), found.clientRate())).isEqualTo(new LoadLevel(probes, 5));
        assertThat(findings()).isEmpty();
    }

    /** After the failover, the store still carries the stated 15 requests a second, but not 12 probes besides. */
    @Test
    void probesDoNotOverloadAStoreThatWasNotCheckedWithItsWorstLeader() throws IOException {
        given.put("objective.load", "15");
        topology = "three-az";
        given.put("regions", topology);
        SustainedLoad found = search(45, 20);

        assertThat(facts.figures(found.cell()).writeDowntime(TrialKind.KILL).longest()).isLessThan(2 * OUTAGE);
        assertThat(LoadLevel.of(found)).isEqualTo(new LoadLevel(1, 5, true));
    }

    /** The check sends twice the load, so one cluster's trials need half of {@code busy}. */
    @ParameterizedTest
    @CsvSource({"200, 0.7, 2, 5", "200, 0.3, 4, 5", "200, 0.7, 4, 2", "200, 0.7, 16, 0.5", "50, 0.7, 4, 1"})
    void clustersWithoutAStatedLoadAlsoLeaveRoomForEachOther(long capacity, double busy, int atOnce, double probes)
            throws IOException {
        hostLoad = busy;
        clusters = atOnce;

        assertThat(search(capacity).probeRate()).isEqualTo(probes);
    }

    @Test
    void theWarmUpOfTheFirstAttemptLowersNoLoad() throws IOException {
        coldLoad = 0.7;
        clusters = 4;

        assertThat(search(200).probeRate()).isEqualTo(5);
    }

    @Test
    void aGivenRateIsNeverLowered() throws IOException {
        given.put("probe.rate", "1");
        SustainedLoad found = search(18);
        assertThat(new LoadLevel(found.probeRate(), found.clientRate())).isEqualTo(new LoadLevel(1, 1));

        given.put("client.rate", "7");
        assertThat(LoadLevel.choices(plan().in(World.load("us-eu-ap")))).containsExactly(new LoadLevel(1, 7));
    }

    @Test
    void onlyRunsWithProbesSearch() {
        World world = World.load("us-eu-ap");
        assertThat(LoadLevel.choices(Plan.of(new RunProperties(given).run(1)).cells().get(0).in(world))).hasSize(5);

        given.remove("systems");
        given.put("deployments", "stretched");
        assertThat(LoadLevel.choices(plan().in(world))).hasSize(5).endsWith(new LoadLevel(5, 5));

        given.put("probe.rate", "none");
        assertThat(LoadLevel.choices(plan().in(world))).containsExactly(new LoadLevel(0, 1));
    }

    @Test
    void aFirstAttemptThatFailedOnASaturatedHostIsRepeatedBeforeTheSlowSearch() throws IOException {
        hostLoad = 0.95;
        warmCapacity = 1000;

        SustainedLoad found = search(40, 1000);

        assertThat(found.attempts()).extracting(SustainedLoad.Attempt::sustained).containsExactly(false, true);
        assertThat(found.limit()).isEmpty();
    }
}
