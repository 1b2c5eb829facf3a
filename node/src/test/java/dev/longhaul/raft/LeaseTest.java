package dev.longhaul.raft;

import static dev.longhaul.raft.TestCluster.MS;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** P22: leases of nine tenths of T_min over clocks of different speed, and leaders that stand still. {@link Invariants} see every read that is too old. */
class LeaseTest {
    private static final long T_MIN = 150 * MS;
    private static final long T_MAX = 300 * MS;

    private final TestCluster cluster = new TestCluster(3,
            TestCluster.options(true, true, true).leasing(T_MIN / 10 * 9), 1);
    private int byLease;
    private int deposed;

    /** The leader reads all the time, also in the moment in which it goes on, before it hears what has happened meanwhile. */
    private void disturbLeaders(long slowest, long quickest) {
        for (TestServer server : cluster.servers()) {
            server.clockRate = server.id.value() == 0 ? slowest : quickest;
        }
        cluster.startAll();
        for (int i = 0; i < 60; i++) {
            TestServer leader = cluster.awaitLeader();
            assertTrue(cluster.commits("before " + i, 10 * T_MAX));
            long term = leader.view().currentTerm();
            switch (i % 3) {
                case 0 -> leader.pause(2 * T_MAX);
                case 1 -> cluster.isolate(leader.id.value());
                default -> cluster.servers().forEach(other -> cluster.cut(other.id.value(), leader.id.value()));
            }
            boolean paused = i % 3 == 0;
            for (long end = cluster.now() + 2 * T_MAX; cluster.now() < end;) {
                cluster.runFor(MS);
                if (!paused || cluster.now() >= end) {
                    byLease += reads(leader) ? 1 : 0;
                }
                cluster.leader().filter(next -> next != leader).ifPresent(next -> next.propose("next"));
            }
            cluster.healAll();
            deposed += cluster.awaitLeader().view().currentTerm() > term ? 1 : 0;
        }
    }

    private static boolean reads(TestServer leader) {
        return leader.replies.get(leader.read(ReadKind.LEASE).value()) instanceof Reply.MayRead read
                && read.kind() == ReadKind.LEASE;
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"1000,1000", "950,1050", "1050,950", "1000,1100"})
    void noReadIsTooOldWhileClocksDifferByATenth(long slowest, long quickest) {
        disturbLeaders(slowest, quickest);
        assertTrue(byLease > 500 && deposed > 30, byLease + " reads by lease, " + deposed + " leaders deposed");
    }

    /** Else the test above would prove nothing. */
    @Test
    void aClockThatIsMuchSlowerIsSeen() {
        assertTrue(assertThrows(AssertionError.class, () -> disturbLeaders(500, 1100)).getMessage()
                .contains("reads by LEASE what is too old"));
    }
}
