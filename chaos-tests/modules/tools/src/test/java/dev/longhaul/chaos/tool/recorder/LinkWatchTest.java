package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.RecordingLine;
import dev.longhaul.regions.RecordingLine.Type;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One direction of a link with an RTT of 100 ms, in virtual time. The peer's clock is an hour ahead. */
class LinkWatchTest {
    private static final long OWN = 7;
    private static final long AHEAD = 3_600_000;
    private static final long ONE_WAY = 50;

    private final List<RecordingLine> lines = new ArrayList<>();
    private final SharedClock clock = new SharedClock(0);
    private final LinkWatch watch = new LinkWatch("b", OWN, clock, lines::add);
    private long session = 1;
    private long dialed;
    private long failed;
    private long peerPaused;
    private long ownPaused;

    private Heartbeat beat(long sent) {
        return new Heartbeat(0, session, (AHEAD + sent) * MILLI, AHEAD + sent, peerPaused * MILLI,
                (AHEAD + dialed) * MILLI, failed == 0 ? 0 : (AHEAD + failed) * MILLI, OWN,
                (sent - ONE_WAY - 10) * MILLI, 10 * MILLI);
    }

    private void deliver(long sent, long arrival) {
        watch.tick(arrival * MILLI);
        watch.accept(beat(sent), arrival * MILLI, ownPaused * MILLI);
    }

    private void steady(long from, long to) {
        for (long sent = from; sent <= to; sent += 50) {
            deliver(sent, sent + ONE_WAY);
        }
    }

    /** The peer's request at {@code answered} is the first that gets through. */
    private void reconnect(long answered) {
        dialed = answered;
        failed = answered - 20;
        steady(answered + 2 * ONE_WAY, answered + 3000);
    }

    private List<String> written(Type type) {
        watch.finish();
        return lines.stream().filter(line -> line.type() == type).map(RecordingLine::text).toList();
    }

    @Test
    void aQuietLinkGivesItsObservedTimeAndRtt() {
        steady(1000, 5000);
        assertThat(written(Type.LINK)).containsExactly("link 1050 4000 b 100.000");
        assertThat(written(Type.SILENCE)).isEmpty();
    }

    @Test
    void aSilenceEndsWithTheFirstAnsweredRequestAndNotWithTheFirstHeartbeat() {
        steady(1000, 2000);
        reconnect(3000);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 930 1000 b");
    }

    @Test
    void retransmissionsThatArriveBeforeTheNewConnectionAreTheSameSilence() {
        steady(1000, 2000);
        deliver(2050, 3030);
        deliver(2100, 3140);
        reconnect(3000);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 930 980 b");
    }

    @Test
    void aGapWithoutALostRequestHasOnlyAnUpperBound() {
        steady(1000, 2000);
        steady(2300, 5000);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 0 300 b");
    }

    @Test
    void twoSilencesInARowStayTwo() {
        steady(1000, 2000);
        steady(2300, 2600);
        reconnect(3600);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 0 300 b", "silence 2600 930 1000 b");
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aPauseAtEitherEndIsNoSilence(boolean own, boolean kernelToo) {
        steady(1000, 2000);
        ownPaused = own ? 1960 : 0;
        peerPaused = own ? 0 : 1960;
        if (kernelToo) {
            reconnect(4010);
        } else {
            steady(4000, 7000);
        }
        assertThat(written(Type.SILENCE)).isEmpty();
    }

    @Test
    void aShortPauseDoesNotHideALongSilence() {
        steady(1000, 2000);
        ownPaused = 100;
        reconnect(5000);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 2830 3000 b");
    }

    @Test
    void aPeerThatFrozeWithItsClockIsSilentForAsLongAsOwnRequestsFailed() {
        steady(1000, 2000);
        watch.requestFailed(5000 * MILLI);
        deliver(2050, 5080);
        assertThat(written(Type.SILENCE)).containsExactly("silence 2000 2800 3030 b");
    }

    @Test
    void theTimeInWhichThePeersRecorderWasDownIsUnobserved() {
        steady(1000, 2000);
        session = 3;
        reconnect(60_000);
        assertThat(written(Type.LINK)).containsExactly("link 1050 1000 b 100.000", "link 60150 2900 b 100.000");
        assertThat(written(Type.SILENCE)).isEmpty();
    }

    @Test
    void theSharedClockFollowsOnlyAPeerThatIsAhead() {
        clock.advance(clock.lead(beat(1000), 1050 * MILLI, 100 * MILLI));
        assertThat(clock.millis(1000 * MILLI)).isEqualTo(AHEAD + 1000);
        assertThat(clock.lead(beat(2000), 2047 * MILLI, 100 * MILLI)).isZero();
        assertThat(clock.lead(beat(2000), 9000 * MILLI, 100 * MILLI)).isZero();
    }
}
