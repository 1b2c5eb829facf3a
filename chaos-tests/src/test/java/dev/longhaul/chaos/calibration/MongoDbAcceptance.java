package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.verdict.Criterion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares lost writes with MongoDB's own rollback files. {@code .ci/full mongodb} runs this class. */
@Tag("acceptance")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class MongoDbAcceptance {
    private static final Path SCENARIO = Path.of("src/test/resources/compose/mongodb/scenario.yaml");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void theLostProbeWritesAreThoseThatMongoDbRolledBack() throws IOException {
        Containers.setup();
        Containers.requireCompose();
        RunConfig config = new RunProperties(Map.of()).scenario(SCENARIO.toAbsolutePath(), 1);
        Run run = RunReader.read(new Experiment(config, System.out).run(folder).directory());

        Set<String> acknowledged = loggedProbeKeys("acknowledged");
        Set<String> rolledBack = loggedProbeKeys("rolled-back");
        List<String> lost = Analysis.of(run).safety().violations().stream().filter(ProbeWrites::isLost)
                .map(violation -> violation.evidence().get(0).key()).toList();
        System.out.printf("Probe writes: MongoDB acknowledged %d and rolled back %d. Longhaul reports %d as lost.%n",
                acknowledged.size(), rolledBack.size(), lost.size());

        // A write that the step-down interrupts can be rolled back without having been acknowledged.
        rolledBack.retainAll(acknowledged);
        assertThat(lost).isNotEmpty().containsExactlyInAnyOrderElementsOf(rolledBack);
        ProbeWrites writes = new ProbeWrites(run.probes(), run.faults());
        assertThat(run.trials()).allSatisfy(trial -> assertThat(writes.of(trial).unchecked()).isZero());
        Reported reported = RealCase.reported(run, TrialKind.SCHEDULE);
        assertThat(reported.lostWrites().count()).as("the report's figure").isEqualTo(rolledBack.size());
        assertThat(reported.findings()).contains(Criterion.RPO);
    }

    /** Returns the probe keys for which any member's gateway logged the event. */
    private Set<String> loggedProbeKeys(String event) throws IOException {
        return Pattern.compile(event + " (\\S+-probe-\\d+-\\d+)").matcher(RealCase.logs(folder)).results()
                .map(match -> match.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }
}
