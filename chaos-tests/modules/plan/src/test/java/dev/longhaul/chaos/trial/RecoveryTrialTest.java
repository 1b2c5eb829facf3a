package dev.longhaul.chaos.trial;

import static dev.longhaul.chaos.trial.Trials.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryTrialTest {
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);
    private static final World WORLD = World.load("three-az");
    private static final Trials TRIALS = new Trials(TIMEOUTS, WORLD, Clients.WORKING, ClientChoices.USUAL,
            Traits.ofBuiltInRaft(ElectionTimer.RESET),
            new SettingValues(Map.of("partitions", "2s,12s")));

    /** Reports the heal at once, but leaves the links blocked for a while, as TCP's backoff does. */
    private static Altered healsAfter(long delay) {
        return new Altered() {
            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                long begun = cluster.now();
                if (delay != Long.MAX_VALUE) {
                    cluster.advanceTo(begun + delay);
                    cluster.heal(effect);
                }
                return effect.healed(begun, begun, "healed");
            }
        };
    }

    private static TrialResult run(Altered faults, int index) {
        return run(TRIALS, faults, index);
    }

    private static TrialResult run(Trials trials, Altered faults, int index) {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, WORLD, new NodeOptions(TIMEOUTS, "all"), new Streams(1),
                        line -> {})) {
            return new RecoveryTrial(trials, "t1", index).run(faults.of(cluster), new Streams(2));
        }
    }

    @Test
    void theRecoveryLastsUntilTheReturnedNodeWorksAlthoughClientsUseOthers() {
        TrialResult result = run(healsAfter(3 * SECOND), 0);

        RecoveryRecord recovery = result.recovery().orElseThrow();
        assertThat(recovery.length()).isEqualTo(2 * SECOND).isEqualTo(recovery.from() - result.phases().from());
        assertThat(recovery.served() - recovery.from()).isBetween(3 * SECOND, 4 * SECOND);
        assertThat(recovery.redundant()).isBetween(recovery.served(), recovery.until());
        assertThat(recovery.caughtUp()).isTrue();
        assertThat(result.reusable()).isTrue();
    }

    @Test
    void aSlowClientsIntervalIsNotReportedAsRecoveryTime() {
        Trials slow = TRIALS.withWorkload(Workload.writes(0.125, ""));

        RecoveryRecord recovery = run(slow, healsAfter(3 * SECOND), 0).recovery().orElseThrow();

        assertThat(recovery.served() - recovery.from()).isBetween(3 * SECOND, 5 * SECOND);
    }

    @Test
    void aNodeThatStaysAwayGivesALowerBoundThatGrowsWithThePartition() {
        TrialResult result = run(healsAfter(Long.MAX_VALUE), 1);

        RecoveryRecord recovery = result.recovery().orElseThrow();
        assertThat(List.of(recovery.served(), recovery.redundant())).containsOnly(0L);
        assertThat(recovery.until() - recovery.from()).isGreaterThan(TRIALS.leaderWait() + 2 * 12 * SECOND);
        assertThat(result.valid()).isTrue();
        assertThat(result.outcome()).isEqualTo(Outcome.OK);
        assertThat(result.reason()).isEqualTo("n" + result.leader()
                + " did not rejoin within 38.0 s of the heal, so further trials get a new cluster");
        assertThat(result.reusable()).isFalse();
    }

    /** A supporting process fails its health check until this instant. */
    private static Altered healthyAt(long instant) {
        return new Altered() {
            @Override
            public Optional<Reason> awaitHealthy(Cluster cluster, long deadline) {
                cluster.advanceTo(Math.min(deadline, instant));
                return Optional.of(Reason.own("the standby did not become healthy"))
                        .filter(failure -> cluster.now() < instant);
            }
        };
    }

    @Test
    void redundancyAndTheNextTrialWaitForTheHealthChecks() {
        TrialResult result = run(healthyAt(10 * SECOND), 0);

        RecoveryRecord recovery = result.recovery().orElseThrow();
        assertThat(recovery.served() - recovery.from()).isBetween(0L, SECOND);
        assertThat(recovery.redundant()).isEqualTo(10 * SECOND).isLessThanOrEqualTo(result.phases().end());
        assertThat(result.reusable()).isTrue();
    }

    @Test
    void aClusterThatStaysUnhealthyGetsNoFurtherTrial() {
        TrialResult result = run(healthyAt(Long.MAX_VALUE), 0);

        assertThat(result.recovery().orElseThrow().redundant()).isZero();
        assertThat(result.reason()).startsWith("the standby did not become healthy within 18.0 s of the heal");
        assertThat(result.reusable()).isFalse();
    }

    @Test
    void theRecoveryOfAKilledBuiltInNodeStartsWhenItIsUpAgain() {
        TrialResult result = run(new Altered() {
            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                // The simulation measures recovery only in recovery trials.
                return cluster.apply(new Fault.Kill(fault.target()));
            }

            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                return healsAfter(3 * SECOND).heal(cluster, effect);
            }
        }, 0);

        RecoveryRecord recovery = result.recovery().orElseThrow();
        assertThat(recovery.from()).isBetween(result.phases().to() + 3 * SECOND, result.phases().healed());
        assertThat(recovery.redundant() - recovery.from()).isBetween(0L, SECOND);
        assertThat(recovery.length()).isEqualTo(2 * SECOND);
    }

    private static List<Integer> planned(RunConfig config) {
        return Plan.of(config).cells().stream().map(cell -> cell.count(TrialKind.RECOVERY)).filter(n -> n > 0).toList();
    }

    private static List<Integer> planned(Map<String, String> properties) {
        return planned(new RunProperties(properties).run(1));
    }

    @Test
    void onlyTheSuiteThePropertyOrADecisionPlansRecoveryTrials() {
        assertThat(planned(Map.of())).isEmpty();
        assertThat(planned(Map.of("suites", "Recovery"))).containsExactly(4, 4, 4);
        assertThat(planned(Map.of("partitions", "5s,7s", "regions", "three-az", "trials", "9"))).containsExactly(2);
        assertThat(planned(Map.of("suites", "Recovery", "regions", "three-az", "timeouts", "50-100,150-300", "trials",
                "3"))).containsExactly(12, 12);
        assertThat(planned(new RunProperties(Map.of()).decision(1))).containsExactly(1, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0s", "10ms", "2h", "30", "10s,,30s"})
    void invalidLengthsAreRefused(String lengths) {
        assertThatThrownBy(() -> planned(Map.of("partitions", lengths))).isInstanceOf(BadChoice.class)
                .hasMessageContaining("-Dpartitions");
    }
}
