package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a plan is divided, on simulated clusters. */
class ShardsTest {
    @TempDir
    private Path runs;

    private static Plan plan(String... properties) {
        return Plan.of(new RunProperties(MergeTest.properties(properties)).run(5));
    }

    private List<TrialRecord> trials(int shards, String... properties) throws Exception {
        List<TrialRecord> trials = new ArrayList<>();
        for (Shard shard : Shard.all(shards)) {
            Map<String, String> all = MergeTest.properties(properties);
            all.put("shard", shard.toString());
            trials.addAll(new ScheduledRun(all).run(runs).trials());
        }
        return trials;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 8, 64})
    void everyTrialIsInOneShardAndTheSharesAreEven(int count) {
        List<Plan> plans = Shard.all(count).stream().map(shard -> plan("trials=59", "faults=kill,cut-off",
                "timeouts=150-300,300-600,800-1200", "shard=" + shard)).toList();
        assertThat(plans).allMatch(plan -> Math.abs(Sharding.trials(plan) - 354.0 / count) < 1);
        for (int index : List.of(0, 1, 2)) {
            List<Plan.CellPlan> shares = plans.stream().map(plan -> plan.cells().get(index)).toList();
            assertThat(shares).allMatch(cell -> !cell.trials().isEmpty()).filteredOn(cell -> cell.share().primary())
                    .hasSize(1);
            for (TrialKind kind : List.of(TrialKind.KILL, TrialKind.CUT_OFF)) {
                assertThat(shares.stream().flatMapToInt(cell -> IntStream.range(0, cell.count(kind))
                        .map(i -> i + cell.share().first().get(kind))).sorted().toArray())
                        .isEqualTo(IntStream.range(0, 59).toArray());
            }
        }
    }

    @Test
    void seedsAndLeaderRegionsAreAssignedOverTheWholePlan() throws Exception {
        List<TrialRecord> trials = trials(7, "cluster=processes", "regions=us-eu-ap", "timeouts=800-1200", "trials=9",
                "suites=TimeToLeader,WriteLatency");
        assertThat(trials).extracting(TrialRecord::seed).doesNotHaveDuplicates();
        List<Integer> killed = trials.stream().filter(trial -> trial.kind() == TrialKind.KILL).map(TrialRecord::leader)
                .toList();
        assertThat(killed).containsExactlyInAnyOrder(0, 0, 0, 1, 1, 1, 2, 2, 2).endsWith(2, 0, 1, 2, 0);
        assertThat(trials).filteredOn(trial -> trial.kind() == TrialKind.WRITES).extracting(TrialRecord::leader)
                .containsExactly(0, 1, 2);
    }

    @Test
    void eachPartitionLengthRunsOnce() throws Exception {
        assertThat(trials(3, "suites=Recovery", "partitions=1s,2s,3s", "trials=1"))
                .extracting(trial -> trial.recovery().orElseThrow().length() / 1_000_000_000)
                .containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"shard=0/2, invalid shard", "shard=3/2, invalid shard", "shard=2, invalid shard",
            "shard=1/7, more shards than trials (6)", "until-confident=on, --until-confident",
            "add=earlier, longhaul merge"})
    void whatCannotBeDividedIsRefused(String property, String message) {
        assertThatThrownBy(() -> plan("shard=1/2", property)).isInstanceOf(BadChoice.class)
                .hasMessageContaining(message);
    }

    @Test
    void theDefaultBudgetDoesNotCutAShardShort() {
        assertThat(new RunProperties(Map.of("shard", "1/2", "trials", "59")).decision(1).budget())
                .isEqualTo(RunConfig.NO_BUDGET);
    }

    @Test
    void anExistingClusterIsRefused() {
        assertThatThrownBy(() -> new RunProperties(Map.of("shard", "1/2", "existing-cluster", "mine.yaml")).decision(1))
                .hasMessageContaining("without shards");
    }
}
