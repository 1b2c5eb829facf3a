package dev.longhaul.chaos.runner;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failovers are spread evenly over the leader's regions. The nodes are simulated, but the run is planned as real. */
class LeaderRegionsTest {
    @TempDir
    private Path runs;

    private static ScheduledRun failovers(String cluster, int trials) {
        return new ScheduledRun(Map.of("cluster", cluster, "regions", "us-eu-ap", "timeouts", "800-1200", "suites",
                "TimeToLeader", "faults", "kill,cut-off", "trials", Integer.toString(trials), "client.rate", "2"));
    }

    private static Collection<Long> byLeader(Run run, TrialKind kind) {
        return run.trials().stream().filter(trial -> trial.kind() == kind)
                .collect(groupingBy(TrialRecord::leader, counting())).values();
    }

    private static Altered neverTo(int refused) {
        return new Altered() {
            @Override
            public boolean handOver(Cluster cluster, int node) {
                return node != refused && cluster.handOver(node);
            }
        };
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"processes", "simulated"})
    void eachRegionGetsAnEqualShareOfEachFault(String cluster) throws Exception {
        Run run = failovers(cluster, 20).run(runs);

        assertThat(byLeader(run, TrialKind.KILL)).containsExactlyInAnyOrder(7L, 7L, 6L);
        assertThat(byLeader(run, TrialKind.CUT_OFF)).containsExactlyInAnyOrder(7L, 7L, 6L);
    }

    @Test
    void killsWaitForASpareProcessAndTheSharesStayEqual() throws Exception {
        Run run = failovers("processes", 6).withFaults(new Altered() {
            @Override
            public boolean lacksSpare(Cluster cluster) {
                return true;
            }
        }).run(runs);

        assertThat(run.trials().subList(1, 5)).extracting(TrialRecord::kind).containsOnly(TrialKind.CUT_OFF);
        assertThat(byLeader(run, TrialKind.KILL)).containsExactly(2L, 2L, 2L);
        assertThat(byLeader(run, TrialKind.CUT_OFF)).containsExactly(2L, 2L, 2L);
    }

    @Test
    void aRegionThatCannotLeadIsReportedAndNotSubstituted() throws Exception {
        Run run = failovers("processes", 6).withFaults(neverTo(2)).run(runs);
        List<LeftOut> skipped = run.header().cells().get(0).leftOut();

        assertThat(skipped).isNotEmpty().extracting(LeftOut::why)
                .containsOnly("no node in ap-northeast-1 could be made leader");
        assertThat(run.trials().size() + skipped.stream().mapToInt(LeftOut::trials).sum()).isEqualTo(12);
        assertThat(run.trials()).filteredOn(trial -> trial.leader() != 2).hasSize(8);
        assertThat(run.faults()).as("moves are part of no trial").hasSameSizeAs(run.trials());
    }

    private static ScheduledRun product(String suites, Altered faults) {
        Timeouts timeouts = new Timeouts(800_000_000, 1_200_000_000, 400_000_000);
        return new ScheduledRun(Map.of("cluster", "containers", "systems", "etcd", "regions", "us-eu-ap", "suites",
                suites, "client.rate", "2", "probe.rate", "2", "watch", "0s")).asDecision(true).withoutImages()
                .saturatedBy(2, 0).withFaults(faults)
                .withCells(cell -> new CellPlan(new Cell(cell.cell().world(), "etcd", timeouts, "all"), cell.system(),
                        cell.trials(), cell.rounds(), true, cell.workload(), cell.never(), cell.settings()));
    }

    @Test
    void aProductPlacesItsLeaderBeforeItsLatencyTrialsPauseTheOthers() throws Exception {
        Run run = product("WriteLatency", neverTo(2)).run(runs);

        assertThat(run.trials()).extracting(TrialRecord::leader).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(run.faults()).as("no move within a trial").isEmpty();
    }

    @Tag("long")
    @Test
    void aProductsRegionThatCannotLeadStillGetsItsFaults() throws Exception {
        Run run = product("TimeToLeader", new Altered() {
            @Override
            public boolean handOver(Cluster cluster, int node) {
                return node != 2 && cluster.handOver(node);
            }

            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                // No partition can move the leader either.
                if (!(fault.target() instanceof Target.Node) || !(fault instanceof Fault.CutOff)) {
                    return cluster.apply(fault);
                }
                return Effect.none(fault, List.of(), cluster.now(), Reason.own("refused"));
            }
        }).run(runs);

        assertThat(run.header().cells().get(0).leftOut()).extracting(LeftOut::why)
                .contains("no node in ap-northeast-1 could be made leader");
        assertThat(run.faults()).filteredOn(fault -> fault.target().equals("region ap-northeast-1"))
                .extracting(FaultRecord::kind).containsExactlyInAnyOrder("cut_off", "region_loss");
    }

    /** With these timeouts, Ireland and Tokyo are too far apart to keep a leader without Virginia. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "3"})
    void failedFailoversInOneRegionCostTheOthersNoTrial(String seed) throws Exception {
        Run run = new ScheduledRun(Map.of("cluster", "processes", "regions", "us-eu-ap", "timeouts", "150-300",
                "protection", "all", "suites", "TimeToLeader", "faults", "kill,cut-off", "seed", seed)).run(runs);

        assertThat(run.header().cells().get(0).leftOut()).isEmpty();
        assertThat(byLeader(run, TrialKind.KILL)).containsExactly(3L, 3L);
        assertThat(byLeader(run, TrialKind.CUT_OFF)).containsExactly(3L, 3L);
    }
}
