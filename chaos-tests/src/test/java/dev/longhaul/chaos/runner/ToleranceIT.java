package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.DisturbanceKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The smoke test of tolerance searches on a real product. */
@Tag("long")
@Timeout(300)
class ToleranceIT {
    private static final long LEASE = 500_000_000;

    @Test
    void openBaoElectsAtAboutItsLeaderLease(@TempDir Path folder) throws IOException {
        Containers.system("openbao");
        ByteArrayOutputStream console = new ByteArrayOutputStream();

        Finished finished = new Experiment(new RunProperties(Map.of("systems", "openbao", "regions", "three-az",
                "timeouts", "1000-2000", "suites", "ElectionFrequency", "budget", "150s", "client.rate", "2")).run(1),
                new PrintStream(console, true, StandardCharsets.UTF_8)).run(folder);

        Tolerance found = finished.analysis().evaluation().figures().values().iterator().next().tolerances()
                .get(DisturbanceKind.SILENCE).orElseThrow(() -> new AssertionError(console));
        assertThat(found.threshold()).as(console.toString()).isBetween(LEASE / 3, 3 * LEASE / 2);
        assertThat(found.downtime(true).mean()).isGreaterThan(2 * found.downtime(false).mean());
        assertThat(Files.readString(finished.directory().resolve("decision.html"))).contains("figure=\"tolerance ");
    }
}
