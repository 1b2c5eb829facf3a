package dev.longhaul.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EndpointAimTest {
    private final List<Integer> closed = new ArrayList<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private Answer.Kind toWrites = Answer.Kind.REFUSED;
    private final Transport transport = new Transport() {
        @Override
        public long now() {
            return 0;
        }

        @Override
        public Handle schedule(long delay, Runnable action) {
            timers.add(action);
            return () -> {};
        }

        @Override
        public boolean full(int node) {
            return false;
        }

        @Override
        public Handle send(int node, Call call, long patience, Exchange exchange) {
            exchange.answered(new Answer(call instanceof Call.Write ? toWrites : Answer.Kind.DONE, 0, -1, 0, ""));
            return () -> {};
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

    private void runTimers(int count) {
        Stream.generate(timers::poll).limit(count).filter(Objects::nonNull).forEach(Runnable::run);
    }

    @Test
    void aClientReturnsToItsNearestEndpointOnceThatAcceptsWrites() {
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.empty(), transport, "check");
        aim.lost(4);
        aim.lost(2);

        runTimers(20);
        assertThat(aim.node()).as("while the others only answer reads").isEqualTo(7);

        toWrites = Answer.Kind.DONE;
        runTimers(10);
        assertThat(aim.node()).isEqualTo(4);
        assertThat(timers).as("the checks have ended").isEmpty();
    }

    @Test
    void severalFailuresOfOneEndpointMoveTheClientOnlyOnce() {
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.empty(), transport, "check");

        aim.lost(4);
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(2);

        aim.lost(2);
        aim.lost(7);
        assertThat(aim.node()).isEqualTo(4);
    }

    @Test
    void aBalancerIgnoresFailedRequestsAndSkipsEndpointsThatDoNotWork() {
        Set<Integer> working = new HashSet<>(Set.of(4, 2, 7));
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.of(working::contains), transport, "check");
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(4);
        working.remove(4);
        assertThat(aim.node()).isEqualTo(2);
        working.clear();
        assertThat(aim.node()).isEqualTo(4);
        assertThat(closed).as("idle connections are closed at each switch").containsExactly(2, 4);
    }
}
