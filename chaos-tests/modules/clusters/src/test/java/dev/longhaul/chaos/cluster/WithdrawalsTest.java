package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.regions.World;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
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
    void onlyUsesThatBeganAfterTheRevocationEndIt() {
        AtomicLong clock = new AtomicLong();
        Semaphore answers = new Semaphore(3);
        Withdrawable refused = new Withdrawable() {
            @Override
            public String kind() {
                return "token";
            }

            @Override
            public boolean grant(int node, String name, Duration timeout) {
                return true;
            }

            @Override
            public Access.Answer use(int node, String name, Duration timeout) throws InterruptedException {
                answers.acquire();
                return Access.Answer.REFUSED;
            }

            @Override
            public boolean withdraw(int node, String name, Duration timeout) {
                return clock.incrementAndGet() > 0;
            }
        };

        try (Withdrawals things = new Withdrawals("t1", "c1", World.load("us-eu-ap"), List.of(refused), clock::get,
                journal)) {
            things.grant(0, 5);
            await().until(() -> answers.getQueueLength() == 3);
            things.withdraw(0, 5);

            assertThat(things.over()).isFalse();
            answers.release(1000);
            await().until(things::over);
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
