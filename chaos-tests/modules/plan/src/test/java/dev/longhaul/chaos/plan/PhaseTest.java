package dev.longhaul.chaos.plan;

import static dev.longhaul.results.record.TrialKind.CUT_OFF;
import static dev.longhaul.results.record.TrialKind.KILL;
import static dev.longhaul.results.record.TrialKind.REGION_LOSS;
import static dev.longhaul.results.record.TrialKind.WRITES;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.TrialKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of trials that a run's settings give. */
class PhaseTest {
    private static RunProperties properties(String... assignments) {
        Map<String, String> properties = new HashMap<>();
        Stream.of(assignments).forEach(one -> properties.put(one.split("=")[0], one.split("=")[1]));
        return new RunProperties(properties);
    }

    private static Plan plan(String... assignments) {
        return Plan.of(properties(assignments).run(1));
    }

    private static List<Block> blocks(Plan plan) {
        return Phase.real(plan).stream().flatMap(phase -> phase.blocks().stream()).toList();
    }

    private static Map<String, Long> byRegion(Plan plan, Predicate<Block> which, TrialKind kind) {
        return blocks(plan).stream().filter(which).flatMap(block -> block.steps().stream())
                .filter(step -> step.type().kind() == kind).collect(groupingBy(Step::region, counting()));
    }

    private static Predicate<Block> named(String label) {
        return block -> block.plan().cell().label().equals(label);
    }

    @Test
    void theDefaultPlanHasSixFailoversOfEachKindAndOneControl() {
        Plan plan = plan();

        assertThat(blocks(plan)).hasSize(10);
        assertThat(plan.cells()).filteredOn(cell -> cell.cell().protection().equals("all")).hasSize(9)
                .allMatch(cell -> cell.count(KILL) == 6 && cell.count(CUT_OFF) == 6);
        assertThat(plan.cells()).filteredOn(cell -> cell.cell().protection().equals("none"))
                .map(cell -> cell.cell().world()).containsExactly("us-eu-ap");
        assertThat(byRegion(plan, named("us-eu-ap 800-1200"), KILL))
                .isEqualTo(Map.of("us-east-1", 2L, "eu-west-1", 2L, "ap-northeast-1", 2L));
        assertThat(byRegion(plan, named("us-eu-ap 150-300"), KILL)).as("Tokyo is 150 ms from a quorum")
                .isEqualTo(Map.of("us-east-1", 3L, "eu-west-1", 3L));
        assertThat(byRegion(plan, named("us-eu-ap 50-100"), KILL)).isEqualTo(Map.of("", 6L));
        assertThat(byRegion(plan, named("three-az 150-300"), KILL)).isEqualTo(Map.of("", 6L));
    }

    @Test
    void writeLatencyComesFirstAndCoversEveryDistantLeader() {
        List<Block> blocks = blocks(plan());

        assertThat(blocks.subList(0, 3)).map(block -> block.plan().cell().label() + ": " + block.plan().count(WRITES))
                .containsExactlyInAnyOrder("single-zone 800-1200: 1", "three-az 800-1200: 1", "us-eu-ap 800-1200: 3");
        assertThat(blocks.subList(0, 3)).allMatch(block -> block.steps().get(1).type().kind() == WRITES);
        assertThat(blocks.subList(3, 10)).allMatch(block -> block.plan().count(WRITES) == 0);
        assertThat(plan("regions=us-eu-ap", "timeouts=150-300,800-1200", "suites=WriteLatency").cells())
                .map(cell -> cell.count(WRITES)).containsExactly(3, 3);
    }

    @Tag("long")
    @Test
    void aDecisionFillsItsWorkersAndRunsItsReferenceLast() {
        Plan plan = Plan.of(properties().decision(1));
        List<Phase> phases = Phase.real(plan);

        assertThat(phases.get(0).divided(1).blocks()).map(Block::round).containsExactly(0, 0, 1, 1);
        assertThat(phases.get(0).divided(4).blocks()).map(block -> block.plan().cell().system())
                .as("OpenBao needs no worker while it moves its leader").hasSize(6)
                .filteredOn("openbao"::equals).hasSize(4);
        assertThat(phases.get(1).blocks()).allMatch(block -> block.plan().cell().own());
        for (TrialKind kind : List.of(KILL, CUT_OFF, REGION_LOSS)) {
            assertThat(byRegion(plan, block -> block.plan().cell().system().equals("openbao"), kind))
                    .isEqualTo(Map.of("us-east-1", 2L, "eu-west-1", 2L, "ap-northeast-1", 2L));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 16})
    void dividingKeepsEveryTrialInTheOrderOfPriority(int workers) {
        Phase phase = Phase.real(Plan.of(properties("systems=openbao").decision(1))).get(0);
        List<Step> divided = phase.divided(workers).blocks().stream().flatMap(block -> block.steps().stream()).toList();

        assertThat(divided).isEqualTo(phase.blocks().stream().flatMap(block -> block.steps().stream()).toList());
        assertThat(divided).map(Step::priority).isSorted();
        assertThat(divided.get(0).type().kind()).isEqualTo(REGION_LOSS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 20, 59})
    void theBlocksHaveExactlyTheChosenTrialsAndNoClusterHasOverFifteenFailovers(int trials) {
        Plan plan = Plan.of(properties("systems=etcd", "suites=TimeToLeader", "trials=" + trials).decision(1));

        assertThat(blocks(plan))
                .allMatch(block -> block.steps().stream().filter(step -> step.is(Stage.FAILOVER)).count() <= 15);
        assertThat(blocks(plan).stream().flatMap(block -> block.steps().stream())
                .filter(step -> step.type().kind() == KILL).mapToInt(Step::index).sorted().toArray())
                .isEqualTo(IntStream.range(0, trials).toArray());
        assertThat(byRegion(plan, any -> true, KILL).values()).allMatch(count -> Math.abs(count - trials / 3.0) < 1);
    }

    @Test
    void theSeedChoosesTheRegionOfASingleTrial() {
        assertThat(Stream.of("seed=-1", "seed=0", "seed=1").flatMap(seed -> byRegion(
                plan("regions=us-eu-ap", "timeouts=800-1200", "trials=1", "suites=TimeToLeader", seed), any -> true,
                KILL).keySet().stream())).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aBudgetKeepsThePlanAndWarnsIfItIsTooShortForAVerdict() {
        RunConfig config = properties("budget=10s").run(1);
        Plan verdict = Plan.of(config).upTo(Priorities.VERDICT);

        assertThat(Plan.of(config).cells()).map(cell -> cell.count(CUT_OFF))
                .isEqualTo(plan().cells().stream().map(cell -> cell.count(CUT_OFF)).toList());
        assertThat(verdict.length()).isLessThan(Plan.of(config).length());
        assertThat(Plan.tooShort(config)).get().asString().contains("(10 s) is too short",
                "about " + Numbers.duration(verdict.length()), "Increase -Dbudget");
        assertThat(Plan.tooShort(properties("budget=1h").run(1))).isEmpty();
    }

    @Test
    void twoNodesOnADatabaseAreExpectedToFailOver() {
        assertThat(blocks(Plan.of(properties("deployments=two-region-database").decision(1))))
                .flatMap(Block::steps).filteredOn(step -> step.is(Stage.FAILOVER))
                .allMatch(step -> step.estimate() > 0 && step.estimate() < 300 * Trials.SECOND);
    }

    @Test
    void aHeavyClusterOccupiesSeveralWorkers() {
        Phase phase = Phase.real(Plan.of(properties("deployments=stretched,two-region-database").decision(1))).get(0);

        assertThat(phase.workers(2)).isEqualTo(4);
        assertThat(phase.clusters(4)).as("one cluster of each").isEqualTo(4);
        assertThat(phase.blocks()).map(block -> block.plan().cell().system() + " " + phase.weight(block, 4))
                .containsOnly("stretched 1", "two-region-database 3");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"systems=longhaul, 2, 3", "systems=longhaul, 1, 1", "systems=etcd, 2, 4", "systems=etcd, 64, 16",
            "systems=patroni, 2, 1", "systems=cassandra, 6, 4", "concurrency=5, 2, 5", "fill=1MB, 8, 1"})
    void thePoolFollowsFromTheCoresAndTheSystem(String setting, int cores, int workers) {
        assertThat(Phase.real(plan(setting, "trials=60")).get(0).workers(cores)).isEqualTo(workers);
    }
}
