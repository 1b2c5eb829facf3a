package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.experiment.TrialQueue.Entry;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.chaos.scenario.TrialType;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A trial's index selects its fault, so a repeat needs the same index. */
class RepeatedTrialsTest {
    private static final Allowance TIME = Allowance.unlimited(0);

    private static TrialQueue queue(Map<String, String> properties) {
        WorldPlan plan = Plan.of(new RunProperties(properties).run(1)).worlds().get(0);
        return new TrialQueue(plan.cells().get(0), plan.world());
    }

    private static Entry next(TrialQueue queue) {
        return queue.pollLong(TIME).orElseThrow();
    }

    private static void discard(TrialQueue queue, Entry entry, boolean injected) {
        queue.finish(entry, 1, false, false);
        queue.replace(entry, false, injected);
    }

    @Test
    void aRecoveryTrialKeepsItsPartitionLengthWhileAnotherClusterRunsTheNext() {
        TrialQueue queue = queue(Map.of("regions", "three-az", "suites", "Recovery", "partitions", "1s,2s,3s"));
        Entry first = next(queue);
        assertThat(next(queue).index()).isEqualTo(1);

        discard(queue, first, true);

        assertThat(next(queue).index()).isZero();
        assertThat(next(queue).index()).isEqualTo(2);
        assertThat(queue.pollLong(TIME)).isEmpty();
    }

    @Test
    void aRevocationTrialWithAFaultIsRepeatedAtMostAsOftenAsTrialsWerePlanned() {
        TrialQueue queue = queue(Map.of("systems", "openbao", "regions", "us-eu-ap", "suites", "Revocation"));
        discard(queue, next(queue), false);
        for (int attempt = 0; attempt < 3; attempt++) {
            Entry partition = next(queue);
            assertThat(partition.index()).isEqualTo(1);
            discard(queue, partition, true);
        }
        assertThat(queue.pollLong(TIME)).isEmpty();
    }

    private static Entry nextFault(TrialQueue queue) {
        return queue.poll(TIME, OptionalInt.empty(), OptionalInt.empty()).orElseThrow();
    }

    private static TrialQueue kills() {
        return queue(Map.of("systems", "etcd", "regions", "three-az", "suites", "TimeToLeader", "faults", "kill",
                "trials", "3"));
    }

    @Test
    void aDiscardedFaultKeepsItsTargetWhileAnotherClusterRunsTheNext() {
        TrialQueue queue = kills();
        Entry first = nextFault(queue);
        assertThat(nextFault(queue).index()).isEqualTo(1);

        discard(queue, first, true);

        assertThat(nextFault(queue).index()).isZero();
        assertThat(nextFault(queue).index()).isEqualTo(2);
    }

    @Test
    void aDiscardedFaultOnTheLeaderIsRepeatedOnTheLeaderAndOnItsService() {
        TrialQueue queue = kills();
        Entry first = nextFault(queue);
        discard(queue, first, true);
        queue.repeatOnLeader(first);

        assertThat(Stream.generate(() -> nextFault(queue).index()).limit(4)).containsExactly(TrialType.ON_LEADER, 0, 1,
                2);
        assertThat(queue.hasTrial(TIME)).isFalse();
    }
}
