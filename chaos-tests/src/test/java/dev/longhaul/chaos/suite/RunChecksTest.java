package dev.longhaul.chaos.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.PlantedFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunChecksTest {
    @Test
    void aHarnessFailureFailsOneTestWithItsCauseAndNoStackTrace(@TempDir Path runs) throws IOException {
        Finished run = new PlantedFailures(Set.of(1, 2)).run(runs);

        assertThat(RunChecks.of(run).stream().map(test -> catchThrowable(test.getExecutable()::execute))
                .filter(Objects::nonNull)).singleElement().satisfies(failure -> {
                    assertThat(failure).hasMessage("The harness failed in single-zone 150-300: " + PlantedFailures.CAUSE
                            + " (see " + run.report() + ")");
                    assertThat(failure.getStackTrace()).isEmpty();
                });
    }
}
