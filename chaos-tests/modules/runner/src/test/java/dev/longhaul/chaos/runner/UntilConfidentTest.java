package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Confidence.Status;
import dev.longhaul.results.verdict.Criterion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole simulated runs with {@code -Duntil-confident}. */
@Tag("long")
class UntilConfidentTest {
    @TempDir
    private Path runs;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private Finished run(String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("cluster", "simulated", "regions", "single-zone",
                "timeouts", "150-300", "suites", "TimeToLeader", "faults", "kill", "until-confident", "on"));
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        out.reset();
        return new Experiment(new RunProperties(properties).run(1), new PrintStream(out, true, StandardCharsets.UTF_8))
                .run(runs);
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    }

    private static Confidence.Claim rto(Finished run) {
        return run.analysis().evaluation().assessments().get(0).confidence().claim(Criterion.RTO, TrialKind.KILL)
                .orElseThrow();
    }

    @Test
    void stopsAsSoonAsTheObjectivesAreProven() throws IOException {
        Finished run = run();

        assertThat(rto(run).status()).isEqualTo(Status.MET);
        assertThat(run.analysis().run().trials()).hasSize(59);
        assertThat(printed()).contains("That is 59 trials from now", "Every tested objective is settled");
    }

    @Test
    void aMissedObjectiveNeedsNoFurtherTrials() throws IOException {
        Finished run = run("objective.rto", "10ms");

        assertThat(rto(run).status()).isEqualTo(Status.MISSED);
        assertThat(run.analysis().run().trials()).as("the RPO still needs its trials").hasSize(59);
    }

    @Test
    void resumesWithTheTrialsOfAnEarlierRun() throws IOException {
        Finished first = run("until-confident", "off", "trials", "55");
        Finished resumed = run("add", first.directory().toString(), "seed", "2");

        assertThat(rto(first).status()).isEqualTo(Status.OPEN);
        assertThat(printed()).contains("That is 4 trials from now");
        assertThat(rto(resumed).trials()).isEqualTo(59);
    }

    @Test
    void trialsThatGiveNoEvidenceEndTheRun() throws IOException {
        Finished run = run("load", "off");

        assertThat(rto(run).status()).isEqualTo(Status.OPEN);
        assertThat(run.analysis().run().trials().size()).isLessThanOrEqualTo(59);
        assertThat(printed()).contains("not yet settled", "-Dadd=");
    }
}
