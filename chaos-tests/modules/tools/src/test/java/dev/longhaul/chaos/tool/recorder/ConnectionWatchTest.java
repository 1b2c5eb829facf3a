package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.RecordingLine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both connections from one peer, in virtual time. Times are milliseconds. */
class ConnectionWatchTest {
    private final List<RecordingLine> lines = new ArrayList<>();
    private final SharedClock clock = new SharedClock(0);
    private final LinkWatch link = new LinkWatch("b", 8, clock, line -> {});
    private final ConnectionWatch watch = new ConnectionWatch("b", link, clock, lines::add);
    private long session = 2;
    private long now;

    private void run(long length, boolean linkDelivers, boolean connectionDelivers) {
        for (long end = now + length; now < end; now += 50) {
            Heartbeat beat = new Heartbeat(0, session, now * MILLI, 0, 0, 0, 0, 0, 0, 0);
            if (linkDelivers) {
                watch.acceptFromLink(beat, now * MILLI);
                link.accept(beat, now * MILLI, 0);
            }
            if (connectionDelivers) {
                watch.accept(beat, now * MILLI);
            }
        }
    }

    private List<String> silences() {
        watch.finish();
        return lines.stream().map(RecordingLine::text).filter(text -> text.startsWith("silence")).toList();
    }

    @BeforeEach
    void connect() {
        run(1050, true, true);
    }

    @Test
    void aDeadConnectionIsASilenceAlthoughANewOneWorks() {
        run(100, false, false);
        run(9850, true, false);
        run(1000, true, true);
        assertThat(silences()).containsExactly("silence 1000 4847 10000 b");
    }

    @ParameterizedTest
    @CsvSource({"0, 250", "700, 750", "3100, 3150", "60000, 0"})
    void aSilenceOfTheLinkAndItsBackoffDoNotCountAgain(long silence, long backoff) {
        run(silence, false, false);
        run(backoff, true, false);
        run(1000, true, true);
        assertThat(silences()).isEmpty();
    }

    @Test
    void aBurstExplainsTheGapEvenIfTheConnectionRecoversFirst() {
        run(1500, false, false);
        run(1000, true, false);
        run(3700, false, false);
        run(50, false, true);
        run(1000, true, true);
        assertThat(silences()).isEmpty();
    }

    @Test
    void aLaterLostPacketDoesNotHideADeadConnection() {
        run(8000, true, false);
        run(150, false, false);
        run(1800, true, false);
        run(1000, true, true);
        assertThat(silences()).containsExactly("silence 1000 4647 10000 b");
    }

    @Test
    void aRestartOfThePeerIsNoSilence() {
        session = 4;
        run(2000, true, false);
        run(1000, true, true);
        assertThat(silences()).isEmpty();
    }

    @Test
    void aConnectionThatNeverRecoversIsRecordedAndReplaced() {
        run(24_000, true, false);
        assertThat(watch.isDead(now * MILLI)).isFalse();
        run(2000, true, false);
        assertThat(watch.isDead(now * MILLI)).isTrue();
        assertThat(silences()).containsExactly("silence 1000 12847 26000 b");
    }
}
