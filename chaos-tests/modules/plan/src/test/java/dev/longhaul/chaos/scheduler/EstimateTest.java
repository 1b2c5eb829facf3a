package dev.longhaul.chaos.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.trial.Trials;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the plan's estimate with the real durations in docs/benchmarks.md. No container starts. */
class EstimateTest {
    private static Estimate estimate(Map<String, String> properties) {
        return Estimate.of(Plan.of(new RunProperties(properties).decision(1)));
    }

    private static void assertTakes(long nanos, long minutes, long seconds) {
        assertThat(nanos / Trials.SECOND).isCloseTo(60 * minutes + seconds, withinPercentage(25));
    }

    @Test
    void theExampleStudyReachesItsMilestonesAsExpected(@TempDir Path folder) throws IOException {
        Plan plan = Bench.exampleStudy(folder);
        Scheduler scheduler = new Scheduler(plan, Capacity.of(plan, new EngineSize(2, 8L << 30)), Long.MAX_VALUE);
        // In the real run, its first fault ruled PostgreSQL out.
        scheduler.race().configurations().getLast().accept(new Result.RuledOut());

        Estimate estimate = Estimate.of(scheduler, 0, Long.MAX_VALUE);

        assertTakes(Estimate.of(plan).siteLosses(), 5, 9);
        assertTakes(estimate.verdicts(), 11, 39);
        assertTakes(estimate.whole(), 28, 35);
    }

    @Tag("long")
    @Test
    void theDecisionRunTakesAsLongAsExpected() {
        assertTakes(estimate(Map.of()).whole(), 23, 23);
    }

    @Test
    void barbicanTakesAsLongAsExpected() {
        assumeCompose();
        assertTakes(estimate(Map.of("systems", "compose/barbican/longhaul.yaml", "regions", "us-eu-ap")).whole(), 28,
                41);
    }

    @Test
    void aLoadCheckIsNoReasonForASecondCluster() {
        assumeCompose();
        Plan plan = Plan
                .of(new RunProperties(Map.of("systems", "compose/valkey/longhaul.yaml", "suites", "TimeToLeader",
                        "faults", "kill", "trials", "1")).run(1));

        assertThat(Estimate.of(plan).clusters()).isEqualTo(1);
    }

    static void assumeCompose() {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            Assumptions.abort(missing.getMessage());
        }
    }
}
