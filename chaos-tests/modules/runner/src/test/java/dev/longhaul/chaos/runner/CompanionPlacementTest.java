package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.probe.ProbeHistory.Fact;
import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.CompanionPlacement;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every fault displaces a scripted database, which then needs some attempts to move back. */
class CompanionPlacementTest implements Altered, CompanionPlacement {
    @TempDir
    private Path runs;
    private final List<String> warnings = new ArrayList<>();
    private final List<Boolean> placedAtFault = new ArrayList<>();
    private String current = "";
    private int attemptsAtStart = 1;
    private int attemptsAfterFault = 3;
    private int attemptsLeft;
    private int transfers;
    private boolean slowReads;

    private Run run(String suite) throws Exception {
        return new ScheduledRun(Map.of("cluster", "processes", "regions", "us-eu-ap", "timeouts", "800-1200", "suites",
                suite, "faults", "kill", "trials", "3", "client.rate", "2")).withFaults(this)
                .withCells(TrialRunnerTest::asProduct).run(runs);
    }

    @Test
    void everyFaultFindsTheDatabaseAndTheLeaderInTheirPlace() throws Exception {
        assertThat(run("TimeToLeader").trials()).allMatch(trial -> trial.cluster().equals("c1") && trial.leader() == 1);
        assertThat(placedAtFault).containsExactly(true, true, true);
        assertThat(attemptsLeft).as("no move follows the last trial").isEqualTo(attemptsAfterFault);
    }

    @Test
    void aClusterWithSlowReadsIsPlacedBeforeItsLastReadBack() throws Exception {
        slowReads = true;
        assertThat(run("TimeToLeader").trials()).hasSize(3);
        assertThat(attemptsLeft).isNegative();
    }

    @Test
    void aDatabaseThatDoesNotMoveBackCostsItsCluster() throws Exception {
        attemptsAfterFault = Integer.MAX_VALUE;
        assertThat(run("TimeToLeader").trials()).extracting(TrialRecord::cluster).containsExactly("c1", "c2", "c3");
        assertThat(placedAtFault).containsOnly(true);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aNewClusterThatCannotBePlacedRunsWithAWarning() throws Exception {
        attemptsAtStart = Integer.MAX_VALUE;
        assertThat(run("TimeToLeader").trials()).hasSize(3).allMatch(TrialRecord::valid);
        assertThat(warnings).containsExactly("elsewhere");
    }

    @Test
    void theLeaderMovesByRepeatedTransfersWithoutAPartition() throws Exception {
        assertThat(run("WriteLatency").trials()).extracting(TrialRecord::leader).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(placedAtFault).isEmpty();
    }

    /** Every other transfer away from the database is accepted, but misses its target. */
    @Override
    public boolean handOver(Cluster cluster, int node) {
        return node != 1 && transfers++ % 2 == 0 || cluster.handOver(node);
    }

    @Override
    public Effect apply(Cluster cluster, Fault fault) {
        placedAtFault.add(attemptsLeft < 0);
        attemptsLeft = attemptsAfterFault;
        return cluster.apply(fault);
    }

    @Override
    public Optional<CompanionPlacement> placement(Cluster cluster) {
        attemptsLeft = cluster.id().equals(current) ? attemptsLeft : attemptsAtStart;
        current = cluster.id();
        cluster.probes().filter(any -> slowReads).ifPresent(probes -> probes.history().note(Fact.SLOW_READS));
        return warnings.isEmpty() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public String region() {
        return "eu-west-1";
    }

    @Override
    public Optional<Reason> attempt() {
        return attemptsLeft-- > 0 ? Optional.of(Reason.own("elsewhere")) : Optional.empty();
    }

    @Override
    public void giveUp(Reason why) {
        warnings.add(why.text());
    }
}
