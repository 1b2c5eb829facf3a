package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.figure.Impacts;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.safety.answer.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the application's real clients, trials and reports against planted limits, in virtual time. */
class ApplicationCalibrationTest {

    private static final long SECOND = Plant.SECOND;
    private static final Plant HEALTHY = new Plant(Behavior.HEALTHY, Plant.Symptom.ERROR, 0, 0, 0);
    private static final Plant OUTAGE = new Plant(Behavior.DOWN, Plant.Symptom.ERROR, 8 * SECOND, 0, 0);
    private static final String PATIENT = "app.mix=read,keep-alive app.timeout=60s app.backoff=linear:1s ";

    @TempDir
    private Path folder;
    private long capacity;
    private long maxTtl = 3600;
    private double hostLoad = 0.1;
    private int runs;
    private Consumer<VirtualCluster> setUp = cluster -> {};
    private Analysis analysis;

    /** Runs one trial with the operations and the client policy of etcd. */
    private ApplicationFigures run(Plant plant, TrialKind kind, String properties) throws IOException {
        Map<String, String> given = new HashMap<>(Map.of("systems", "etcd", "regions", "us-eu-ap", "client.rate", "1",
                "suites", kind.measuresApplication() ? "Throughput" : "TimeToLeader"));
        Stream.of(properties.split(" ")).map(one -> one.split("=", 2)).forEach(one -> given.put(one[0], one[1]));
        RunConfig config = new RunProperties(given).run(1);
        VirtualCase spec = new VirtualCase(1, plant, VirtualCase.Style.LEADER, "us-eu-ap", kind, false,
                Workload.Kind.MIXED, 1);
        Plan.CellPlan plan = Plan.of(config).cells().get(0);
        Trials trials = plan.in(spec.world());
        Path directory = folder.resolve("run" + ++runs);
        try (RunWriter writer = new RunWriter(directory,
                spec.header(plan.cell(), Map.of(kind, 1), config.objectives()));
                VirtualCluster cluster = new VirtualCluster(spec, writer::accept, line -> {})) {
            cluster.plant(capacity, maxTtl, hostLoad);
            setUp.accept(cluster);
            cluster.trial("t1");
            TrialResult result = trials.fault(kind, "t1").run(cluster, new Streams(1));
            result.faults(cluster, "t1").forEach(writer::accept);
            writer.accept(result.record(cluster, "t1", plan.cell(), kind, List.of(), 1, trials.cap(kind)));
        }
        Schemas.check("measurements", directory.resolve("measurements.ndjson"));
        analysis = Analysis.of(RunReader.read(directory));
        return ApplicationFigures.of(analysis.run(), plan.cell());
    }

    /** Returns runs in which the store's limits make each figure of the application bad. */
    static List<Analysis> badRuns(Path directory) throws IOException {
        ApplicationCalibrationTest store = new ApplicationCalibrationTest();
        store.folder = directory;
        store.fault(OUTAGE, "app.ttl=5s");
        Analysis outage = store.analysis;
        store.capacity = 17;
        store.search("app.p99=1s");
        Analysis slow = store.analysis;
        store.run(HEALTHY, TrialKind.OPERATIONS, "app.p99=1s");
        return List.of(outage, slow, store.analysis);
    }

    private Capacity search(String properties) throws IOException {
        return run(HEALTHY, TrialKind.THROUGHPUT, properties).capacities().get(0);
    }

    private Impacts fault(Plant plant, String properties) throws IOException {
        return run(plant, TrialKind.KILL, "app.rate=60 " + properties).impacts();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"17, 1s", "141, 1s", "423, 500ms", "607, 10s", "2127, 1s"})
    void aPlantedCapacityIsFound(long planted, String p99) throws IOException {
        capacity = planted;
        Capacity found = search("app.p99=" + p99);
        System.out.println("Planted capacity " + planted + "/s, found " + found.rate() + "/s");
        assertThat(found.rate()).isCloseTo(planted, withinPercentage(10));
        assertThat(found.limit()).isEqualTo(Capacity.Limit.CLUSTER);
    }

    private void reject(int status, OptionalLong retryAfter) {
        setUp = setUp.andThen(cluster -> cluster.rejection = Optional
                .of(new Answer(Answer.Kind.REFUSED, 0, Belief.NOBODY, 0, "").ofHttp(status, retryAfter)));
    }

    @ParameterizedTest
    @CsvSource({"1200, 0.1", "1200, 0.95", "40, 0.95"})
    void aRateLimitIsTheProductsLimitWhateverItsBurstAndTheHostsLoad(double burst, double busy) throws IOException {
        hostLoad = busy;
        setUp = cluster -> cluster.store().limits.plantQuota(120, burst);
        reject(429, OptionalLong.empty());

        Capacity found = search("objective.throughput=200");

        assertThat(found.rate()).isCloseTo(120, withinPercentage(10));
        assertThat(found.limit()).isEqualTo(Capacity.Limit.REJECTIONS);
        assertThat(Summary.of(analysis).replaceAll("\\s+", " ")).contains("with status 429", "200/s: missed")
                .doesNotContain("did not recover");
    }

    @ParameterizedTest
    @CsvSource({"429, 5, -1, false", "412, 5, -1, false", "429, 1, -1, true", "429, 1, 9, false"})
    void aRejectionIsRetriedAsOpenBaosClientDoes(int status, int retries, long retryAfter, boolean fails)
            throws IOException {
        reject(status, retryAfter < 0 ? OptionalLong.empty() : OptionalLong.of(retryAfter * SECOND));

        Impacts seen = fault(OUTAGE, "systems=openbao timeouts=1000-2000 app.mix=write app.retries=" + retries);

        assertThat(seen.failed().count() > 0).isEqualTo(fails);
        assertThat(seen.rejected()).isEmpty();
    }

    @Test
    void rejectionsThatAreNeverRetriedGetNoAdviceToRetry() throws IOException {
        reject(400, OptionalLong.empty());

        Impacts seen = fault(OUTAGE, "systems=openbao timeouts=1000-2000 app.mix=write app.retries=5");

        assertThat(seen.failed().count()).isCloseTo(8 * 60, withinPercentage(2));
        assertThat(new ApplicationText(new Facts(analysis)).advice()).singleElement().asString()
                .contains("with status 400", "more retries would not help").doesNotContain("retry budget");
    }

    @ParameterizedTest
    @CsvSource({"5s, 30", "20s, 0"})
    void aLeaseThatTheStoreExtendsIsLostIfTheClientGivesItUp(String ttl, long lost) throws IOException {
        setUp = cluster -> cluster.store().limits.extendLeases();

        assertThat(fault(OUTAGE, "app.ttl=" + ttl).expired().count()).isEqualTo(lost);
    }

    @Test
    void theRateCapEndsTheSearchWithALowerBound() throws IOException {
        Capacity found = search("app.max-rate=130");
        assertThat(found.steps()).map(Measurement.LoadStep::rate).containsExactly(50L, 100L, 130L, 130L);
        assertThat(found.limit()).isEqualTo(Capacity.Limit.RATE_CAP);
        assertThat(Summary.of(analysis)).contains("over 130/s (limit: rate cap)");
    }

    @ParameterizedTest
    @CsvSource({"THROUGHPUT, throughput=100, 0.1, met, 0", "THROUGHPUT, throughput=300, 0.1, missed, 3",
            "THROUGHPUT, throughput=300, 0.95, undecided, 2", "OPERATIONS, throughput=1, 0.1, not measured, 2",
            "OPERATIONS, latency=1s, 0.1, met, 0", "OPERATIONS, latency=100ms, 0.1, missed, 3"})
    void allOutputsAgreeOnAnObjectiveAndABusyHostMissesNone(TrialKind kind, String objective, double busy,
            String outcome, int exitCode) throws IOException {
        capacity = 200;
        hostLoad = busy;
        run(HEALTHY, kind, "objective." + objective);
        Path report = Report.write(analysis, analysis.run().directory());
        Schemas.check("metrics", report.resolveSibling("metrics.json"));
        assertThat(analysis.exitCode()).isEqualTo(exitCode);
        assertThat(Summary.of(analysis)).contains("s: " + outcome);
        assertThat(report).content().contains("<small>" + outcome + "</small>");
        assertThat(report.resolveSibling(PageFiles.DECISION)).content().contains("<small>" + outcome + "</small>");
        assertThat(Files.readString(report.resolveSibling("junit.xml")).contains("<failure")).isEqualTo(exitCode == 3);
    }

    @Test
    void aPlantedLatencyIsFoundInEachRegionAndCountedInRoundTrips() throws IOException {
        long rtt = World.load("us-eu-ap").roundTrip(LinkId.nodes(0, 1));
        ApplicationFigures figures = run(new Plant(Behavior.FIXED_LATENCY, Plant.Symptom.ERROR, 3 * rtt, 0, 0),
                TrialKind.OPERATIONS, "app.operations=lease");
        assertThat(figures.latencies()).hasSize(7).allSatisfy(one -> {
            assertThat(one.requests().succeeded()).isCloseTo(one.mode() == Measurement.Latency.Mode.ALONE ? 21 : 100,
                    within(1L));
            assertThat(one.requests().p50()).isCloseTo(
                    3 * rtt + (one.mode() == Measurement.Latency.Mode.NEW_CONNECTION ? 2 : 1) * one.leaderRtt(),
                    withinPercentage(1));
        });
        assertThat(figures.roundTrips(figures.nearest().get(0))).contains(new ApplicationFigures.RoundTrips(3, true));
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 7, 10})
    void aPlantedTtlIsFound(long planted) throws IOException {
        maxTtl = planted;
        ApplicationFigures figures = run(HEALTHY, TrialKind.OPERATIONS, "app.ttl=12s app.operations=keep-alive");
        assertThat(figures.latencies()).allMatch(one -> one.requests().failed() == 0);
        assertThat(figures.lines(Measurement.Expiry.class))
                .singleElement().satisfies(life -> {
                    assertThat(planted * SECOND).isBetween(life.alive(), life.expired());
                    assertThat(life.expired()).isCloseTo(life.alive(), withinPercentage(10));
                });
    }

    @Test
    void aHealthyStoreRaisesNoFinding() throws IOException {
        Impacts seen = fault(HEALTHY, "app.ttl=2s");
        assertThat(seen.failed().total()).isGreaterThan(50);
        assertThat(seen.expired().total()).isEqualTo(30);
        assertThat(List.of(seen.failed().count(), seen.expired().count(), seen.backlog().times().longest()))
                .containsOnly(0L);
        assertThat(seen.watchSilence().times().longest()).isLessThan(SECOND);
        assertThat(new ApplicationText(new Facts(analysis)).warnings()).isEmpty();
    }

    @Test
    void anOutageFailsTheRequestsAndLeasesThatCannotOutlastIt() throws IOException {
        assertThat(fault(OUTAGE, "systems=consul app.retries=0").failed().count()).isCloseTo(8 * 60,
                withinPercentage(2));
        Impacts seen = fault(OUTAGE, "app.retries=0 app.ttl=5s");
        assertThat(seen.expired().count()).isEqualTo(30);
        assertThat(List.of(seen.retryBudget(), seen.backlog(), seen.watchSilence()))
                .allSatisfy(figure -> assertThat(figure.times().longest()).isBetween(8 * SECOND, 9 * SECOND));
    }

    @Test
    void theAdvisedRetriesAndTtlSurviveTheSameOutageAndClearlyLessDoesNot() throws IOException {
        Impacts first = fault(OUTAGE, PATIENT + "app.retries=2 app.ttl=5s");
        long retries = first.of(Measurement.Impact::retriesNeeded).getMax();
        long ttl = first.minimumTtl().times().longest() / SECOND;
        Impacts advised = fault(OUTAGE, PATIENT + "app.retries=" + retries + " app.ttl=" + ttl + "s");
        assertThat(List.of(advised.failed().count(), advised.expired().count())).containsOnly(0L);
        Impacts less = fault(OUTAGE, PATIENT + "app.retries=" + (retries - 1) + " app.ttl=" + ttl * 6 / 10 + "s");
        assertThat(List.of(less.failed().count(), less.expired().count())).doesNotContain(0L);
    }

    @Test
    void retriesSaveARequestThatHangsOnlyWithATimeoutPerAttempt() throws IOException {
        Plant silent = new Plant(Behavior.DOWN, Plant.Symptom.SILENCE, 4 * SECOND, 0, 0);
        assertThat(fault(silent, PATIENT + "app.retries=9").failed().count()).isGreaterThan(150);
        assertThat(new ApplicationText(new Facts(analysis)).advice().get(0)).contains("timeout per attempt");
        assertThat(fault(silent, PATIENT + "app.retries=9 app.attempt-timeout=1s").failed().count()).isZero();
    }

    @Test
    void eachRetryOfAWriteIsANewOperationForTheCheckers() throws IOException {
        fault(OUTAGE, "systems=consul timeouts=1000-2000 app.mix=write app.retries=2");
        List<Operation> attempts = analysis.run().operations().stream()
                .filter(one -> one.key().contains("-app-") && one.writes()).toList();
        assertThat(attempts).map(Operation::value).doesNotHaveDuplicates();
        // Five writes a second are sampled, and those of the first 6 s fail three times.
        assertThat(attempts).filteredOn(Operation::failed).hasSizeGreaterThan(80);
        assertThat(analysis.safety().answer()).isEqualTo(CheckResult.Answer.OK);
    }

    /** The probes would otherwise report the loss. */
    @Test
    void theCheckersFindAWriteThatIsLostUnderLoad() throws IOException {
        fault(new Plant(Behavior.DROPS_LAST_WRITES, Plant.Symptom.ERROR, 0, 0, 200), "app.mix=write probe.rate=none");
        assertThat(analysis.safety().violations()).anyMatch(one -> one.toString().contains("-app-"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3, 1", "0, 0"})
    void aRetryStormIsNamedOnlyIfRetriesKeepTheStoreOverloaded(int retries, long storms) throws IOException {
        capacity = 400;
        Impacts seen = fault(OUTAGE, PATIENT + "app.rate=50% app.retries=" + retries);
        assertThat(seen.of(Measurement.Impact::rate).getMax()).isCloseTo(200, withinPercentage(10));
        assertThat(seen.trials(one -> one.storm() > 0)).isEqualTo(storms);
        assertThat(Summary.of(analysis).contains("retry storm")).isEqualTo(storms > 0);
    }

    @Test
    void anIsolatedRegionDoesNotRaiseTheAdvice() throws IOException {
        ApplicationFigures figures = run(HEALTHY, TrialKind.REGION_LOSS, "app.rate=60");
        assertThat(figures.impacts(TrialKind.REGION_LOSS, true).retryBudget().times().longest()).isGreaterThan(SECOND);
        assertThat(figures.impacts().retryBudget().times().longest()).isLessThan(SECOND);
    }

    @Test
    void aRateAboveTheCapacityInjectsNoFault() throws IOException {
        capacity = 100;
        assertThat(fault(HEALTHY, "app.rate=120").trials()).isZero();
        assertThat(analysis.run().faults()).isEmpty();
        assertThat(analysis.run().trials().get(0).reason()).contains("could not sustain 120 requests per second");
    }

    @ParameterizedTest
    @CsvSource({"app.max-rate=62, the rate cap", "app.rate=50% app.p99=50ms, no rate met the limits"})
    void theUsersLimitsAreNotBlamedOnTheCluster(String properties, String reason) throws IOException {
        assertThat(fault(HEALTHY, properties).trials()).isZero();
        assertThat(analysis.run().trials().get(0).reason()).contains(reason);
    }
}
