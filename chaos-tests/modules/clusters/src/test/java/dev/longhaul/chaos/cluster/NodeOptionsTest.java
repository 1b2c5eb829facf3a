package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    @SuppressWarnings("deprecation")
    void flagsBecomeTypedAndOtherArgumentsReachTheNodeInOrder() {
        List<String> flags = List.of("--on-stop", "leave", "--reads", "lease", "--preferred-leaders", "2,0",
                "--session-timeout=5000", "--segment-bytes", "65536", "--election-timer", "last-contact",
                "--node-timeouts", "2:1000-2000/100,10:0.5-2");

        NodeOptions options = new NodeOptions(SLOW, "all", flags);

        assertEquals(flags, options.flags());
        assertEquals(List.of(2, 0), options.preferredLeaders());
        assertEquals(ElectionTimer.LAST_CONTACT, options.tuning().timer());
        assertEquals(ElectionTimer.LAST_CONTACT, NodeOptions.timer(flags));
        assertEquals(ElectionTimer.RESET, new NodeOptions(SLOW, "all").tuning().timer());
        assertEquals(List.of("--election-timer", "reset"), options.timedBy(ElectionTimer.RESET).flags());
    }

    @ParameterizedTest
    @CsvSource({"--reads, leese", "--election-timer, never", "--node-timeouts, 1", "--preferred-leaders, eu"})
    @SuppressWarnings("deprecation")
    void anInvalidFlagIsNamed(String flag, String value) {
        String message = assertThrows(IllegalArgumentException.class,
                () -> new NodeOptions(SLOW, "all", List.of(flag, value))).getMessage();

        assertTrue(message.startsWith(flag + " " + value + ": invalid value"), message);
    }

    @Test
    void protectionsHaveOneSpelling() {
        assertEquals(new Protections(true, false, true), Protections.parse("[Stickiness, prevote]"));
        assertEquals("prevote,stickiness", new NodeOptions(SLOW, "stickiness,prevote").protection());
        assertEquals("checkquorum", new Protections(false, true, false).text());
        assertEquals("all", Protections.parse("checkquorum,stickiness,prevote").text());
        assertEquals("none", Protections.parse("[]").text());
        assertEquals(Protections.ALL, Protections.parse("all"));
        assertEquals(Protections.NONE, Protections.parse("none"));
        assertThrows(IllegalArgumentException.class, () -> Protections.parse("all,prevote"));
    }
}
