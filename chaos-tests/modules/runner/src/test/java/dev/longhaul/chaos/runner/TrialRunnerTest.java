package dev.longhaul.chaos.runner;

import static dev.longhaul.results.record.TrialKind.CUT_OFF;
import static dev.longhaul.results.record.TrialKind.KILL;
import static dev.longhaul.results.record.TrialKind.QUIET;
import static dev.longhaul.results.record.TrialKind.REGION_LOSS;
import static dev.longhaul.results.record.TrialKind.WRITES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NoClusters;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.console.Unmeasured;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.verdict.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which trials run, which are replaced and which are skipped, on simulated clusters. */
public class TrialRunnerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String NO_LEADER = "2 consecutive trials ended without a leader";
    private static final Map<String, String> ALL_SUITES = Map.of("faults", "kill,cut-off", "trials", "3");
    /** With this property, Longhaul does not move the leader from region to region. */
    private static final String FIXED_LEADER = "node.preferred-leaders";
    private static final Altered NOTHING_TAKES_EFFECT = new Altered() {
        @Override
        public Effect apply(Cluster cluster, Fault fault) {
            return Effect.none(fault, List.of(), cluster.now(), Reason.own("no link obeys"));
        }

        @Override
        public boolean handOver(Cluster cluster, int node) {
            return false;
        }
    };

    @TempDir
    private Path runs;

    public static ScheduledRun failovers(int trials) {
        return new ScheduledRun(Map.of("suites", "TimeToLeader", "faults", "kill,cut-off", "trials", "" + trials));
    }

    private static List<Long> counts(Run run, TrialKind... kinds) {
        return List.of(kinds).stream().map(kind -> run.trials().stream().filter(trial -> trial.kind() == kind).count())
                .toList();
    }

    private static List<LeftOut> skipped(Run run) {
        return run.header().cells().stream().flatMap(cell -> cell.leftOut().stream()).toList();
    }

    /** The first partitions take effect at an imprecise moment. */
    private static Altered latePartitions(int count) {
        return new Altered() {
            private int partitions;

            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                boolean late = fault instanceof Fault.CutOff && partitions++ < count;
                return late ? Altered.late(cluster, fault, 200_000_000) : cluster.apply(fault);
            }
        };
    }

    @Test
    void invalidTrialsAreReplacedAtMostOnceEachAndTheProgressCountsThem() throws Exception {
        ScheduledRun scheduled = failovers(2).withFaults(NOTHING_TAKES_EFFECT);

        assertThat(counts(scheduled.run(runs), KILL, CUT_OFF)).containsExactly(4L, 4L);
        assertThat(scheduled.printed()).contains("(8/8 trials");
    }

    @Test
    void aClusterThatDoesNotRecoverIsReplacedAndAnInvalidRecoveryTrialIsRepeated() throws Exception {
        Run run = new ScheduledRun(Map.of("suites", "Recovery", "partitions", "1s,2s,3s")).withFaults(new Altered() {
            private int partitions;

            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                return ++partitions == 3 ? NOTHING_TAKES_EFFECT.apply(cluster, fault) : cluster.apply(fault);
            }

            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                return partitions == 1 ? effect.healed(cluster.now(), cluster.now(), "healed") : cluster.heal(effect);
            }
        }).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::cluster).containsExactly("c1", "c2", "c2", "c2");
        assertThat(run.trials()).extracting(trial -> trial.recovery().map(seen -> seen.length() / SECOND).orElse(0L))
                .containsExactly(1L, 2L, 0L, 3L);
    }

    @Test
    void anImpreciseTrialOfASmallSampleIsReplacedOnlyIfNoPreciseOneRemains() throws Exception {
        assertThat(counts(failovers(2).withFaults(latePartitions(1)).run(runs), CUT_OFF)).containsExactly(2L);
        assertThat(counts(failovers(2).withFaults(latePartitions(2)).run(runs), CUT_OFF)).containsExactly(3L);
    }

    @Test
    void everyImpreciseTrialIsReplacedIfTheSampleIsMeantForAConfidenceInterval() throws Exception {
        assertThat(counts(failovers(6).withFaults(latePartitions(2)).run(runs), KILL, CUT_OFF)).containsExactly(6L, 8L);
    }

    @Test
    void anInvalidWriteLatencyTrialIsReplacedOncePerLeader() throws Exception {
        Run run = new ScheduledRun(Map.of("suites", "WriteLatency")).withFaults(NOTHING_TAKES_EFFECT).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::valid).containsExactly(true, false, false, false, false);
    }

    @Test
    void anOverloadedHostCostsNoTrial() throws Exception {
        Run run = new ScheduledRun(ALL_SUITES).withFaults(latePartitions(100)).onOverloadedHost().run(runs);

        assertThat(counts(run, KILL, CUT_OFF, WRITES, QUIET)).containsExactly(3L, 4L, 3L, 1L);
        assertThat(skipped(run)).isEmpty();
    }

    @Test
    void aFailedCalibrationIsAHarnessFailureOnlyOnAnIdleHost() throws Exception {
        Run busy = failovers(1).withBackend(NoClusters::of).onOverloadedHost().run(runs);
        Run idle = failovers(1).withBackend(NoClusters::of).run(runs);

        assertThat(busy.header().harnessFailures()).isEmpty();
        assertThat(skipped(busy)).extracting(LeftOut::cause).containsOnly(SkipCause.HOST_BUSY);
        assertThat(idle.header().harnessFailures()).extracting(HarnessFailure::retried).containsExactly(true, false);
    }

    @Tag("long")
    @Test
    void aClusterThatCannotElectALeaderSkipsAllButTheSteadyState() throws Exception {
        Run run = new ScheduledRun(Map.of("regions", "us-eu-ap", "timeouts", "50-100", "faults", "kill,cut-off"))
                .run(runs);

        assertThat(counts(run, QUIET)).containsExactly(1L);
        assertThat(skipped(run)).extracting(LeftOut::why).containsOnly(NO_LEADER,
                "no node in ap-northeast-1 could be made leader");
        assertThat(run.trials().size() + skipped(run).stream().mapToInt(LeftOut::trials).sum())
                .isEqualTo(TrialWords.total(run.header().cells().get(0).trials()));
    }

    @Test
    void aFaultThatLeavesNoQuorumIsSkippedAndTheOthersContinue() throws Exception {
        Path topology = Files.writeString(runs.resolve("two-regions.yaml"), """
                title: most nodes in one region
                nodes: [us-east-1, us-east-1, eu-west-1]
                clients: [us-east-1]
                source: assumed
                roundTrips: {us-east-1: {eu-west-1: 80}}
                local: {roundTrip: 0.3, source: assumed}
                """);
        Run run = new ScheduledRun(Map.of("regions", topology.toString(), "faults", "kill,region", "suites",
                "TimeToLeader", "trials", "5", FIXED_LEADER, "0")).run(runs);

        assertThat(counts(run, KILL)).containsExactly(5L);
        assertThat(skipped(run))
                .containsExactly(new LeftOut(REGION_LOSS, 5 - counts(run, REGION_LOSS).get(0).intValue(), NO_LEADER));
    }

    static CellPlan asProduct(CellPlan plan) {
        return new CellPlan(new Cell(plan.cell().world(), "another", plan.cell().timeouts(), plan.cell().protection()),
                plan.system(), plan.trials(), plan.rounds(), plan.underLoad(), plan.workload(), plan.never(),
                plan.settings());
    }

    public static ScheduledRun ofProduct(ScheduledRun run) {
        return run.withFaults(new Altered() {
        }).withCells(TrialRunnerTest::asProduct);
    }

    @Test
    void aProductGetsANewClusterAfterFifteenFailoversAndAfterEachFailedFailover() throws Exception {
        Run many = ofProduct(new ScheduledRun(Map.of("cluster", "processes", "suites", "TimeToLeader", "faults",
                "kill,cut-off", "trials", "12"))).run(runs);
        Run failing = ofProduct(new ScheduledRun(Map.of("regions", "single-zone", "suites", "TimeToLeader", "faults",
                "kill", "trials", "5"))).withFaults(new Altered() {
                    @Override
                    public Effect apply(Cluster cluster, Fault fault) {
                        return cluster.apply(new Fault.RegionLoss(Target.LEADER));
                    }
                }).run(runs);

        assertThat(many.trials()).filteredOn(trial -> trial.cluster().equals("c1")).hasSize(15);
        assertThat(many.trials()).filteredOn(trial -> trial.cluster().equals("c2")).hasSize(9);
        assertThat(failing.trials()).extracting(TrialRecord::cluster).containsExactly("c1", "c2");
        assertThat(skipped(failing)).containsExactly(new LeftOut(KILL, 3, NO_LEADER));
    }

    @Test
    void aStarvedTrialOfAProductIsDiscardedAndRepeated() throws Exception {
        long firstEnd = ofProduct(failovers(2)).run(runs).trials().get(0).phases().end();
        ScheduledRun scheduled = ofProduct(failovers(2)).starvedUntil(firstEnd);

        assertThat(scheduled.run(runs).trials()).extracting(TrialRecord::valid).containsExactly(false, true, true, true,
                true);
        assertThat(scheduled.printed()).contains("discarded: the host was busy: other programs saturated its CPUs");
        assertThat(failovers(2).starvedUntil(Long.MAX_VALUE).run(runs).trials()).allMatch(TrialRecord::valid);
    }

    @Tag("long")
    @Test
    void aLongTrialDoesNotDiluteAnOverload() throws Exception {
        Map<String, String> slow = Map.of("suites", "Recovery", "partitions", "120s");
        long start = ofProduct(new ScheduledRun(slow)).run(runs).trials().get(0).t();

        assertThat(ofProduct(new ScheduledRun(slow)).starvedUntil(start + 7 * SECOND).run(runs).trials())
                .extracting(TrialRecord::cause).startsWith(TrialCause.HOST_BUSY, TrialCause.NONE);
    }

    @Test
    void aTrialThatOtherClustersCrowdedTwiceIsRepeatedAlone() throws Exception {
        Run run = ofProduct(failovers(2)).saturatedBy(2, Long.MAX_VALUE).backloggedUntil(Long.MAX_VALUE).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::cause).filteredOn(TrialCause.CROWDED::equals).hasSize(8);
        assertThat(run.trials()).filteredOn(TrialRecord::valid).hasSize(4);
    }

    @Test
    void aBuiltInNodeRecordsCrowdingButLosesNoTrialToIt() throws Exception {
        Run run = failovers(2).saturatedBy(2, Long.MAX_VALUE).backloggedUntil(Long.MAX_VALUE).run(runs);

        assertThat(run.trials()).hasSize(4).allMatch(TrialRecord::valid);
        assertThat(run.events()).filteredOn(RunEvent.Stall.class::isInstance)
                .extracting(stall -> ((RunEvent.Stall) stall).where()).containsOnly(RunEvent.Stall.CROWDING);
    }

    @Test
    void aTrialThatNeverEndsStillHasTheHostsOverloads() throws Exception {
        Run run = ofProduct(failovers(1)).starvedUntil(Long.MAX_VALUE).withFaults(new Altered() {
            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                throw new ClusterFailure("the run was aborted");
            }
        }).run(runs);

        assertThat(run.trials()).noneMatch(trial -> trial.cause().finished());
        assertThat(run.events()).anyMatch(event -> event instanceof RunEvent.Stall stall
                && stall.where().equals(RunEvent.Stall.HOST));
    }

    @Test
    void anyStarvedTrialIsRepeatedInKind() throws Exception {
        Run run = ofProduct(new ScheduledRun(Map.of("suites", "ElectionFrequency", "disturbances", "none")))
                .starvedUntil(10 * SECOND).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::kind).containsExactly(QUIET, QUIET);
        assertThat(run.trials()).extracting(TrialRecord::valid).containsExactly(false, true);
    }

    @Test
    void aFailoverIsRepeatedOnlyIfSeveralClustersOverloadedTheHostForLong() throws Exception {
        Map<String, String> kills = Map.of("suites", "TimeToLeader", "faults", "kill", "trials", "2", "timeouts",
                "150-300,200-400");
        Run brief = ofProduct(new ScheduledRun(kills)).saturatedBy(2, Long.MAX_VALUE).run(runs);
        long firstEnd = brief.trials().get(0).phases().end();
        Run lasting = ofProduct(new ScheduledRun(kills)).saturatedBy(2, firstEnd).backloggedUntil(firstEnd).run(runs);
        Run alone = ofProduct(new ScheduledRun(kills)).backloggedUntil(Long.MAX_VALUE).run(runs);

        assertThat(brief.trials()).hasSize(4).allMatch(TrialRecord::valid);
        assertThat(brief.events()).filteredOn(RunEvent.Stall.class::isInstance)
                .extracting(stall -> ((RunEvent.Stall) stall).where()).containsOnly(RunEvent.Stall.CROWDING);
        assertThat(lasting.trials()).extracting(TrialRecord::valid).startsWith(false).filteredOn(valid -> valid)
                .hasSize(4);
        assertThat(alone.trials()).hasSize(4).allMatch(TrialRecord::valid);
        assertThat(alone.events()).filteredOn(RunEvent.Stall.class::isInstance)
                .extracting(stall -> ((RunEvent.Stall) stall).where()).containsOnly(RunEvent.Stall.BACKLOG);
    }

    @Test
    void aStarvedNodeThatDoesNotRestartIsBlamedOnTheHost() throws Exception {
        Run run = ofProduct(new ScheduledRun(Map.of("suites", "TimeToLeader", "faults", "kill", "trials", "2")))
                .withFaults(new Altered() {
                    @Override
                    public Effect heal(Cluster cluster, Effect effect) {
                        return effect;
                    }
                }).starvedUntil(Long.MAX_VALUE).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::outcome).hasSize(4).containsOnly(Outcome.NOT_HEALED);
        assertThat(skipped(run)).isEmpty();
        assertThat(Unmeasured.told(Analysis.of(run)).orElseThrow()).contains("The host was too busy");
    }

    @Test
    void starvedTrialsWithoutALeaderDoNotEndTheConfiguration() throws Exception {
        Run run = ofProduct(new ScheduledRun(Map.of("regions", "us-eu-ap", "timeouts", "50-100", "suites",
                "TimeToLeader", "faults", "kill", "trials", "2", FIXED_LEADER, "0"))).starvedUntil(Long.MAX_VALUE)
                .run(runs);

        assertThat(run.trials()).hasSize(4).noneMatch(trial -> trial.valid() || trial.outcome() == Outcome.OK);
        assertThat(skipped(run)).isEmpty();
    }

    @Test
    void noFaultStartsWhileANodeDoesNotVote() throws Exception {
        Run run = failovers(2).withFaults(new Altered() {
            @Override
            public List<Integer> notVotingYet(Cluster cluster) {
                return cluster.now() < 20 * SECOND ? List.of(2) : List.of();
            }
        }).run(runs);

        assertThat(run.trials()).filteredOn(trial -> !trial.valid()).extracting(TrialRecord::reason)
                .containsExactly("node 2 started without data and did not become a voter within 10.0 s");
        assertThat(run.faults()).hasSize(4).allMatch(fault -> fault.t() >= 20 * SECOND);
    }

    @Test
    void anInterruptedRunIsUndecidedUnlessItSawAViolation() throws Exception {
        RunHeader clean = failovers(2).interruptedAfter().run(runs).header();
        RunHeader unsafe = failovers(2).interruptedAfter(new RunEvent.RoleChanged(1, "c9", "", 0, Role.Leader, 7),
                new RunEvent.RoleChanged(2, "c9", "", 1, Role.Leader, 7)).run(runs).header();

        assertThat(clean.status()).isEqualTo("interrupted");
        assertThat(clean.insideTrials()).isBetween(0.5, 1.0);
        assertThat(clean.exitCode()).isEqualTo(ExitCode.UNKNOWN.code());
        assertThat(unsafe.exitCode()).isEqualTo(ExitCode.UNSAFE.code());
    }
}
