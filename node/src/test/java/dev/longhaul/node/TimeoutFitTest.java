package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Options;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

/** Round trips in milliseconds against an election timeout that begins at 150 ms. */
class TimeoutFitTest {
    private static Optional<String> misfit(int others, long... roundTripsMs) {
        List<Long> nanos = LongStream.of(roundTripsMs).mapToObj(ms -> ms * 1_000_000).toList();
        return TimeoutFit.misfit(others, nanos, TimeoutFit.Limit.of(options(true)));
    }

    private static Options options(boolean checkQuorum) {
        return new Options(150_000_000, 300_000_000, 15_000_000, true, checkQuorum, true, 1, 1);
    }

    @Test
    void aLastContactLeaderNeedsItsQuorumWithinHalfTheTimeout() {
        List<Long> roundTrips = List.of(80_000_000L, 80_000_000L);
        assertEquals(Optional.of("the RTT to the nearest quorum is 80 ms, but the leader lease (half the minimum"
                + " election timeout) is 75 ms, so the cluster cannot keep a leader. Use --election-timeout 400-800"
                + " on every node."),
                TimeoutFit.misfit(2, roundTrips,
                        TimeoutFit.Limit.of(options(true).timedBy(ElectionTimer.LAST_CONTACT))));
        assertEquals(Optional.empty(), TimeoutFit.misfit(2, roundTrips,
                TimeoutFit.Limit.of(options(false).timedBy(ElectionTimer.LAST_CONTACT))));
    }

    @Test
    void aNearMajorityAndANextOneThatIsNearFit() {
        assertEquals(Optional.empty(), misfit(2, 70, 149));
        assertEquals(Optional.empty(), misfit(4, 1, 70, 149, 600),
                "two of four others are needed, three if one is lost");
        assertEquals(Optional.empty(), misfit(0));
        assertEquals(Optional.empty(), misfit(1, 149));
    }

    @Test
    void aMajorityThatIsTooFarDoesNotFit() {
        assertEquals(Optional.of("the RTT to the nearest quorum is 150 ms, but the minimum election timeout is"
                + " 150 ms, so the"
                + " cluster cannot keep a leader. Use --election-timeout 750-1500 on every node."),
                misfit(2, 150, 200));
    }

    /** Europe and Asia, should America be lost. */
    @Test
    void twoRegionsThatAreLeftTooFarApartDoNotFit() {
        assertEquals(Optional.of("if a nearby member fails, the RTT to a quorum will be 240 ms, but the"
                + " minimum election"
                + " timeout is 150 ms, so the cluster will not be able to keep a leader. Use --election-timeout"
                + " 1200-2400 on every node."), misfit(2, 75, 233));
    }

    @Test
    void ofMembersThatDoNotAnswerNothingIsKnown() {
        assertEquals(Optional.empty(), misfit(2));
        assertEquals(Optional.empty(), misfit(4, 900));
        assertEquals(Optional.empty(), misfit(2, 75));
    }
}
