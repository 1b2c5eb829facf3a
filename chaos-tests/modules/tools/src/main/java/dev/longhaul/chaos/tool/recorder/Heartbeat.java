package dev.longhaul.chaos.tool.recorder;

import dev.longhaul.regions.RecordingLine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * The only message between recorders. Its times are on the sender's clock, except {@code echo}.
 *
 * @param route identifies the sender's and the receiver's site, plus the message's purpose
 * @param session differs at each start of the sender
 * @param shared the {@link SharedClock}, in milliseconds
 * @param paused the sum of the sender's pauses
 * @param dialed when the connection request that this message follows was sent, at the latest
 * @param failed when the last unanswered request before that one was sent; 0 if there was none
 * @param echoSession the receiver's session that the sender has last heard; 0 if none
 * @param echo the time {@code sent} of that message
 * @param held how long ago that message arrived
 */
record Heartbeat(long route, long session, long sent, long shared, long paused, long dialed, long failed,
        long echoSession, long echo, long held) {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;
    static final long INTERVAL = 50 * MILLI;
    /** A timer that is late by this much shows a pause. */
    static final long PAUSE = 50 * MILLI;
    /** Heartbeats that are further apart show a gap. No delay below {@link #PAUSE} explains that. */
    static final long GAP = INTERVAL + PAUSE + 5 * MILLI;
    static final int BYTES = 11 * Long.BYTES;

    /** Added to the route of a heartbeat on the persistent connection. */
    static final long PERSISTENT = 1;
    /** Added to the route of a request to replace that connection. */
    static final long REPLACE = 2;

    /** "LHREC001" */
    private static final long MAGIC = 0x4c48_5245_4330_3031L;

    static long newSession() {
        return 2 * new SplittableRandom().nextLong(1, Long.MAX_VALUE / 2);
    }

    /** Recorders of format 1 have odd sessions, and refuse a persistent connection. */
    boolean supportsPersistent() {
        return session % 2 == 0;
    }

    static long route(String from, String to) {
        return UUID.nameUUIDFromBytes((from + " " + to).getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** Reads {@link #BYTES} bytes; empty if they are no heartbeat. */
    static Optional<Heartbeat> read(ByteBuffer in) {
        long magic = in.getLong();
        Heartbeat beat = new Heartbeat(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(),
                in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        boolean valid = magic == MAGIC && beat.session != 0 && beat.shared < RecordingLine.LATEST / 2
                && (beat.sent | beat.shared | beat.paused | beat.dialed | beat.failed | beat.echo | beat.held) >= 0
                && Math.max(Math.max(beat.paused, beat.held), Math.max(beat.dialed, beat.failed)) <= beat.sent;
        return valid ? Optional.of(beat) : Optional.empty();
    }

    void write(ByteBuffer out) {
        out.putLong(MAGIC).putLong(route).putLong(session).putLong(sent).putLong(shared).putLong(paused)
                .putLong(dialed).putLong(failed).putLong(echoSession).putLong(echo).putLong(held);
    }
}
