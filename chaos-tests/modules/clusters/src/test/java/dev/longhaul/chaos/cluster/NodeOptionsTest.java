package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.longhaul.raft.ReadKind;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeOptionsTest {
    private static final long MILLI = 1_000_000;
    private static final Timeouts SLOW = new Timeouts(5000 * MILLI, 10_000 * MILLI, 500 * MILLI);

    @Test
    void aNodeIsToldItsOwnTimeoutsAndNothingOfTheOthers() {
        NodeParameter reads = new NodeParameter.Reads(ReadKind.INDEX);
        Timeouts fast = new Timeouts(MILLI / 2, 2 * MILLI, MILLI / 4);
        NodeOptions all = new NodeOptions(SLOW, Protections.ALL,
                new NodeTuning(List.of(new NodeParameter.NodeTimeouts(Map.of(10, fast)), reads)));

        assertEquals(new NodeOptions(fast, Protections.ALL, new NodeTuning(List.of(reads))), all.of(10));
        assertEquals(new NodeOptions(SLOW, Protections.ALL, new NodeTuning(List.of(reads))), all.of(1));
        assertEquals(MILLI / 20, all.smear());
    }

    @Test
    void protectionsHaveOneSpelling() {
        assertEquals(new Protections(true, false, true), Protections.parse("[Stickiness, prevote]"));
        assertEquals("prevote,stickiness", new NodeOptions(SLOW, "stickiness,prevote").protections().text());
        assertEquals("checkquorum", new Protections(false, true, false).text());
        assertEquals("all", Protections.parse("checkquorum,stickiness,prevote").text());
        assertEquals("none", Protections.parse("[]").text());
        assertEquals(Protections.ALL, Protections.parse("all"));
        assertEquals(Protections.NONE, Protections.parse("none"));
        assertThrows(IllegalArgumentException.class, () -> Protections.parse("all,prevote"));
    }
}
