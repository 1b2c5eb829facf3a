package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.GAP;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.INTERVAL;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.SECOND;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Keeps the connection that carries heartbeats to one peer. While the link is silent, it sends a series of connection
 * requests, and the first that is answered replaces the connection.
 */
final class Dialer {
    private static final int MOST_REQUESTS = 48;
    private static final long LONGEST_WAIT = 5 * SECOND;
    /** Requests are spaced by this fraction of the silence so far, which is then the error of its length. */
    private static final int RESOLUTION = 50;
    private static final long LEAST_SPACING = 20 * Heartbeat.MILLI;

    private final InetSocketAddress source;
    private final InetSocketAddress peer;
    private final Selector selector;
    private final LinkWatch watch;
    private final Object attachment;
    private final Deque<Request> requests = new ArrayDeque<>();
    private SocketChannel connection;
    private boolean dialing;
    private long nextRequest;
    private long lastRequest;
    private long dialed;
    private long failed;

    /** @param previous when the request before it in the series was sent, or 0 */
    private record Request(SocketChannel channel, long sent, long previous) {}

    /** @param attachment of the selection keys, for which the caller must call {@link #answered} */
    Dialer(InetAddress source, InetSocketAddress peer, Selector selector, LinkWatch watch, Object attachment) {
        this.source = new InetSocketAddress(source, 0);
        this.peer = peer;
        this.selector = selector;
        this.watch = watch;
        this.attachment = attachment;
    }

    static long spacing(long silent) {
        return Math.max(LEAST_SPACING, Math.min(SECOND, silent / RESOLUTION));
    }

    /** When {@link #tick} has the next request of a series to send. */
    long due() {
        return dialing ? nextRequest : Long.MAX_VALUE;
    }

    void tick(long now) {
        long silent = watch.silent(now);
        long patience = watch.rtt() == 0
                ? LONGEST_WAIT
                : Math.max(2 * watch.rtt() + 4 * INTERVAL, Math.min(silent / 2, LONGEST_WAIT));
        while (!requests.isEmpty() && (now - requests.peek().sent() > patience || requests.size() >= MOST_REQUESTS)) {
            abort(requests.remove().channel());
        }
        if (now >= nextRequest && (dialing || connection == null || silent > GAP)) {
            request(now, dialing ? lastRequest : 0);
            dialing = true;
            lastRequest = now;
            // A peer that has never answered may not run yet, and there is no silence to measure.
            nextRequest = now + (watch.last() == null ? SECOND / 2 : spacing(silent));
        }
    }

    private void request(long now, long previous) {
        SocketChannel channel = null;
        try {
            channel = SocketChannel.open();
            boolean done = connect(channel);
            channel.register(selector, done ? SelectionKey.OP_WRITE : SelectionKey.OP_CONNECT, attachment);
            requests.add(new Request(channel, now, previous));
        } catch (IOException unreachable) {
            abort(channel);
        }
    }

    /** Begins to connect a new channel to the peer, and returns whether that is already done. */
    boolean connect(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        // A reset leaves nothing behind that retransmits or waits.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        return channel.bind(source).connect(peer);
    }

    /** Handles the answer to a request, and returns whether there is a new connection. */
    boolean answered(SelectionKey key, long now) {
        Request request = null;
        for (Request open : requests) {
            request = open.channel() == key.channel() ? open : request;
        }
        try {
            if (request == null || !request.channel().finishConnect()) {
                return false;
            }
        } catch (IOException refused) {
            requests.remove(request);
            abort(request.channel());
            return false;
        }
        key.interestOps(0);
        requests.remove(request);
        // TCP may have repeated the request, or a queue may have held it. Then later requests have failed, too.
        dialed = Math.max(request.sent(), now - watch.rtt());
        failed = request.previous();
        for (Request open : requests) {
            failed = open.sent() <= dialed - Heartbeat.PAUSE ? Math.max(failed, open.sent()) : failed;
        }
        close();
        connection = request.channel();
        dialing = false;
        watch.requestFailed(failed);
        // The peer needs time to confirm. The kernel of a paused peer accepts connections that nobody reads.
        nextRequest = now + Math.max(3 * watch.rtt() + GAP, watch.rtt() == 0 ? SECOND : 0);
        if (failed == 0) {
            nextRequest = Math.max(nextRequest, now + Math.min(SECOND, watch.silent(now)));
        }
        return true;
    }

    /** Sends a message if there is a connection, and never waits. */
    void send(ByteBuffer message) {
        try {
            if (connection == null || connection.write(message) == Heartbeat.BYTES) {
                return;
            }
        } catch (IOException reset) {
            nextRequest = Math.min(nextRequest, lastRequest + SECOND);
        }
        abort(connection);
        connection = null;
    }

    long dialed() {
        return dialed;
    }

    long failed() {
        return failed;
    }

    void close() {
        abort(connection);
        while (!requests.isEmpty()) {
            abort(requests.remove().channel());
        }
    }

    static void abort(Closeable channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException closedAnyway) {
            return;
        }
    }
}
