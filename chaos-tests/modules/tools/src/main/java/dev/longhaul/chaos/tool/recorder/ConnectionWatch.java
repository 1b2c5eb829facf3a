package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.GAP;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.MILLI;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.SECOND;

import dev.longhaul.regions.RecordingLine;
import java.util.function.Consumer;

/**
 * Finds the gaps on a peer's {@link PersistentConnection} that no link silence and no pause explains. TCP doubles
 * its wait after each retransmission, so a fault of length L leaves a gap of L to 2 L plus one retransmission timeout.
 */
final class ConnectionWatch {
    /** Soon afterwards, the heartbeats would fill the send buffer. */
    private static final long DEAD_AFTER = 25 * SECOND;
    /** Linux's shortest retransmission timeout. */
    private static final long MIN_RTO = 200 * MILLI;

    private final String peer;
    private final LinkWatch link;
    private final SharedClock clock;
    private final Consumer<RecordingLine> out;
    private Heartbeat last;
    private long heard;
    /** How far into the current gap the link's own gaps may have defeated every retransmission. */
    private long explained;
    /** The sum of the link's later gaps, which are recorded separately. */
    private long unrelated;

    ConnectionWatch(String peer, LinkWatch link, SharedClock clock, Consumer<RecordingLine> out) {
        this.peer = peer;
        this.link = link;
        this.clock = clock;
        this.out = out;
    }

    /** Takes a heartbeat of the persistent connection, and returns false if it is out of date. */
    boolean accept(Heartbeat beat, long now) {
        if (link.last() == null || beat.session() != link.last().session()
                || last != null && beat.sent() <= last.sent()) {
            return false;
        }
        if (last == null) {
            out.accept(clock.period(RecordingLine.Type.CONNECTION, now, now, peer, 0));
        }
        noteLinkGap(now);
        closeGap(now);
        last = beat;
        heard = now;
        return true;
    }

    /** Takes a heartbeat of the other connection, before the {@link LinkWatch} does. */
    void acceptFromLink(Heartbeat beat, long now) {
        if (last != null && beat.session() != last.session()) {
            finish();
        }
        noteLinkGap(now);
    }

    private void noteLinkGap(long now) {
        if (now - link.heard() <= GAP) {
            return;
        }
        if (link.heard() - heard <= 2 * explained + retransmission()) {
            explained = now - heard;
        } else {
            unrelated += now - link.heard();
        }
    }

    /** The longest gap that one lost packet leaves. */
    private long retransmission() {
        return GAP + MIN_RTO + 2 * link.rtt();
    }

    private void closeGap(long end) {
        long shortest = (end - heard - retransmission()) / 2;
        if (last != null && shortest > explained) {
            out.accept(clock.disturbance(RecordingLine.Type.SILENCE, heard - link.rtt() / 2,
                    Math.max(explained, shortest - unrelated), end - heard, peer));
        }
        explained = 0;
        unrelated = 0;
    }

    /** Whether the peer should replace the connection. */
    boolean isDead(long now) {
        return now - heard > DEAD_AFTER;
    }

    /** Writes an open gap, as far as the peer is known to have run. */
    void finish() {
        closeGap(link.heard());
        last = null;
    }
}
