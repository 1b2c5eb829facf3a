package dev.longhaul.chaos.scheduler;

import static dev.longhaul.chaos.scheduler.Bench.MINUTE;
import static dev.longhaul.chaos.scheduler.Bench.POSTGRES;
import static dev.longhaul.chaos.scheduler.Bench.RAFT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Rank;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.scheduler.Bench.Ran;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What runs when, on the {@link Bench}. */
class SchedulerTest {
    private static final BiPredicate<String, Step> LINK_CUT_OF_POSTGRES = (system, step) -> system.equals(POSTGRES)
            && step.is(Stage.ROLE_FAULT);

    @TempDir
    private Path folder;

    private Bench study(int cores, String... assignments) throws IOException {
        return new Bench(Bench.exampleStudy(folder, assignments), cores);
    }

    private static Stream<Ran> inTier(Bench bench, Tier tier) {
        return bench.ran.stream().filter(one -> one.step().rank().tier() == tier);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 16})
    void everyPlannedTrialRunsOnceWithinTheQuota(int cores) throws IOException {
        Bench bench = study(cores);
        bench.run();

        assertThat(bench.ranWholePlan()).isTrue();
        assertThat(bench.busiest).isLessThanOrEqualTo(0.7 * cores);
        assertThat(bench.ran).filteredOn(one -> one.step().alone()).hasSize(11).noneMatch(Ran::shared);
    }

    @Test
    void theLoadChecksAndTheFirstWriteLatenciesShareOneWindowBeforeAllFaults() throws IOException {
        Bench bench = study(2);
        bench.run();

        assertThat(bench.ran.subList(0, 6)).allMatch(one -> one.step().rank().equals(Rank.FIRST_WINDOW));
        assertThat(bench.ran).filteredOn(one -> one.step().isFault())
                .allMatch(one -> one.from() >= bench.ran.get(5).to());
        assertThat(bench.ran).filteredOn(one -> one.step().rank().equals(Rank.SECOND_WINDOW)).hasSize(5)
                .allMatch(one -> one.from() >= bench.verdicts);
    }

    @Test
    void theClusterThatChecksTheLoadMeasuresTheFirstWriteLatency() throws IOException {
        Bench bench = study(16);
        bench.run();

        assertThat(bench.ran.subList(0, 6)).map(one -> one.system() + one.cluster()).hasSize(6)
                .satisfies(clusters -> assertThat(Set.copyOf(clusters)).hasSize(3));
    }

    @Test
    void candidatesThatCannotRunAtOnceTakeTurnsByTier() throws IOException {
        Bench bench = study(2, "concurrency=1");
        bench.run();

        assertThat(bench.mostOpen).isEqualTo(1);
        assertThat(bench.ran).map(one -> one.step().rank().tier()).isSorted();
        assertThat(bench.ranWholePlan()).isTrue();
    }

    @Test
    void detailsAndRepeatsDoNotDelayTheVerdicts() throws IOException {
        Bench bench = study(2);
        Bench withoutRepeats = study(2, "distances=none");
        withoutRepeats.scheduler.race().configurations().forEach(one -> one.agenda().wanted().stream()
                .filter(step -> step.rank().isAfter(Tier.REQUIRED)).forEach(step -> one.accept(new Result.Done(step))));

        bench.run();

        assertThat(bench.verdicts).isCloseTo(withoutRepeats.run(), within(2 * MINUTE));
    }

    @Test
    void aRuledOutCandidateFinishesItsScreeningAndDoesNotProlongTheRun() throws IOException {
        Bench bench = study(2).missing(LINK_CUT_OF_POSTGRES);
        Bench unaware = study(2);
        long end = bench.run();
        unaware.run();

        assertThat(bench.of(POSTGRES)).filteredOn(one -> !one.step().rank().isAfter(Tier.SCREENING))
                .map(one -> one.step().kind()).containsExactlyInAnyOrder(TrialKind.WRITES, TrialKind.REGION_LOSS,
                        TrialKind.ROLE_FAULT, TrialKind.ROLE_FAULT, TrialKind.KILL, TrialKind.CUT_OFF);
        assertThat(bench.of(POSTGRES)).noneMatch(one -> one.step().rank().isAfter(Tier.REQUIRED));
        assertThat(bench.of(RAFT)).hasSameSizeAs(unaware.of(RAFT));
        assertThat(bench.of(POSTGRES).getLast().to()).isLessThan(end);
        assertThat(bench.verdicts).isLessThan(unaware.verdicts * 2 / 3);
    }

    @Test
    void aRuledOutCandidateGetsItsRequiredFaultsOnSpareCapacity() throws IOException {
        Bench bench = study(16).missing(LINK_CUT_OF_POSTGRES);
        bench.run();

        assertThat(bench.of(POSTGRES)).anyMatch(one -> one.step().rank().tier() == Tier.REQUIRED);
    }

    @Test
    void allGoOnIfNoneIsLeftInTheRace() throws IOException {
        Bench bench = study(2).missing((_, step) -> step.is(Stage.ROLE_FAULT));
        bench.run();

        assertThat(bench.ranWholePlan()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trials=6", "shard=1/2"})
    void chosenTrialsAndAShardAreNeverStopped(String setting) throws IOException {
        Bench bench = study(2, setting, "seed=1").missing((system, _) -> system.equals(POSTGRES));
        bench.run();

        assertThat(bench.ranWholePlan()).isTrue();
    }

    @Test
    void measuredCostsDecideHowManyClustersWork() throws IOException {
        Bench light = study(2).costing(0.1);
        Bench heavy = study(2).costing(0.9);

        assertThat(light.run()).isLessThan(heavy.run() / 3);
        assertThat(inTier(heavy, Tier.REQUIRED)).isNotEmpty().noneMatch(Ran::shared);
        assertThat(light.mostOpen).isGreaterThan(8);
    }

    @Test
    void oneOverloadLowersTheQuotaOnceAndItsTrialsAreRepeatedBesideOthers() throws IOException {
        Bench bench = study(2).overloading(one -> one.from() < 6 * MINUTE && one.to() > 6 * MINUTE);
        bench.run();

        assertThat(bench.ran).filteredOn(one -> !one.valid()).hasSizeGreaterThan(1);
        assertThat(bench.lowestQuota).isCloseTo(0.85 * 1.4, within(0.001));
        assertThat(bench.scheduler.quota().cores()).isEqualTo(1.4);
        assertThat(bench.ran).filteredOn(one -> one.step().attempt() > 0).noneMatch(one -> one.step().alone());
        assertThat(bench.ranWholePlan()).isTrue();
    }

    @Test
    void aTrialRunsAloneAfterItsSecondDiscard() throws IOException {
        Bench bench = study(2)
                .overloading(one -> one.system().equals(RAFT) && one.step().rank().equals(Rank.SITE_LOSS));
        bench.run();

        assertThat(bench.ran).filteredOn(one -> one.system().equals(RAFT) && one.step().rank().equals(Rank.SITE_LOSS))
                .map(one -> one.step().alone() + " " + one.valid())
                .containsExactly("false false", "false false", "true true");
    }

    @Test
    void randomOverloadsCostsAndMissesLeaveEveryRemainingCandidateItsWholePlan() throws IOException {
        Plan plan = Bench.exampleStudy(folder);
        for (int seed = 0; seed < 25; seed++) {
            Random random = new Random(seed);
            Bench bench = new Bench(plan, 1 + random.nextInt(8)).costing(0.05 + random.nextDouble())
                    .overloading(_ -> random.nextInt(8) == 0)
                    .missing((system, _) -> !system.equals(RAFT) && random.nextInt(12) == 0);
            bench.run();

            assertThat(bench.of(RAFT)).as("seed %d", seed).hasSize(31);
            assertThat(bench.ran).as("seed %d", seed).noneMatch(one -> one.step().alone() && one.shared());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12, 20})
    void theRunEndsShortlyBeforeItsDeadline(int minutes) {
        Bench bench = new Bench(Bench.decision("deployments=stretched,stretched-tuned", "budget=" + minutes + "m"), 1,
                minutes * MINUTE);

        assertThat(bench.run()).isBetween((minutes - 3) * MINUTE, minutes * MINUTE);
        assertThat(bench.scheduler.race().trialsLeft()).isPositive();
    }

    @Test
    void noClusterHasOverFifteenFailovers() {
        Bench bench = new Bench(Bench.decision("systems=etcd", "suites=TimeToLeader", "trials=59"), 2);
        bench.run();

        assertThat(bench.of("etcd").stream().filter(one -> one.step().is(Stage.FAILOVER))
                .collect(Collectors.groupingBy(Ran::cluster, Collectors.counting())).values())
                .allMatch(count -> count <= 15).contains(15L);
    }

    @Test
    void theBuiltInNodeRunsAfterTheProducts() {
        Bench bench = new Bench(Bench.decision(), 2);
        bench.run();

        assertThat(bench.ran).map(one -> Cell.isYardstick(one.system())).isSorted().contains(true, false);
    }

    @ParameterizedTest
    @CsvSource({"systems=longhaul, 2, 8000, 3", "systems=longhaul, 1, 8000, 1", "systems=longhaul, 2, 1960, 2",
            "systems=longhaul, 8, 1000, 1", "concurrency=5, 2, 1000, 5", "fill=1MB, 8, 8000, 1",
            "systems=etcd, 64, 99000, 24"})
    void theCoresAndTheMemoryLimitTheClusters(String setting, int cores, long mebibytes, int clusters) {
        String[] assignment = setting.split("=");
        Plan plan = Plan.of(new RunProperties(Map.of(assignment[0], assignment[1], "trials", "30")).run(1));

        assertThat(Estimate.of(plan, Capacity.of(plan, new EngineSize(cores, mebibytes << 20))).clusters())
                .isEqualTo(clusters);
    }
}
