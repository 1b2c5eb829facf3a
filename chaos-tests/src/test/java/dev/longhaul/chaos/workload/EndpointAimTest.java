package dev.longhaul.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointAimTest {
    @Test
    void severalFailuresOfOneEndpointMoveTheClientOnlyOnce() {
        EndpointAim aim = new EndpointAim(List.of(4, 2, 7));

        aim.lost(4);
        aim.lost(4);
        assertThat(aim.node()).isEqualTo(2);

        aim.lost(2);
        aim.lost(7);
        assertThat(aim.node()).isEqualTo(4);
    }
}
