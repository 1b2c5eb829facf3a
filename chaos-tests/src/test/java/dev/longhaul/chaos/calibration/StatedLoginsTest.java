package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A study's logins against a store in virtual time: the check of the load, and then a leader kill. */
class StatedLoginsTest {
    private static final long SECOND = Plant.SECOND;
    private static final String A_THIRD = "{reads: 9/s, writes: 3/s, logins: 6/s}";
    private static final Episode FAILOVER = new Episode(Effect.DOWN, Anchor.FAULT, 1, 0, 2 * SECOND);
    private static final VirtualCase SPEC = new VirtualCase(1,
            new Plant(Behavior.HEALTHY, Plant.Symptom.ERROR, 0, 0, 0), VirtualCase.Style.LEADER, "us-eu-ap",
            TrialKind.KILL, false, Workload.Kind.MIXED, 1);

    @TempDir
    private Path folder;
    private boolean logsIn = true;
    private Consumer<VirtualCluster> beforeTrial = _ -> {};
    private Analysis analysis;

    private RunConfig study(String load, String candidates) throws IOException {
        Path file = Files.writeString(folder.resolve("study.yaml"),
                "topology: us-eu-ap\nload: " + load + "\nobjectives: {rto: 10s}\ncandidates: " + candidates + "\n");
        return new RunProperties(Map.of("study", file.toString(), "watch", "1s")).decision(1);
    }

    private Assessment run(String load, Episode... episodes) throws IOException {
        RunConfig config = study(load, "{Store: etcd}");
        Plan.CellPlan plan = Plan.of(config).cells().getFirst();
        Trials planned = plan.in(SPEC.world());
        List<RunLine> lines = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(SPEC, lines::add, _ -> {})) {
            cluster.logsIn = logsIn;
            cluster.run(Program.of(episodes));
            SustainedLoad found = new LoadSearch(cluster, planned,
                    () -> new CpuTicks(cluster.now(), cluster.now(), 0, 0)).run(plan.cell(), 1);
            lines.add(found);
            beforeTrial.accept(cluster);
            Trials trials = LoadLevel.of(found).applyTo(planned);
            cluster.trial("t1");
            TrialResult result = trials.fault(TrialKind.KILL, "t1").run(cluster, new Streams(1));
            cluster.trial("");
            lines.addAll(result.faults(cluster, "t1"));
            lines.add(result.record(cluster, "t1", plan.cell(), TrialKind.KILL, List.of(), 1,
                    trials.cap(TrialKind.KILL)));
            ProbeWatch.readAllBack(cluster);
        }
        RunHeader header = SPEC.header(plan.cell(), Map.of(TrialKind.KILL, 1), config.objectives());
        SystemRecord system = header.systems().getFirst().withRouting(Routing.LEADER,
                new SystemRecord.Clients(true, logsIn, config.workload().mix().loginShare()));
        analysis = Analysis.of(ProgramRun.collect(header.withSystems(List.of(system), Map.of()), lines));
        return analysis.evaluation().assessments().getFirst();
    }

    private static CriterionResult result(Assessment found, Criterion criterion) {
        return found.evaluation().result(criterion).orElseThrow();
    }

    private String page() throws IOException {
        Report.write(analysis, folder);
        return Files.readString(folder.resolve("decision.html")).replaceAll("<[^>]*>", " ")
                .replaceAll("[\\s\\u00a0]+", " ");
    }

    /** The final reads follow the heal. */
    private boolean duringTrial(long time) {
        TrialRecord trial = analysis.run().trials().getFirst();
        return trial.t() <= time && time < trial.phases().to();
    }

    private long logins() {
        return analysis.run().probes().stream()
                .filter(probe -> probe.kind() == Probe.Kind.LOAD_LOGIN && duringTrial(probe.t())).count();
    }

    private long requests(boolean writes) {
        return analysis.run().operations().stream()
                .filter(request -> request.writes() == writes && duringTrial(request.t())).count();
    }

    @Test
    void thePlanNamesTheLoginsAndTheCandidatesWithoutThem() throws IOException {
        RunConfig config = study("{reads: 30/s, writes: 3/s, logins: 2/s}", "{OpenBao: stretched, Plain: etcd}");

        assertThat(config.objectives()).containsEntry(Criterion.LOAD.key(), 35L);
        assertThat(new PlanText(config).whole())
                .contains("Load: 30 reads, 3 writes and 2 logins a second. Without a login in its file, a write"
                        + " replaces each: Plain" + System.lineSeparator());
    }

    @Test
    void loginsAreAThirdOfTheLoadAndHaveTheLatencyOfTheFarthestSite() throws IOException {
        Assessment found = run(A_THIRD, FAILOVER);

        assertThat((double) logins() / (logins() + requests(true) + requests(false))).isBetween(0.27, 0.39);
        assertThat(result(found, Criterion.LOAD).met()).isTrue();
        assertThat(result(found, Criterion.RTO).met()).isTrue();
        assertThat(found.figures().get(Figures.LOGIN_LATENCY).times().median().orElseThrow().value())
                .isEqualTo(SPEC.world().roundTrip(LinkId.client(2, 0)));
        assertThat(page()).contains("Login latency");
    }

    @Test
    void aStoreInWhichOnlyLoginsFailMissesTheRto() throws IOException {
        long outage = 25 * SECOND;

        Assessment found = run(A_THIRD, FAILOVER, new Episode(Effect.LOGINS_DOWN, Anchor.FAULT, 1, 0, outage));

        assertThat(result(found, Criterion.RTO).missed()).isTrue();
        // Each region sends a login probe every 3 s.
        assertThat(found.figures().get(Figures.LOGIN_DOWNTIME).times().longest()).isBetween(10 * SECOND, outage);
        assertThat(found.figures().writeDowntime(TrialKind.KILL).longest()).isLessThan(3 * SECOND);
        assertThat(page()).contains("logins");
    }

    @Test
    void aStoreThatFailsItsFewLoginsDoesNotCarryTheLoad() throws IOException {
        Assessment found = run("{reads: 60/s, writes: 3/s, logins: 2/s}",
                new Episode(Effect.LOGINS_DOWN, Anchor.START, 0, 0, 3600 * SECOND));

        assertThat(result(found, Criterion.LOAD).missed()).isTrue();
    }

    @Test
    void aStoreWithoutALoginGetsAWriteForEach() throws IOException {
        logsIn = false;

        Assessment found = run(A_THIRD, FAILOVER);

        assertThat(logins()).isZero();
        assertThat((double) requests(true) / (requests(true) + requests(false))).isBetween(0.42, 0.58);
        assertThat(result(found, Criterion.LOAD).met()).isTrue();
        assertThat(page()).contains("No login", "a write replaced each");
    }

    @Test
    void theLossOfLonghaulsOwnRoleIsNoOutage() throws IOException {
        beforeTrial = cluster -> cluster.login.useUpAt(cluster.now() + 8 * SECOND);

        Assessment found = run(A_THIRD, FAILOVER);

        assertThat(result(found, Criterion.RTO).missed()).isFalse();
        assertThat(found.figures().get(Figures.LOGIN_DOWNTIME).measured()).isFalse();
    }
}
