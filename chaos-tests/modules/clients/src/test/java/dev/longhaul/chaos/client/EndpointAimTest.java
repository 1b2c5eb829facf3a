package dev.longhaul.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EndpointAimTest {
    private static final long SECOND = 1_000_000_000;
    private static final long RTT = SECOND / 10;

    private record Timer(long due, int number, Runnable action) {}

    private final List<Integer> closed = new ArrayList<>();
    private final Queue<Timer> timers = new PriorityQueue<>(
            Comparator.comparingLong(Timer::due).thenComparingInt(Timer::number));
    private final Set<Integer> dead = new HashSet<>();
    private Answer.Kind toWrites = Answer.Kind.REFUSED;
    private long now;
    private int scheduled;
    private int sent;
    private final Transport transport = new Transport() {
        @Override
        public long now() {
            return now;
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            timers.add(new Timer(now + Math.max(0, delay), scheduled++, action));
            return () -> {};
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            sent++;
            Answer answer = new Answer(call instanceof Call.Write ? toWrites : Answer.Kind.DONE, 0, -1, 0, "");
            return dead.contains(node)
                    ? schedule(patience, () -> exchange.failed(false))
                    : schedule(RTT, () -> exchange.answered(answer));
        }

        @Override
        public void closeIdle(int node) {
            closed.add(node);
        }

        @Override
        public void end() {
            timers.clear();
        }
    };

    private EndpointAim aim(long interval) {
        return new EndpointAim(List.of(4, 2, 7), Optional.empty(), transport, "check", interval);
    }

    private void advance(long nanos) {
        long end = now + nanos;
        while (!timers.isEmpty() && timers.peek().due <= end) {
            Timer next = timers.remove();
            now = next.due;
            next.action.run();
        }
        now = end;
    }

    @Test
    void aClientReturnsToItsNearestEndpointOnceThatAcceptsWrites() {
        EndpointAim aim = aim(RTT);
        aim.failed(4, now);
        aim.failed(2, now);
        aim.served(7);

        advance(20 * SECOND);
        assertThat(aim.node()).as("while the others only answer reads").isEqualTo(7);

        toWrites = Answer.Kind.DONE;
        advance(10 * SECOND);
        assertThat(aim.node()).isEqualTo(4);
        assertThat(timers).as("the checks have ended").isEmpty();
    }

    @Test
    void severalFailuresOfOneEndpointMoveTheClientOnlyOnce() {
        EndpointAim aim = aim(RTT);

        aim.failed(4, now);
        aim.failed(4, now);
        assertThat(aim.node()).isEqualTo(2);

        aim.failed(2, now);
        aim.failed(7, now);
        assertThat(aim.node()).isEqualTo(4);
    }

    @Test
    void errorsNeverMoveAClientToADeadEndpoint() {
        dead.add(2);
        EndpointAim aim = aim(RTT);
        Set<Integer> used = new HashSet<>();

        for (int request = 0; request < 100; request++) {
            used.add(aim.node());
            aim.erred(aim.node(), now);
            advance(2 * RTT);
        }

        assertThat(used).containsExactlyInAnyOrder(4, 7);
    }

    @Test
    void aClientStaysWithTheOnlyEndpointThatAnswers() {
        dead.addAll(List.of(2, 7));
        EndpointAim aim = aim(RTT);

        for (int request = 0; request < 100; request++) {
            aim.erred(4, now);
            advance(2 * RTT);
            assertThat(aim.node()).isEqualTo(4);
        }
    }

    @Test
    void aClientLeavesASilentEndpointAsSoonAsAnotherAnswers() {
        dead.addAll(List.of(4, 2));
        EndpointAim aim = aim(RTT);

        aim.failed(4, now);
        advance(2 * RTT);

        assertThat(aim.node()).isEqualTo(7);
    }

    @Test
    void theChecksDoNotOutnumberTheRequestsOfASlowClient() {
        EndpointAim aim = aim(4 * SECOND);

        for (int request = 0; request < 50; request++) {
            aim.erred(aim.node(), now);
            advance(4 * SECOND);
        }

        assertThat(sent).isBetween(10, 50 + 3);
    }

    @Test
    void aBalancerIgnoresFailedRequestsAndSkipsEndpointsThatDoNotWork() {
        Set<Integer> working = new HashSet<>(Set.of(4, 2, 7));
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.of(working::contains), transport, "check", 1);
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(4);
        working.remove(4);
        assertThat(aim.node()).isEqualTo(2);
        working.clear();
        assertThat(aim.node()).isEqualTo(4);
        assertThat(closed).as("idle connections are closed at each switch").containsExactly(2, 4);
    }
}
