package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Goals;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The faults by role, and the brief watch, must hide nothing. In virtual time, three servers (s0 to s2) and three
 * databases (s3 to s5) go through the default plan. The RTO is 10 s.
 */
class RequiredFaultsTest {
    private static final long SECOND = Plant.SECOND;
    private static final Episode FAILOVER = new Episode(Program.Effect.DOWN, Anchor.FAULT, 0, 0, 2 * SECOND);
    private static final Map<String, String> PROPERTIES = Map.of("probe.rate", "5", "objective.rto", "10s",
            "objective.enforce", "on");
    private static final List<RoleRecord> ROLES = List.of(new RoleRecord(List.of("s0", "s1", "s2"), false),
            new RoleRecord(List.of("s3", "s4", "s5"), true));

    @TempDir
    private Path folder;

    static Trials trials(VirtualCase spec, List<ServiceInstance> instances, List<RoleRecord> roles) {
        Trials plain = spec.trials(PROPERTIES);
        return new Trials(plain.timeouts(), plain.world(), plain.clients(), plain.workload(),
                new Traits(Traits.Nodes.PRODUCT, false, false, false, false, true, false, plain.traits().leaderless(),
                        plain.traits().failover(), new Traits.Processes(instances, roles, OptionalInt.empty())),
                plain.settings());
    }

    private Analysis project(Program program, Integer... vital) {
        VirtualCase spec = ProgramRun.spec(VirtualCase.Style.ENDPOINTS, VirtualCase.TWO_TIERS, TrialKind.KILL,
                Plant.Symptom.REFUSAL);
        Trials trials = trials(spec, ServiceInstance.of(spec.world().nodes(),
                IntStream.range(0, 6).mapToObj(node -> "s" + node).toList(), List.of()), ROLES);
        Map<TrialKind, Integer> plan = new TreeMap<>();
        Targets.KINDS.forEach(kind -> plan.put(kind, trials.targets(kind)));
        return run(spec, trials, plan, ROLES, cluster -> {
            cluster.run(program);
            cluster.runAs(new VirtualProject(List.of(3, 4, 5), List.of(vital)));
        });
    }

    /** Three nodes with a leader, which each failover moves to the first other node. */
    private Analysis descriptor(Map<TrialKind, Integer> plan, List<RoleRecord> roles, Integer... vital) {
        VirtualCase spec = ProgramRun.spec(VirtualCase.Style.LEADER, "us-eu-ap", TrialKind.KILL, Plant.Symptom.REFUSAL);
        return run(spec, trials(spec, List.of(), roles), new TreeMap<>(plan), roles, cluster -> {
            cluster.run(Program.of(FAILOVER));
            cluster.runAs(new VirtualProject(List.of(0, 1, 2), List.of(vital)));
        });
    }

    static Analysis run(VirtualCase spec, Trials trials, Map<TrialKind, Integer> plan, List<RoleRecord> roles,
            Consumer<VirtualCluster> setUp) {
        Cell cell = spec.cell("store");
        List<RunLine> lines = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(spec, lines::add, truth -> {})) {
            setUp.accept(cluster);
            plan.forEach((kind, count) -> IntStream.range(0, count).forEach(index -> {
                String name = kind + "-" + index;
                cluster.trial(name);
                TrialResult result = trials.fault(kind, name, index).run(cluster, new Streams(1).named(name));
                cluster.trial("");
                lines.addAll(result.faults(cluster, name));
                lines.add(result.record(cluster, name, cell, kind, List.of(), 1, trials.cap(kind)));
            }));
            ProbeWatch.readAllBack(cluster);
        }
        RunHeader header = spec.header(cell, plan, VirtualCase.config(PROPERTIES).objectives(), roles);
        return Analysis.of(ProgramRun.collect(header, lines));
    }

    private static Status status(Analysis analysis) {
        return analysis.evaluation().assessments().get(0).status();
    }

    private static long watched(Analysis analysis, String trial) {
        return analysis.run().trials().stream().filter(one -> one.trial().equals(trial))
                .mapToLong(one -> one.phases().end() - one.phases().healed()).sum() / SECOND;
    }

    private void assertReportSays(Analysis analysis, String... texts) throws IOException {
        Report.write(analysis, folder);
        Schemas.check("metrics", folder.resolve("metrics.json"));
        assertThat(folder.resolve("report.html")).content().contains(texts);
    }

    @Test
    void aSoundProjectPassesWithOneFaultForEachRoleAndABriefWatchWithoutAFailover() throws IOException {
        Analysis analysis = project(Program.of(FAILOVER));

        assertThat(status(analysis)).isEqualTo(Status.PROVISIONAL);
        assertThat(analysis.run().faults()).hasSize(12);
        assertThat(watched(analysis, "KILL-0")).as("the leader").isGreaterThanOrEqualTo(30);
        assertThat(watched(analysis, "KILL-1")).as("a server").isBetween(10L, 15L);
        assertThat(analysis.run().faults().get(2).nodes()).as("neither the old leader nor the new one")
                .containsExactly(5);
        assertReportSays(analysis, "had all 12 faults", "These share a role: s0, s1 and s2; s3, s4 and s5.");
        assertThat(folder.resolve("report.html")).content().contains("same role");
        assertThat(CutLinksCalibrationTest.row(folder, "Follower")).as("a standby database").contains("no outage");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOutage25SecondsAfterTheHealOfAFailoverIsFound(int heal) {
        Analysis analysis = project(
                Program.of(FAILOVER, new Episode(Program.Effect.DOWN, Anchor.HEAL, heal, 25 * SECOND, 14 * SECOND)));
        FaultRow worst = analysis.cells().get(0).targets().worst().orElseThrow();

        assertThat(worst.trial()).isEqualTo(heal == 1 ? "KILL-0" : "CUT_OFF-0");
        assertThat(worst.afterHeal()).isTrue();
        assertThat(worst.writes().longest()).isBetween(13 * SECOND, 15 * SECOND);
        assertThat(analysis.exitCode()).isEqualTo(3);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aHiddenDependencyOnAnyOneServerIsFound(int vital) {
        Analysis analysis = project(Program.of(FAILOVER), vital);

        assertThat(status(analysis)).isEqualTo(Status.FAIL);
        assertThat(analysis.cells().get(0).targets().singlePoints()).isNotEmpty().allMatch(
                point -> point.target().region().equals(analysis.run().header().worlds().get(0).nodes().get(vital)));
    }

    @Tag("long")
    @Test
    void aDescriptorNeedsTheSameFaultsButANarrowedOrOlderRunKeepsItsExitCode() throws IOException {
        List<RoleRecord> roles = List.of(new RoleRecord(List.of(ServiceInstance.NODE), true));
        Map<TrialKind, Integer> failovers = Map.of(TrialKind.KILL, 1, TrialKind.CUT_OFF, 1, TrialKind.REGION_LOSS, 1);

        Analysis narrowed = unenforced(descriptor(failovers, roles));
        assertThat(status(narrowed)).isEqualTo(Status.UNKNOWN);
        assertReportSays(narrowed, "had 4 of the 10 faults", "kill and partition of a follower",
                "No trial cut the link us-east-1–eu-west-1, the link");

        Analysis older = unenforced(descriptor(failovers, List.of()));
        assertThat(status(older)).isEqualTo(Status.PROVISIONAL);
        assertThat(narrowed.exitCode()).isEqualTo(older.exitCode()).isZero();
        assertReportSays(older, "had 4 of the 10 faults", "keeps its verdict");

        assertThat(descriptor(failovers, List.of()).exitCode()).as("an enforced RTO needs each site").isEqualTo(2);

        Map<TrialKind, Integer> whole = new HashMap<>(failovers);
        whole.put(TrialKind.ROLE_FAULT, 1);
        assertThat(descriptor(whole, roles).exitCode()).as("a whole plan that did not cover the rule").isEqualTo(2);

        whole.put(TrialKind.ROLE_FAULT, 13);
        Analysis covered = descriptor(whole, roles);
        assertThat(status(covered)).isEqualTo(Status.PROVISIONAL);
        assertThat(covered.cells().get(0).timeToLeader()).isEqualTo(narrowed.cells().get(0).timeToLeader());
        assertReportSays(covered, "had all 10 faults");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {2, 14})
    void aTrialOnABusyHostCoversItsFaultOnlyIfItStillMeetsTheRto(long outage) {
        Run idle = project(Program.of(new Episode(Program.Effect.DOWN, Anchor.FAULT, 0, 0, outage * SECOND))).run();
        Analysis busy = Analysis.of(idle.withTrials(idle.trials().stream()
                .map(one -> one.trial().equals("KILL-0") ? discarded(one) : one).toList()));

        assertThat(busy.cells().get(0).targets().covered().untested()).hasSize(outage < 10 ? 0 : 1);
        assertThat(busy.cells().get(0).targets().faults()).map(FaultRow::trial).doesNotContain("KILL-0");
        assertThat(status(busy) == Status.PROVISIONAL).isEqualTo(outage < 10);
    }

    private static TrialRecord discarded(TrialRecord one) {
        return one.discarded(TrialCause.HOST_BUSY, Reason.own(TrialRecord.STARVED + "2 s"));
    }

    @Test
    void aNewRunWithoutItsLinkCutsGetsNoPass() {
        Analysis analysis = withLinkFaults(project(Program.of(FAILOVER)));

        assertThat(status(analysis)).isEqualTo(Status.UNKNOWN);
        assertThat(analysis.cells().get(0).targets().covered().untested()).hasSize(3)
                .allMatch(fault -> fault.scope() == RequiredFault.Scope.LINK);
    }

    static Analysis withLinkFaults(Analysis older) {
        RunHeader old = older.run().header();
        return Analysis.of(older.run().withHeader(new RunHeader(old.format(), old.id(), old.startedAt(), "", old.seed(),
                old.backend(), "", Map.of(), old.worlds(), List.of(old.systems().get(0).withLinkFaults()), old.cells(),
                old.objectives(), Map.of(), Map.of(), old.status(), 0, 0, 0)));
    }

    @Test
    void aDescriptorsFollowerCanBeASinglePointOfFailure() throws IOException {
        Analysis analysis = descriptor(Map.of(TrialKind.KILL, 1, TrialKind.ROLE_FAULT, 4),
                List.of(new RoleRecord(List.of(ServiceInstance.NODE), true)), 2);

        assertThat(status(analysis)).isEqualTo(Status.FAIL);
        assertThat(analysis.exitCode()).isEqualTo(3);
        assertReportSays(analysis, "point of failure: node 2");
    }

    private static Analysis unenforced(Analysis enforced) {
        Run run = enforced.run();
        return Analysis.of(run.withHeader(run.header().withObjectives(Map.of(Goals.ENFORCE, 0L))));
    }
}
