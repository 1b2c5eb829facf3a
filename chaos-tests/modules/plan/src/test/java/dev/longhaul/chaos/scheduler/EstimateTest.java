package dev.longhaul.chaos.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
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
        Path study = Files.writeString(folder.resolve("study.yaml"), Study.example());
        Estimate estimate = estimate(Map.of("study", study.toString()));

        assertTakes(estimate.verdicts(), 40, 11);
        assertTakes(estimate.siteLosses(), 4, 11);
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

    private static void assumeCompose() {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            Assumptions.abort(missing.getMessage());
        }
    }
}
