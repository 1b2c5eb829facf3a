package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.World;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WithdrawalsTest {
    private final List<RunLine> lines = new ArrayList<>();
    private final Journal journal = new Journal(ClusterView.allDown(3), lines::add, () -> 0, view -> {});
    private long now;

    private void elect(int leader) {
        journal.publish(new RunEvent.RoleChanged(now, "c1", "t1", leader, Role.Leader, 2));
        for (int node = 0; node < 3; node++) {
            journal.publish(new RunEvent.Up(now, "c1", "t1", node));
            journal.publish(new RunEvent.LeaderChanged(now, "c1", "t1", node, leader, 2));
        }
    }

    @Test
    void aRevocationFollowsAFailover() {
        StoredSecret secret = new StoredSecret((node, key, value, timeout) -> {
            now++;
            elect(2);
            return node == 2;
        }, (node, key, local, timeout) -> "", false);

        try (Withdrawals things = new Withdrawals("t1", "c1", World.load("us-eu-ap"), List.of(secret), () -> now,
                journal)) {
            assertThat(things.withdraw(0, 5)).isTrue();
        }
        assertThat(lines).last()
                .isEqualTo(new Access(0, "c1", "", "secret-t1", "ap-northeast-1", 2, 2, Access.Answer.WITHDRAWN));
    }
}
