package dev.longhaul.links.bench;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/**
 * By how much the delay of a link server is missed in its first second of use and in its third, each time of a fresh process. The servers take
 * turns, so that what else the machine does meets them alike, and of all turns the median is told.
 */
final class FirstSeconds {

    /** On each connection, and on all of them at once. */
    private static final int MESSAGES = 150;
    private static final int SECONDS = 3;
    private static final int PERIOD_MS = 20;
    /** Bytes. */
    private static final int MESSAGE = 64;
    private static final double NANOS_PER_MS = 1e6;
    /** Asked more often, a server that takes a second to start has this JVM compile its client while the first messages are under way. */
    private static final int ASK_EVERY_MS = 20;
    private static final long PATIENCE_MS = 30_000;

    private final Map<String, List<String>> servers;
    private final int turns;

    /** One turn: milliseconds until the API answers, processor time of the whole in milliseconds, and errors in ns as the messages came. */
    private record Turn(double start, double processor, long[] errors) {
        double percentile(int second, int percent) {
            int each = errors.length / SECONDS;
            long[] sorted = Arrays.copyOfRange(errors, (second - 1) * each, second * each);
            Arrays.sort(sorted);
            return sorted[Math.min(each - 1, each * percent / 100)] / NANOS_PER_MS;
        }
    }

    /** @param servers by name, the commands that start them, to which -host and -port are added */
    FirstSeconds(Map<String, List<String>> servers, int turns) {
        this.servers = servers;
        this.turns = turns;
    }

    /** Prints a line for each server, with one core kept busy or none. */
    void measure(int connections, int delay, boolean busy) throws IOException, InterruptedException {
        Process other = busy ? new ProcessBuilder("sh", "-c", "while :; do :; done").start() : null;
        try {
            Map<String, List<Turn>> all = new LinkedHashMap<>();
            for (int i = -1; i < turns; i++) {
                for (var server : servers.entrySet()) {
                    Turn turn = turn(server.getValue(), connections, delay);
                    if (i >= 0) {
                        all.computeIfAbsent(server.getKey(), name -> new ArrayList<>()).add(turn);
                    }
                }
            }
            all.forEach((name, of) -> System.out.printf(Locale.ROOT,
                    "%3d connections, %d ms%s, %s: %s; %s; starts in %.0f ms, takes %.0f ms of processor%n",
                    connections, delay, busy ? ", a core busy" : "", name, late(of, 1), late(of, SECONDS),
                    median(of, Turn::start), median(of, Turn::processor)));
        } finally {
            if (other != null) {
                other.destroy();
            }
        }
    }

    private static String late(List<Turn> turns, int second) {
        return String.format(Locale.ROOT, "second %d: p50 %.2f ms, p90 %.2f ms, p99 %.2f ms late", second,
                median(turns, turn -> turn.percentile(second, 50)), median(turns, turn -> turn.percentile(second, 90)),
                median(turns, turn -> turn.percentile(second, 99)));
    }

    private static double median(List<Turn> turns, ToDoubleFunction<Turn> figure) {
        return turns.stream().mapToDouble(figure).sorted().toArray()[turns.size() / 2];
    }

    private static Turn turn(List<String> command, int connections, int delay)
            throws IOException, InterruptedException {
        int port;
        try (Socket free = new Socket()) {
            free.setReuseAddress(true);
            free.bind(null);
            port = free.getLocalPort();
        }
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of("-host", "127.0.0.1", "-port", String.valueOf(port)));
        long begun = System.nanoTime();
        Process server = new ProcessBuilder(line).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try (ServerSocketChannel upstream = ServerSocketChannel.open(); Selector selector = Selector.open()) {
            upstream.bind(new InetSocketAddress("127.0.0.1", 0), connections);
            ToxiproxyClient client = new ToxiproxyClient("127.0.0.1", port);
            awaitAnswer(client, server);
            double start = (System.nanoTime() - begun) / NANOS_PER_MS;
            Proxy proxy = client.createProxy("first", "127.0.0.1:0", "127.0.0.1:" + upstream.socket().getLocalPort());
            proxy.toxics().latency("link", ToxicDirection.UPSTREAM, delay);
            int listen = Integer.parseInt(proxy.getListen().substring(proxy.getListen().lastIndexOf(':') + 1));
            List<SocketChannel> senders = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                senders.add(SocketChannel.open(new InetSocketAddress("127.0.0.1", listen)));
                senders.get(i).setOption(StandardSocketOptions.TCP_NODELAY, true);
                upstream.accept().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            }
            Thread sending = new Thread(() -> send(senders), "sender");
            sending.start();
            long[] errors = receive(selector, connections * MESSAGES, (long) (delay * NANOS_PER_MS));
            sending.join();
            double processor = server.info().totalCpuDuration().orElseThrow().toNanos() / NANOS_PER_MS;
            for (SocketChannel sender : senders) {
                sender.close();
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
            return new Turn(start, processor, errors);
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private static void awaitAnswer(ToxiproxyClient client, Process server) throws IOException, InterruptedException {
        while (true) {
            try {
                client.version();
                return;
            } catch (IOException notYet) {
                if (!server.isAlive()) {
                    throw new IOException("the server has ended with " + server.exitValue(), notYet);
                }
                Thread.sleep(ASK_EVERY_MS);
            }
        }
    }

    /** Each message begins with the moment at which it is sent. */
    private static void send(List<SocketChannel> senders) {
        ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE);
        long begun = System.nanoTime();
        try {
            for (int i = 0; i < MESSAGES; i++) {
                long due = begun + (long) (i * PERIOD_MS * NANOS_PER_MS);
                for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                for (SocketChannel sender : senders) {
                    sender.write(message.clear().putLong(0, System.nanoTime()));
                }
            }
        } catch (IOException broken) {
            // the receiver misses what is not sent
        }
    }

    private static long[] receive(Selector selector, int messages, long delay) throws IOException {
        long[] errors = new long[messages];
        ByteBuffer bytes = ByteBuffer.allocateDirect(messages * MESSAGE);
        for (int received = 0; received < messages;) {
            if (selector.select(PATIENCE_MS) == 0) {
                throw new IOException(messages - received + " messages are missing");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                int read = ((SocketChannel) key.channel()).read(bytes.clear());
                long now = System.nanoTime();
                if (read <= 0 || read % MESSAGE != 0) {
                    throw new IOException("a message is cut short");
                }
                for (int at = 0; at < read; at += MESSAGE) {
                    errors[received++] = now - bytes.getLong(at) - delay;
                }
            }
            selector.selectedKeys().clear();
        }
        return errors;
    }
}
