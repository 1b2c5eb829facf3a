package dev.longhaul.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EndpointAimTest {
    @Test
    void severalFailuresOfOneEndpointMoveTheClientOnlyOnce() {
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.empty());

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
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7), Optional.of(working::contains));
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(4);
        working.remove(4);
        assertThat(aim.node()).isEqualTo(2);
        working.clear();
        assertThat(aim.node()).isEqualTo(4);
    }
}
