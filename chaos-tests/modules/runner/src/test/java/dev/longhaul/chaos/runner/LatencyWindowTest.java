package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The load of write latency trials. */
class LatencyWindowTest {
    @TempDir
    private Path runs;

    @ParameterizedTest
    @CsvSource({"client.rate, 2, 2", "latency.rate, 30, 30"})
    void theLatencyRateAppliesOnlyToWriteLatency(String name, String value, double expected) throws Exception {
        Map<String, String> properties = new HashMap<>(Map.of("suites", "WriteLatency,TimeToLeader", "faults", "kill",
                "trials", "1", "timeouts", "2000-3000", "client.rate", "2"));
        properties.put(name, value);

        Run run = new ScheduledRun(properties).run(runs);

        assertThat(rate(run, TrialKind.WRITES)).isCloseTo(expected, within(1.0));
        assertThat(rate(run, TrialKind.KILL)).isCloseTo(2, within(1.0));
    }

    private static double rate(Run run, TrialKind kind) {
        Phases phases = run.trials().stream().filter(trial -> trial.kind() == kind).findFirst().orElseThrow().phases();
        long requests = run.operations().stream().filter(op -> op.t() >= phases.from() && op.t() < phases.to()).count();
        return requests * 1e9 / (phases.to() - phases.from());
    }
}
