package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.GAP;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.INTERVAL;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.SECOND;

import dev.longhaul.regions.RecordingLine;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Turns one peer's heartbeats into observed time, RTTs and silences. It has no clock and no socket.
 *
 * <p>A gap between heartbeats outlasts the network's silence, because TCP backs off. The peer's {@link Dialer} finds
 * the real end: it lies between the last connection request that was lost and the first that was answered.
 */
final class LinkWatch {
    private static final int MOST_RTTS = 1024;
    private static final long LONGEST_RTT = 10 * SECOND;

    private final String peer;
    private final long session;
    private final SharedClock clock;
    private final Consumer<RecordingLine> out;
    private final long[] rtts = new long[MOST_RTTS];
    private int rttCount;
    private long rtt;
    private Heartbeat last;
    private long heard;
    private long pausedWhenHeard;
    private long observedFrom;
    private long connected;
    private long ownFailure;
    private Gap gap;

    /** A gap whose bounds later messages may still narrow. */
    private static final class Gap {
        private Heartbeat before;
        private long start;
        private long pausedBefore;
        private long length;
        private long shortest;
        private long longest;
        private long paused;
    }

    /** @param session this recorder's */
    LinkWatch(String peer, long session, SharedClock clock, Consumer<RecordingLine> out) {
        this.peer = peer;
        this.session = session;
        this.clock = clock;
        this.out = out;
    }

    /**
     * Takes a heartbeat, and returns false if a newer one has overtaken it.
     *
     * @param paused the sum of this recorder's pauses
     */
    boolean accept(Heartbeat beat, long now, long paused) {
        if (last == null || beat.session() != last.session()) {
            // Nobody knows what the network did while the peer's recorder was not running.
            finish();
            observedFrom = now;
            connected = now;
        } else if (beat.sent() <= last.sent()) {
            return false;
        } else {
            measureGap(beat, now, paused);
        }
        measureRtt(beat, now);
        last = beat;
        heard = now;
        pausedWhenHeard = paused;
        return true;
    }

    private void measureGap(Heartbeat beat, long now, long paused) {
        boolean reconnected = beat.dialed() != last.dialed();
        if (gap != null && (reconnected ? beat.dialed() : beat.sent()) - gap.before.sent() > gap.length + GAP
                + Dialer.spacing(gap.length)) {
            if (now - heard <= GAP) {
                // Only a connection request from the time of the gap tells anything about its end.
                connected = reconnected ? now : connected;
                return;
            }
            closeGap();
        }
        // On a long link, the first window of a new connection lasts less than a round trip.
        boolean slowStart = heard - connected < 2 * rtt && now - heard < rtt;
        if (gap == null && now - heard > GAP && !slowStart) {
            gap = new Gap();
            gap.before = last;
            gap.start = heard;
            gap.pausedBefore = pausedWhenHeard;
            gap.length = now - heard;
            gap.longest = gap.length;
            // These lost requests are the only evidence if the peer's host froze together with its clock.
            gap.shortest = ownFailure - heard - INTERVAL - rtt;
        }
        if (gap != null) {
            gap.paused = paused - gap.pausedBefore + beat.paused() - gap.before.paused();
        }
        if (gap != null && reconnected) {
            long handshake = beat.sent() - beat.dialed();
            gap.longest = Math.min(gap.longest,
                    Math.max(beat.dialed() - gap.before.sent(), now - gap.start - handshake));
            gap.shortest = Math.max(gap.shortest, beat.failed() - gap.before.sent() - INTERVAL);
            closeGap();
        }
        connected = reconnected ? now : connected;
    }

    private void measureRtt(Heartbeat beat, long now) {
        long sample = now - beat.echo() - beat.held();
        if (beat.echoSession() == session && beat.held() <= GAP && sample > 0 && sample <= LONGEST_RTT) {
            rtts[rttCount++ % MOST_RTTS] = sample;
            rtt = rtt == 0 ? sample : Math.min(rtt, sample);
        }
    }

    /** Notes that this recorder's own connection request of that time got no answer. */
    void requestFailed(long time) {
        ownFailure = time;
        if (gap != null && time < gap.start + gap.length) {
            gap.shortest = Math.max(gap.shortest, time - gap.start - INTERVAL - rtt);
        }
    }

    /** Writes a gap for which the peer's new connection is overdue. */
    void tick(long now) {
        if (gap != null && now - gap.start - gap.length > SECOND + Dialer.spacing(gap.length) + 3 * rtt) {
            closeGap();
        }
    }

    private void closeGap() {
        long longest = Math.max(INTERVAL, gap.longest);
        long shortest = Math.min(gap.shortest, longest) - gap.paused;
        // A pause at either end is in that end's recording, and must not count again as a silence.
        if (gap.paused == 0 || shortest > INTERVAL) {
            out.accept(clock.disturbance(RecordingLine.Type.SILENCE, gap.start - rtt / 2, Math.max(0, shortest),
                    longest, peer));
        }
        gap = null;
    }

    /** Writes the time observed since the last call. A silence counts only once the same session has ended it. */
    void summarize() {
        int count = Math.min(rttCount, MOST_RTTS);
        if (count > 0 && heard > observedFrom && gap == null) {
            Arrays.sort(rtts, 0, count);
            out.accept(clock.period(RecordingLine.Type.LINK, observedFrom, heard, peer, rtts[count / 2]));
            // The route may have become longer.
            rtt = rtts[0];
            rttCount = 0;
            observedFrom = heard;
        }
    }

    void finish() {
        if (gap != null) {
            closeGap();
        }
        summarize();
    }

    /** The shortest recent RTT; 0 if none is known. */
    long rtt() {
        return rtt;
    }

    /** The latest heartbeat, or null. */
    Heartbeat last() {
        return last;
    }

    /** When the latest heartbeat arrived. */
    long heard() {
        return heard;
    }

    /** For how long either end has not heard the other. */
    long silent(long now) {
        return last == null ? now : Math.max(now - heard, last.echoSession() == session ? last.held() : GAP + 1);
    }
}
