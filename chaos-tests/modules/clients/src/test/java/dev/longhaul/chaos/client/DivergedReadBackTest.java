package dev.longhaul.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two regions, each of which reads the other's writes after a lag of its own, in virtual time. */
class DivergedReadBackTest {
    private static final long SECOND = 1_000_000_000;
    private static final long NEVER = 100_000;

    private record Event(long time, long order, Runnable action) {}

    private record Write(int node, long time) {}

    private final PriorityQueue<Event> events = new PriorityQueue<>(
            Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private final Map<String, Write> writes = new HashMap<>();
    private final List<Probe> recorded = new ArrayList<>();
    private final long[] lags = new long[2];
    private long now = SECOND;
    private long scheduled;

    private final class Store implements Transport {
        @Override
        public long now() {
            return now;
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            Event event = new Event(now + Math.max(0, delay), scheduled++, action);
            events.add(event);
            return () -> events.remove(event);
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            return schedule(1000, () -> exchange.answered(answer(node, call)));
        }

        private Answer answer(int node, Call call) {
            if (call instanceof Call.Get get) {
                Write write = writes.get(get.key());
                boolean visible = write != null && (write.node == node || write.time + lags[node] * SECOND <= now);
                return new Answer(visible ? Answer.Kind.DONE : Answer.Kind.ABSENT, 0, 0, 0, visible ? get.key() : "");
            }
            writes.put(((Call.Put) call).key(), new Write(node, now));
            return new Answer(Answer.Kind.DONE, 0, 0, 0, "");
        }

        @Override
        public void end() {
        }
    }

    private LoadSite site() {
        return new LoadSite("c1", IntStream.range(0, 2)
                .mapToObj(node -> new LoadSite.ClientSite("r" + node, List.of(0L, 0L)).through(List.of(node))).toList(),
                () -> now, () -> "t1", () -> 0, line -> {});
    }

    private void runWhile(BooleanSupplier condition) {
        while (condition.getAsBoolean()) {
            now = Math.max(now, events.element().time);
            events.remove().action.run();
        }
    }

    private List<String> violations(long first, long second) {
        lags[0] = first;
        lags[1] = second;
        Probes probes = new Probes(this::site, () -> (client, lost) -> new Store(), Runnable::run, "longhaul-",
                recorded::add);
        probes.start(new Probes.Plan(10, SECOND, true, false, 60 * SECOND));
        runWhile(() -> events.element().time < 4 * SECOND);
        CompletableFuture<Void> readBack = probes.finish(20 * SECOND);
        runWhile(() -> !readBack.isDone());
        return Safety.quick(Run.of(Path.of("run"), null).withProbes(recorded)).violations().stream()
                .map(Violation::kind).map(Violation.Kind::name).toList();
    }

    @Test
    void twoPrimariesThatNeverConvergeAreUnsafe() {
        assertThat(violations(NEVER, NEVER)).containsExactly("DIVERGED");
    }

    @Test
    void slowReplicationInBothDirectionsIsNot() {
        assertThat(violations(45, 45)).isEmpty();
    }

    @Test
    void neitherIsOneReplicaThatIsStuck() {
        assertThat(violations(0, NEVER)).isEmpty();
    }
}
