package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.CapacityRun.Case;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.Status;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The stated load is the tested load, and a store carries it only if its waits stay level. */
class CapacityTest {
    /** An overload below this factor may need longer to show than a check lasts. */
    private static final double RESOLUTION = 1.05;
    /** The probes that stand in for requests add updates, and may exceed the workload's writes. */
    private static final double OWN_REQUESTS = 3;

    @Test
    void aStoreThatServes89PercentDoesNotCarryTheLoad() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 66, 59, 59));
        assertThat(run.result(Criterion.LOAD).outcome()).isEqualTo(Outcome.MISSED);
        assertThat(run.summary()).contains("kept growing", "The faults ran at 15 requests a second instead of 66",
                "at 15/s");
    }

    @Test
    void aQueueThatGrowsSlowlyIsFoundAlthoughNearlyAllIsServed() {
        assertThat(CapacityRun.of(new Case("us-eu-ap", 66, 64, 64)).result(Criterion.LOAD).missed()).isTrue();
    }

    @Test
    void theProbesStandInForRequestsIfBothAreTooMuch() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 33, 40, 40));
        assertThat(run.level()).isEqualTo(new LoadLevel(1, 11, true));
        assertThat(run.sent()).isBetween(33.0, 33 + OWN_REQUESTS);
        assertThat(run.result(Criterion.LOAD).met()).isTrue();
        assertThat(run.result(Criterion.RTO).met()).isTrue();
    }

    @Test
    void aLightStatedLoadGetsNoMoreProbesThanFitBesideIt() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 30, 45, 45));
        assertThat(run.level()).isEqualTo(new LoadLevel(1, 10, true));
        assertThat(run.result(Criterion.RTO).met()).isTrue();
    }

    @Test
    void aStoreThatCannotCatchUpWhileANodeIsDownMissesTheLoad() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 42, 200, 30));
        assertThat(run.result(Criterion.LOAD).missed()).isTrue();
        assertThat(run.result(Criterion.RTO).missed()).isTrue();
        assertThat(run.summary()).contains("the waits kept growing while a fault lasted");
    }

    @Test
    void anOverloadByTheProbesDoesNotCountAgainstTheStore() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 42, 200, 50));
        assertThat(run.trials()).extracting(TrialRecord::cause).containsExactly(TrialCause.OWN_LOAD, TrialCause.NONE);
        assertThat(run.trials().getFirst().reason().split(";")[0]).endsWith("so its outage does not count");
        assertThat(run.facts().evaluation().of(run.cell()).status()).isEqualTo(Status.PROVISIONAL);
        assertThat(run.summary()).doesNotContain("fail without a fault", "after the heal");
        assertThat(run.result(Criterion.LOAD).met()).isTrue();
        assertThat(run.result(Criterion.RTO).met()).isTrue();
    }

    @Test
    void theChecksAfterAHealUseOnlyTheRoomThatTheLoadCheckProved() {
        Map<String, String> stated = Map.of("systems", "etcd", "regions", "three-az", "objective.load", "90");
        RunConfig config = new RunProperties(stated).decision(1);
        Trials planned = Plan.of(config).cells().getFirst().in(config.worlds().getFirst());

        assertThat(LoadLevel.spareRate(new LoadLevel(2, 30).applyTo(planned))).isEqualTo(2);
    }

    @Test
    void faultsAtALowerRateThatTheUserSetLeaveTheLoadUndecided() {
        CapacityRun run = CapacityRun.of(new Case("three-az", 42, 200, 200), "client.rate=2");
        assertThat(run.result(Criterion.LOAD).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(run.summary()).contains("the faults ran at 36 requests a second", "at 36/s");
    }

    /** Across continents, 64 connections carry only about 300 requests a second. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"2000, CONFIRMED", "1100, MISSED"})
    void aLoadOfOver100ASecondFromEachSiteIsChecked(long capacity, Outcome outcome) {
        assertThat(CapacityRun.of(new Case("us-eu-ap", 1200, capacity, capacity)).result(Criterion.LOAD).outcome())
                .isEqualTo(outcome);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("dev.longhaul.chaos.calibration.RandomProgramsTest#seeds")
    void noOverloadPassesAndNoStoreWithRoomMisses(long seed) {
        RandomGenerator random = new Streams(seed).named("capacity").generator();
        long stated = random.nextLong(10, 90);
        long capacity = Math.round(stated * random.nextDouble(0.7, 4));
        long whileDown = Math.min(capacity, Math.round(stated * random.nextDouble(0.5, 2.5)));
        Case given = new Case(random.nextBoolean() ? "three-az" : "us-eu-ap", stated, capacity, whileDown);
        CapacityRun run = CapacityRun.of(given);
        String name = "seed " + seed + ": " + given + " " + run.level() + " " + run.trials();
        boolean bothMet = run.result(Criterion.LOAD).met() && run.result(Criterion.RTO).met();
        if (RESOLUTION * whileDown < stated) {
            assertThat(bothMet).as(name).isFalse();
        } else if (whileDown > RESOLUTION * (stated + OWN_REQUESTS)) {
            assertThat(bothMet).as(name).isTrue();
        }
        if (run.result(Criterion.LOAD).met()) {
            assertThat(run.sent()).as(name).isGreaterThan(stated / RESOLUTION);
        }
    }
}
