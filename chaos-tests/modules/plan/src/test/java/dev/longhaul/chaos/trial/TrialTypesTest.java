package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.TrialChoice;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Request;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TrialTypesTest {
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);
    private static final World WORLD = World.load("three-az");

    @Test
    void eachKindHasExactlyOneTypeAndEachSuiteHasTrials() {
        assertThat(TrialTypes.all()).map(TrialType::kind).containsExactlyInAnyOrder(
                TrialKind.values());
        assertThat(TrialTypes.all()).flatMap(type -> TrialChoice.forKind(type.kind()).suites())
                .contains(Suite.values());
    }

    /** The simulation has no tokens or secrets to revoke, no data to move and no application. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"WITHDRAWAL", "CATCH_UP", "REPLACE", "RESTORE",
            "OPERATIONS", "THROUGHPUT"})
    void eachTypeCreatesATrialThatRunsAndHealsTheCluster(TrialKind kind) {
        Trials trials = new Trials(TIMEOUTS, WORLD, true);
        Schedule schedule = new ScheduleChoice.Named("pause").schedule(WORLD, TIMEOUTS, new Streams(1), "simulated");
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, WORLD, new NodeOptions(TIMEOUTS, "all"), new Streams(1),
                        line -> {})) {
            long now = cluster.now();
            TrialResult result = TrialTypes.of(kind).create(new Request(trials, "t1", 0, now, now,
                    Trials.SECOND, Optional.of(schedule))).run(cluster, new Streams(2));

            assertThat(result.valid()).as(result.reason()).isTrue();
            assertThat(result.outcome()).as(result.reason()).isEqualTo(Outcome.OK);
            assertThat(result.phases().from()).isBetween(now, result.phases().to());
            assertThat(cluster.view().allUp()).isTrue();
        }
    }

    @Test
    void aPlanReportsTheFirstNeedThatATypeMisses() {
        Map<String, String> given = Map.of("systems", "longhaul-paxos", "cluster", "simulated", "suites",
                "TimeToLeader,SplitBrain,ElectionFrequency,Revocation");
        String why = "longhaul-paxos has no leader";

        assertThat(Plan.of(new RunProperties(given).run(1)).cells().get(0).never()).startsWith(
                new LeftOut(TrialKind.COLD_START, 1, why), new LeftOut(TrialKind.QUIET, 1, why),
                new LeftOut(TrialKind.WITHDRAWAL, 2, why), new LeftOut(TrialKind.BRIDGE, 2, why));
    }
}
