package dev.longhaul.chaos.tool.recorder;

import dev.longhaul.regions.RecordingLine;

/**
 * Dates the lines of a recording. It starts at the wall clock, runs with the monotonic clock, and moves forward to any
 * peer that is ahead. So all recordings share one timeline, however the hosts' clocks are set, stepped or drift.
 */
final class SharedClock {
    private static final long TOLERANCE_MILLIS = 5;

    private long startMillis;

    SharedClock(long startMillis) {
        this.startMillis = startMillis;
    }

    long millis(long time) {
        return startMillis + time / Heartbeat.MILLI;
    }

    /** By how many milliseconds a peer's clock is ahead, beyond the error of that estimate. */
    long lead(Heartbeat beat, long now, long rtt) {
        long lead = beat.shared() - millis(now - rtt / 2);
        return lead > TOLERANCE_MILLIS ? lead : 0;
    }

    void advance(long millis) {
        startMillis += millis;
    }

    RecordingLine period(RecordingLine.Type type, long from, long to, String peer, long rtt) {
        long length = millis(to) - millis(from);
        return new RecordingLine(type, millis(from), length, length, peer, (double) rtt / Heartbeat.MILLI);
    }

    RecordingLine disturbance(RecordingLine.Type type, long start, long shortest, long longest, String peer) {
        return new RecordingLine(type, millis(start), shortest / Heartbeat.MILLI,
                (longest + Heartbeat.MILLI - 1) / Heartbeat.MILLI, peer, 0);
    }
}
