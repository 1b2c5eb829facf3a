package dev.longhaul.chaos.trial;

import static dev.longhaul.chaos.trial.Trials.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.PriorityQueue;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RecoveryProbeTest {
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);

    @Test
    void writesDoNotPileUpAtTheSlowLeaderOfASlowClient() {
        assertThat(writesAtLeader(0.1)).as("one for each node").isEqualTo(3);
    }

    @Test
    void writesOverlapIfTheClientIsFast() {
        assertThat(writesAtLeader(1)).isGreaterThan(6);
    }

    private static int writesAtLeader(double clientRate) {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, World.load("three-az"), new NodeOptions(TIMEOUTS, "all"),
                        new Streams(1), line -> {})) {
            cluster.advanceTo(5 * SECOND);
            int leader = cluster.view().leader();
            SlowTransport transport = new SlowTransport(leader);
            new RecoveryProbe(cluster, List.of((leader + 1) % 3), true, false, OptionalDouble.empty()).start("t1",
                    Workload.writes(clientRate, ""),
                    client -> transport);
            transport.drain();
            return transport.sent;
        }
    }

    /** The leader takes 6 s of virtual time for a write, and followers redirect at once. */
    private static final class SlowTransport implements Transport {
        private record Task(long due, long order, Runnable action) {}

        private final Queue<Task> tasks = new PriorityQueue<>(
                Comparator.comparingLong(Task::due).thenComparingLong(Task::order));
        private final int leader;
        private long now = SECOND;
        private long scheduled;
        private int sent;

        SlowTransport(int leader) {
            this.leader = leader;
        }

        void drain() {
            while (!tasks.isEmpty() && now < 60 * SECOND) {
                Task next = tasks.remove();
                now = next.due();
                next.action().run();
            }
        }

        @Override
        public long now() {
            return now;
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            Task task = new Task(now + delay, scheduled++, action);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            if (node != leader) {
                return schedule(1, () -> exchange.answered(new Answer(Answer.Kind.NOT_LEADER, 0, leader, 0, "")));
            }
            sent++;
            return schedule(6 * SECOND,
                    () -> exchange.answered(new Answer(Answer.Kind.DONE, 0, node, 0, "")));
        }

        @Override
        public void end() {
            tasks.clear();
        }
    }
}
