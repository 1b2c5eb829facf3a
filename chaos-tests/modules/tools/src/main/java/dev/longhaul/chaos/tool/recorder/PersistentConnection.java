package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.GAP;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.SECOND;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A second connection to a peer. Like Raft's, and unlike the {@link Dialer}'s, it stays open through a silence. */
final class PersistentConnection {
    /** Until then, the peer's requests for a new connection may still refer to the previous one. */
    private static final long MIN_AGE = 10 * SECOND;

    private final Dialer dialer;
    private final LinkWatch watch;
    private SocketChannel channel;
    private long opened = -MIN_AGE;
    private long peerSession;

    PersistentConnection(Dialer dialer, LinkWatch watch) {
        this.dialer = dialer;
        this.watch = watch;
    }

    /** Sends a message to a peer that has been heard, or begins to connect. Never waits. */
    void send(ByteBuffer message, long now) {
        try {
            if (channel != null && channel.isOpen() && peerSession == watch.last().session()
                    && channel.finishConnect()) {
                if (channel.write(message) < Heartbeat.BYTES) {
                    close();
                }
            } else if (now - opened > SECOND + 2 * watch.rtt() && now - watch.heard() <= GAP) {
                close();
                opened = now;
                peerSession = watch.last().session();
                channel = SocketChannel.open();
                dialer.connect(channel);
            }
        } catch (IOException reset) {
            close();
        }
    }

    /** Gives up a connection that the peer reports as dead. TCP would keep trying for a quarter of an hour. */
    void replace(long now) {
        if (now - opened > MIN_AGE) {
            close();
        }
    }

    void close() {
        Dialer.abort(channel);
    }
}
