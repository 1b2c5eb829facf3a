package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The load and the order of write latency trials. */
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

    @Test
    void longWindowsWaitForTheEndIfManyClustersShareTheHost() {
        List<TrialQueue> queues = Scheduler.queues(
                Plan.of(new RunProperties(Map.of("deployments", "stretched", "trials", "6")).decision(1)), true);
        LatencyTiming timing = new LatencyTiming(queues, new TimeBudget(Long.MAX_VALUE, Long.MAX_VALUE), true);

        assertThat(timing.of(queues.get(0), 2)).isEqualTo(Allowance.Latency.LATER);
        queues.get(0).remove(type -> type.kind() != TrialKind.WRITES);
        assertThat(timing.becomesDue(0, 0)).isTrue();
        assertThat(timing.of(queues.get(0), 2)).isEqualTo(Allowance.Latency.NOW);
    }

    @ParameterizedTest
    @CsvSource({"trials, 20, WRITES", "budget, 30m, KILL"})
    void deploymentsMeasureLatencyFirstUnlessTimeIsLimited(String name, String value, TrialKind first) {
        WorldPlan plan = Plan.of(new RunProperties(Map.of("deployments", "stretched", "suites",
                "TimeToLeader,WriteLatency", "faults", "kill", name, value)).decision(1)).worlds().get(0);
        TrialQueue queue = new TrialQueue(plan.cells().get(0), plan.world());

        assertThat(queue.poll(Allowance.unlimited(0), OptionalInt.empty(), OptionalInt.empty()).orElseThrow().type()
                .kind()).isEqualTo(first);
    }
}
