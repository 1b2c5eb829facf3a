package dev.longhaul.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EndpointAimTest {
    private final List<Integer> closed = new ArrayList<>();

    @Test
    void severalFailuresOfOneEndpointMoveTheClientOnlyOnce() {
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.empty(), closed::add);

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
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.of(working::contains), closed::add);
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(4);
        working.remove(4);
        assertThat(aim.node()).isEqualTo(2);
        working.clear();
        assertThat(aim.node()).isEqualTo(4);
        assertThat(closed).as("idle connections are closed at each switch").containsExactly(2, 4);
    }
}
