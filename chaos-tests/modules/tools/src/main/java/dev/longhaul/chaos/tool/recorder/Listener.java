package dev.longhaul.chaos.tool.recorder;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Accepts connections from the peers' addresses, and reads heartbeats from them. It never sends a byte. */
final class Listener implements Closeable {
    /** For each address, the connections that have not yet delivered a heartbeat. */
    private static final int MOST_UNIDENTIFIED = 16;
    private static final int BACKLOG = 128;
    private static final int MESSAGES_PER_READ = 32;

    private final ServerSocketChannel server;
    private final Selector selector;
    private final Map<Long, Recorder.Peer> peersByRoute = new HashMap<>();
    private final Map<InetAddress, Deque<Inbound>> unidentified = new HashMap<>();
    private final Map<Long, Inbound> current = new HashMap<>();
    private final Consumer<String> warn;
    private boolean warnedOfStranger;

    private record Inbound(SocketChannel channel, InetAddress from, ByteBuffer bytes) {}

    /** Takes a heartbeat, and returns whether it is the newest of its route. */
    interface Receiver {
        boolean receive(Recorder.Peer peer, Heartbeat beat);
    }

    Listener(Recorder.Options options, Selector selector, Consumer<String> warn) throws IOException {
        this.selector = selector;
        this.warn = warn;
        for (Recorder.Peer peer : options.peers()) {
            long route = Heartbeat.route(peer.site(), options.site());
            LongStream.of(0, Heartbeat.PERSISTENT, Heartbeat.REPLACE)
                    .forEach(purpose -> peersByRoute.put(route + purpose, peer));
            unidentified.put(peer.address().getAddress(), new ArrayDeque<>());
        }
        server = ServerSocketChannel.open();
        try {
            server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            server.bind(options.listen(), BACKLOG).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (IOException failed) {
            server.close();
            throw new IOException("cannot listen on " + options.listen().getHostString() + ":"
                    + options.listen().getPort() + " (" + failed.getMessage()
                    + "). Give --listen an address of this host, and a free port above 1023.", failed);
        }
    }

    void ready(SelectionKey key, Receiver receiver) {
        if (key.attachment() instanceof Inbound inbound) {
            read(inbound, receiver);
        } else {
            accept();
        }
    }

    private void accept() {
        SocketChannel channel = null;
        try {
            channel = server.accept();
            if (channel == null) {
                return;
            }
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            InetAddress from = channel.socket().getInetAddress();
            Deque<Inbound> waiting = unidentified.get(from);
            if (waiting == null) {
                channel.close();
                if (!warnedOfStranger) {
                    warn.accept("refused a connection from " + from.getHostAddress() + ", which no --peer names.");
                }
                warnedOfStranger = true;
                return;
            }
            Inbound inbound = new Inbound(channel, from, ByteBuffer.allocate(MESSAGES_PER_READ * Heartbeat.BYTES));
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, inbound);
            waiting.add(inbound);
            if (waiting.size() > MOST_UNIDENTIFIED) {
                drop(waiting.peek());
            }
        } catch (IOException reset) {
            Dialer.abort(channel);
        }
    }

    private void read(Inbound inbound, Receiver receiver) {
        ByteBuffer bytes = inbound.bytes();
        try {
            if (inbound.channel().read(bytes) < 0) {
                drop(inbound);
                return;
            }
        } catch (IOException reset) {
            drop(inbound);
            return;
        }
        for (bytes.flip(); bytes.remaining() >= Heartbeat.BYTES;) {
            Heartbeat beat = Heartbeat.read(bytes).orElse(null);
            Recorder.Peer peer = beat == null ? null : peersByRoute.get(beat.route());
            if (peer == null || !peer.address().getAddress().equals(inbound.from())) {
                warn.accept("closed a connection from " + inbound.from().getHostAddress() + (beat == null
                        ? ", which sent something other than heartbeats."
                        : ", whose recorder uses other site names. Use the same names in --site and --peer."));
                drop(inbound);
                return;
            }
            if (receiver.receive(peer, beat) && current.get(beat.route()) != inbound) {
                unidentified.get(inbound.from()).removeIf(other -> other == inbound);
                Optional.ofNullable(current.put(beat.route(), inbound)).ifPresent(this::drop);
            }
        }
        bytes.compact();
    }

    private void drop(Inbound inbound) {
        unidentified.get(inbound.from()).removeIf(other -> other == inbound);
        Dialer.abort(inbound.channel());
    }

    @Override
    public void close() throws IOException {
        current.values().forEach(inbound -> Dialer.abort(inbound.channel()));
        unidentified.values().forEach(waiting -> waiting.forEach(inbound -> Dialer.abort(inbound.channel())));
        server.close();
    }
}
