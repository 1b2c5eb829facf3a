package dev.longhaul.chaos.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Study;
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
    private static Plan plan(Map<String, String> properties) {
        return Plan.of(new RunProperties(properties).decision(1));
    }

    private static void assertTakes(Plan plan, long minutes, long seconds) {
        assertThat(plan.length() / Trials.SECOND).isCloseTo(60 * minutes + seconds, withinPercentage(25));
    }

    @Test
    void theExampleStudyReachesItsMilestonesAsExpected(@TempDir Path folder) throws IOException {
        Path study = Files.writeString(folder.resolve("study.yaml"), Study.example());
        Plan plan = plan(Map.of("study", study.toString()));

        assertTakes(plan.upTo(Priorities.VERDICT), 40, 11);
        assertTakes(plan.upTo(Priorities.FIRST_RESULT), 4, 11);
    }

    @Tag("long")
    @Test
    void theDecisionRunTakesAsLongAsExpected() {
        assertTakes(plan(Map.of()), 23, 23);
    }

    @Test
    void barbicanTakesAsLongAsExpected() {
        assumeCompose();
        assertTakes(plan(Map.of("systems", "compose/barbican/longhaul.yaml", "regions", "us-eu-ap")), 28, 41);
    }

    @Tag("long")
    @Test
    void candidatesThatCannotShareTheHostTakeAsLongAsBothTogether() {
        assumeCompose();

        // Their separate runs reached the verdicts after 40:11 and 28:41.
        assertTakes(plan(Map.of("deployments", "stretched,two-region-database", "systems",
                "compose/barbican/longhaul.yaml", "regions", "us-eu-ap")).upTo(Priorities.VERDICT), 68, 52);
    }

    private static void assumeCompose() {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            Assumptions.abort(missing.getMessage());
        }
    }
}
