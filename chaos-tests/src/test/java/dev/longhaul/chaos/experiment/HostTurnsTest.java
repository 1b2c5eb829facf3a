package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.experiment.HostTurns.Turn;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class HostTurnsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Allowance TIME = Allowance.unlimited(0);

    private long now;
    private final HostTurns host = new HostTurns(ClusterLimit.fixed(3), () -> now, () -> {});

    private static TrialQueue queue(String system) {
        WorldPlan plan = Plan.of(new RunProperties(Map.of("systems", system, "regions", "three-az")).run(1)).worlds()
                .get(0);
        return new TrialQueue(plan.cells().get(0), plan.world());
    }

    private Turn enter(String system) {
        return host.enter(queue(system), 0).orElseThrow();
    }

    /** Other latency trials may be waiting for their turn, and a steady-state trial leaves its cluster idle. */
    static void assertLatencyWasMeasuredAlone(Run run) {
        assertThat(run.trials()).filteredOn(trial -> trial.kind() == TrialKind.WRITES).isNotEmpty().allSatisfy(own -> {
            Span window = new Span(own.phases().from(), own.phases().to());
            assertThat(run.trials().stream().filter(other -> other != own && other.kind() != TrialKind.QUIET)
                    .filter(other -> window.overlap(new Span(
                            other.kind() == TrialKind.WRITES ? other.phases().from() : other.t(),
                            other.phases().end())) > 0)
                    .map(TrialRecord::trial)).as("trials beside " + own.trial()).isEmpty();
        });
    }

    @Test
    void noClusterWorksWhileAnotherMeasuresWriteLatency(@TempDir Path runs) throws Exception {
        RunConfig config = new RunProperties(Map.of("timeouts", "800-1200", "faults", "kill", "trials", "4")).run(1);

        Run run = new LockstepRun().run(config, 3, Long.MAX_VALUE, runs.resolve("run"));

        assertLatencyWasMeasuredAlone(run);
        assertThat(run.trials()).allMatch(TrialRecord::valid).filteredOn(trial -> trial.kind() == TrialKind.WRITES)
                .hasSize(9);
    }

    @Test
    void reservationsWaitForRunningTrialsAndForEachOther() {
        Turn first = enter("longhaul");
        Turn second = enter("longhaul");
        first.request();
        second.request();

        assertThat(first.tryAcquire()).isFalse();
        assertThat(second.tryAcquire()).isTrue();
        assertThat(first.tryAcquire()).isFalse();
        assertThat(host.enter(queue("longhaul"), 0)).isEmpty();
        now += SECOND;
        second.leave();
        assertThat(first.tryAcquire()).isTrue();
        assertThat(first.waited()).isEqualTo(SECOND);
    }

    @Test
    void shortTrialsFillTheWaitForALongOne() {
        Turn slow = enter("etcd");
        Turn fast = enter("etcd");
        slow.expect(60 * SECOND);
        enter("etcd").request();

        assertThat(fast.mustPause(TIME, false)).isFalse();
        now += 59 * SECOND;
        assertThat(fast.mustPause(TIME, false)).isTrue();
    }

    @Test
    void aPausedClusterObservesItsSteadyStateWithoutCountingAsBusy() {
        Turn other = enter("longhaul");
        Turn measuring = enter("longhaul");
        measuring.request();
        other.mustPause(TIME, false);
        measuring.tryAcquire();

        assertThat(other.pollMeanwhile(TIME, OptionalInt.of(0)).orElseThrow().type().kind()).isEqualTo(TrialKind.QUIET);
        assertThat(measuring.sharesHost()).isFalse();
    }

    @Test
    void pausedProductsResumeOneAtATime() {
        List<Turn> others = List.of(enter("etcd"), enter("etcd"), enter("longhaul"));
        Turn measuring = enter("etcd");
        measuring.request();

        assertThat(others).allMatch(turn -> turn.mustPause(TIME, false));
        measuring.release();
        assertThat(others).map(turn -> turn.mustPause(TIME, false)).containsExactly(false, true, false);
        now += HostTurns.RESUME_GAP;
        assertThat(others.get(1).mustPause(TIME, false)).isFalse();
    }

    @Test
    void aTrialWaitsUntilAnotherClusterRests() {
        HostTurns narrow = new HostTurns(ClusterLimit.fixed(3).plus(ExtraClusters.none().withMaxTrials(1)), () -> now,
                () -> {});
        Turn first = narrow.enter(queue("longhaul"), 0).orElseThrow();
        assertThat(narrow.enter(queue("longhaul"), 0)).isEmpty();
        first.rest();
        Turn second = narrow.enter(queue("longhaul"), 0).orElseThrow();
        assertThat(first.mustPause(TIME, false)).isTrue();
        assertThat(second.mustPause(TIME, false)).isFalse();
        second.rest();
        assertThat(first.mustPause(TIME, false)).isFalse();
    }

    @Test
    void aClusterThatHasLongWaitedGoesBeforeOneWithMoreTrials() {
        HostTurns narrow = new HostTurns(ClusterLimit.fixed(3).plus(ExtraClusters.none().withMaxTrials(1)), () -> now,
                () -> {});
        Turn waiting = narrow.enter(queue("vault"), 0).orElseThrow();
        waiting.rest();
        TrialQueue ahead = queue("etcd");
        Turn working = narrow.enter(ahead, 0).orElseThrow();
        ahead.finish(ahead.poll(TIME, OptionalInt.empty(), OptionalInt.empty()).orElseThrow(), SECOND, true, true);

        assertThat(List.of(waiting, working)).map(turn -> turn.mustPause(TIME, false)).containsExactly(true, false);
        now += 121 * SECOND;
        assertThat(List.of(waiting, working, waiting)).map(turn -> turn.mustPause(TIME, false))
                .containsExactly(true, true, false);
        waiting.rest();
        now += HostTurns.RESUME_GAP;
        assertThat(working.mustPause(TIME, false)).isFalse();
    }
}
