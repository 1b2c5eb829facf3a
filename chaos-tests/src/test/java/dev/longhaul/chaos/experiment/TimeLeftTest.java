package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.Trials;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.experiment.TrialQueue.Entry;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays a run in virtual time whose trials miss their estimates, and compares each estimate with the true end. */
class TimeLeftTest {
    private static final int CLUSTERS = 4;

    private record Running(TrialQueue queue, Entry entry, long length, long end) {}

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 1.5, 2", "2, 0.7, 3", "1, 3, 4"})
    void theEstimateIsWithinAQuarterAfterTheFirstFifth(double etcd, double openbao, long seed) {
        List<TrialQueue> queues = Scheduler.queues(
                Plan.of(new RunProperties(Map.of("systems", "etcd,openbao", "suites", "TimeToLeader")).decision(1)),
                true);
        RunProgress progress = new RunProgress(queues, ClusterLimit.fixed(CLUSTERS), Long.MAX_VALUE, false);
        long origin = System.nanoTime();
        Random random = new Random(seed);
        PriorityQueue<Running> running = new PriorityQueue<>(Comparator.comparingLong(Running::end));
        Map<Long, Long> estimates = new TreeMap<>();
        long now = 0;
        do {
            for (Optional<TrialQueue> next = next(queues, running); next.isPresent(); next = next(queues, running)) {
                TrialQueue queue = next.get();
                Entry entry = queue.poll(Allowance.unlimited(now), OptionalInt.empty(), OptionalInt.empty())
                        .orElseThrow();
                Trials trials = queue.plan().in(queue.topology());
                long length = trials.watch(entry.type().kind(), entry.index()) + (long) (entry.type().estimate(trials)
                        * (queue == queues.get(0) ? etcd : openbao) * random.nextDouble(0.6, 1.4));
                queue.begin(entry, origin + now);
                running.add(new Running(queue, entry, length, now + length));
            }
            estimates.put(now, progress.at(origin + now).left());
            Running done = running.remove();
            now = done.end();
            done.queue().finish(done.entry(), done.length(), true, true);
        } while (!running.isEmpty() || next(queues, running).isPresent());

        long end = now;
        estimates.keySet().removeIf(at -> at < end / 5 || at > end * 0.85);
        assertThat(estimates.entrySet().stream().map(one -> (double) one.getValue() / (end - one.getKey())))
                .isNotEmpty().allMatch(ratio -> ratio >= 0.75 && ratio <= 1.25);
    }

    @Test
    void aScenarioIsExpectedToTakeItsLength(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("scenario.yaml"), """
                topology: three-az
                timeouts: 150-300
                length: 600s
                schedule: [{at: 2s, fault: kill, target: leader, for: 8s}]
                """);
        List<TrialQueue> queues = Scheduler.queues(Plan.of(new RunProperties(Map.of()).scenario(file, 1)), true);

        long left = new RunProgress(queues, ClusterLimit.fixed(1), Long.MAX_VALUE, false).now().left();
        assertThat(left / 1e9).isBetween(600.0, 630.0);
    }

    @Test
    void anOverdueFirstTrialProlongsThePendingOnes() {
        TrialQueue queue = Scheduler.queues(Plan.of(new RunProperties(
                Map.of("systems", "etcd", "suites", "TimeToLeader", "faults", "kill", "watch", "0s")).decision(1)),
                true)
                .get(0);
        queue.begin(queue.poll(Allowance.unlimited(0), OptionalInt.empty(), OptionalInt.empty()).orElseThrow(), 0);

        assertThat(queue.work(200_000_000_000L).left() / 1e9).isBetween(19 * 200.0, 20 * 200.0);
    }

    @Test
    void aLongOpeningDoesNotMultiplyTheTimeLeft() {
        List<TrialQueue> queues = Scheduler.queues(
                Plan.of(new RunProperties(Map.of("systems", "etcd", "suites", "TimeToLeader")).decision(1)), true);
        RunProgress progress = new RunProgress(queues, ClusterLimit.fixed(2), Long.MAX_VALUE, false);
        long planned = progress.now().left();
        long opened = System.nanoTime() + 180_000_000_000L;
        TrialQueue queue = queues.get(0);
        queue.begin(queue.poll(Allowance.unlimited(0), OptionalInt.empty(), OptionalInt.empty()).orElseThrow(), opened);

        assertThat((double) progress.at(opened + 3_000_000_000L).left() / planned).isBetween(0.9, 1.1);
    }

    /** Like the scheduler, this gives each configuration clusters in proportion to its remaining work. */
    private static Optional<TrialQueue> next(List<TrialQueue> queues, PriorityQueue<Running> running) {
        return queues.stream().filter(queue -> running.size() < CLUSTERS && !queue.pending().isEmpty())
                .min(Comparator.comparingDouble(queue -> (double) running.stream()
                        .filter(one -> one.queue() == queue).count() / queue.demand().total()));
    }
}
