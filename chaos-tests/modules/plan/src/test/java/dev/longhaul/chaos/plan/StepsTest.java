package dev.longhaul.chaos.plan;

import static dev.longhaul.results.record.TrialKind.CUT_OFF;
import static dev.longhaul.results.record.TrialKind.KILL;
import static dev.longhaul.results.record.TrialKind.WRITES;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.TrialKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of trials that a run's settings give. */
class StepsTest {
    private static RunProperties properties(String... assignments) {
        Map<String, String> properties = new HashMap<>();
        Stream.of(assignments).forEach(one -> properties.put(one.split("=")[0], one.split("=")[1]));
        return new RunProperties(properties);
    }

    private static Plan plan(String... assignments) {
        return Plan.of(properties(assignments).run(1));
    }

    private static List<Step> steps(Plan plan, String label) {
        return plan.worlds().stream().flatMap(world -> world.cells().stream()
                .filter(cell -> cell.cell().label().contains(label))
                .flatMap(cell -> new Steps(cell, world.world()).all().stream())).toList();
    }

    private static Map<String, Long> byRegion(Plan plan, String label, TrialKind kind) {
        return steps(plan, label).stream().filter(step -> step.is(Stage.FAILOVER) && step.kind() == kind)
                .collect(groupingBy(Step::region, counting()));
    }

    @Test
    void theDefaultPlanHasSixFailoversOfEachKindAndOneControl() {
        Plan plan = plan();

        assertThat(plan.cells()).hasSize(10);
        assertThat(plan.cells()).filteredOn(cell -> cell.cell().protection().equals("all")).hasSize(9)
                .allMatch(cell -> cell.count(KILL) == 6 && cell.count(CUT_OFF) == 6);
        assertThat(plan.cells()).filteredOn(cell -> cell.cell().protection().equals("none"))
                .map(cell -> cell.cell().world()).containsExactly("us-eu-ap");
        assertThat(byRegion(plan, "us-eu-ap 800-1200", KILL))
                .isEqualTo(Map.of("us-east-1", 2L, "eu-west-1", 2L, "ap-northeast-1", 2L));
        assertThat(byRegion(plan, "us-eu-ap 150-300", KILL)).as("Tokyo is 150 ms from a quorum")
                .isEqualTo(Map.of("us-east-1", 3L, "eu-west-1", 3L));
        assertThat(byRegion(plan, "us-eu-ap 50-100", KILL)).isEqualTo(Map.of("", 6L));
        assertThat(byRegion(plan, "three-az 150-300", KILL)).isEqualTo(Map.of("", 6L));
    }

    @Test
    void writeLatencyComesFirstAndCoversEveryDistantLeader() {
        assertThat(plan().cells()).filteredOn(cell -> cell.count(WRITES) > 0)
                .map(cell -> cell.cell().label() + ": " + cell.count(WRITES))
                .containsExactlyInAnyOrder("single-zone 800-1200: 1", "three-az 800-1200: 1", "us-eu-ap 800-1200: 3");
        assertThat(steps(plan(), "us-eu-ap 800-1200").subList(1, 4)).map(Step::kind).containsOnly(WRITES);
        assertThat(plan("regions=us-eu-ap", "timeouts=150-300,800-1200", "suites=WriteLatency").cells())
                .map(cell -> cell.count(WRITES)).containsExactly(3, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"seed=1", "seed=2", "seed=3"})
    void aCandidateBeginsWithTheLossOfTheWorstSiteAndTheCutsOfTheLeadersLinks(String seed) {
        List<Step> steps = steps(Plan.of(properties("systems=openbao", seed).decision(1)), "openbao");

        // Without Virginia, the quorum is Ireland and Tokyo, which are farthest apart.
        assertThat(steps.subList(0, 7)).map(step -> step.stage() + (step.is(Stage.FAILOVER) ? " " + step.kind() : ""))
                .containsExactly("LOAD_CHECK", "WRITE_LATENCY", "FAILOVER REGION_LOSS", "ROLE_FAULT", "ROLE_FAULT",
                        "FAILOVER KILL", "FAILOVER CUT_OFF");
        assertThat(steps.get(2).region()).isEqualTo("us-east-1");
        assertThat(steps.get(7).rank()).isEqualTo(Rank.REQUIRED);
        assertThat(steps).map(Step::rank).isSorted();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 20, 59})
    void theStepsHaveExactlyTheChosenTrials(int trials) {
        Plan plan = Plan.of(properties("systems=etcd", "suites=TimeToLeader", "trials=" + trials).decision(1));

        assertThat(steps(plan, "etcd").stream().filter(step -> step.kind() == KILL).mapToInt(Step::index).sorted()
                .toArray()).isEqualTo(IntStream.range(0, trials).toArray());
        assertThat(byRegion(plan, "etcd", KILL).values()).allMatch(count -> Math.abs(count - trials / 3.0) < 1);
    }

    @Test
    void theSeedChoosesTheRegionOfASingleTrial() {
        assertThat(Stream.of("seed=-1", "seed=0", "seed=1").flatMap(seed -> byRegion(
                plan("regions=us-eu-ap", "timeouts=800-1200", "trials=1", "suites=TimeToLeader", seed), "",
                KILL).keySet().stream())).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void aBudgetKeepsThePlanAndWarnsIfItIsTooShortForAVerdict() {
        RunConfig config = properties("budget=10s").run(1);
        Estimate estimate = Estimate.of(Plan.of(config));

        assertThat(Plan.of(config).cells()).map(cell -> cell.count(CUT_OFF))
                .isEqualTo(plan().cells().stream().map(cell -> cell.count(CUT_OFF)).toList());
        assertThat(estimate.verdicts()).isLessThan(estimate.whole());
        assertThat(Estimate.tooShort(config)).get().asString().contains("(10 s) is too short",
                "about " + Numbers.duration(estimate.verdicts()), "Increase -Dbudget");
        assertThat(Estimate.tooShort(properties("budget=1h").run(1))).isEmpty();
    }

    @Test
    void twoNodesOnADatabaseAreExpectedToFailOver() {
        assertThat(steps(Plan.of(properties("deployments=two-region-database").decision(1)), "two-region-database"))
                .filteredOn(step -> step.is(Stage.FAILOVER)).isNotEmpty()
                .allMatch(step -> step.length() > 0 && step.length() < 300 * Trials.SECOND);
    }
}
