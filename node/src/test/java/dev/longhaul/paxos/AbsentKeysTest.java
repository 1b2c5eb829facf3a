package dev.longhaul.paxos;

import static dev.longhaul.paxos.TestWorld.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that does not create an absent key leaves no state on any server. */
class AbsentKeysTest {
    private final TestWorld world = RoundTripsTest.world(Options.OnConflict.HAND_ON);

    @ParameterizedTest
    @CsvSource({"get, absent", "delete, absent", "cas 7 v, conflict"})
    void aRequestThatChangesNothingLeavesNothing(String operation, String result) {
        assertEquals(result, RoundTripsTest.ask(world, 0, operation).result().kind());
        assertEquals(List.of(0, 0, 0), keys());
    }

    @Test
    void aReadThatTimesOutLeavesNothing() {
        world.cut(0, 1);
        world.cut(0, 2);
        assertNull(RoundTripsTest.ask(world, 0, "get").result());
        assertEquals(List.of(0, 0, 0), keys());
    }

    @Test
    void aReadThatOutlastsAPartitionIsAnsweredAndLeavesNothing() {
        world.cut(0, 1);
        world.cut(0, 2);
        world.at(2000 * MS, world::heal);
        assertEquals("absent", RoundTripsTest.ask(world, 0, "get").result().kind());
        assertEquals(List.of(0, 0, 0), keys());
    }

    @Test
    void repliesThatTakeLongerThanTheRetryIntervalStillCount() {
        world.delay[1][0] = 2000 * MS;
        world.delay[2][0] = 2000 * MS;
        assertEquals("absent", RoundTripsTest.ask(world, 0, "get").result().kind());
        assertEquals(List.of(0, 0, 0), keys());
    }

    @Test
    void aPromiseForAnAbsentKeyIsKept() {
        world.cut[1][0] = true;
        world.cut[2][0] = true;
        assertNull(RoundTripsTest.ask(world, 0, "put v").result());
        world.heal();

        assertEquals("absent", RoundTripsTest.ask(world, 1, "get").result().kind());
        for (TestNode node : world.nodes) {
            assertEquals(new Ballot(1, new ServerId(0)), node.core().held(Bytes.ofUtf8("key")).promised());
        }
    }

    private List<Integer> keys() {
        List<Integer> keys = new ArrayList<>();
        world.nodes.forEach(node -> keys.add(node.core().view().keys()));
        return keys;
    }
}
