package dev.longhaul.links.embedded;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Three thousand messages through delayed links of a server that nobody else uses. The JVM loads and compiles on first use: without this the
 * first links would be late by many times what later ones are, and a cluster behind them be measured so.
 */
final class Rehearsal {

    private static final int CONNECTIONS = 48;
    private static final int ROUNDS = 30;
    /** Single messages, each way, whose delay is so long that the data thread sleeps in its selector meanwhile. */
    private static final int SLOW_ROUNDS = 12;
    /** The JVM compiles a method at about its 256th call, and later while it has much else to compile. */
    static final int WAKE_UPS = 600;
    private static final int SLOW_MS = 3;
    /** Nanoseconds. */
    private static final long SOON = 10_000;
    private static final int PATIENCE_MS = 5_000;
    private static final byte[] MESSAGE = new byte[64];
    private static Thread thread;

    private Rehearsal() {
    }

    /** Begins it, the first time that this JVM asks; the thread ends with it. */
    static synchronized Thread begin() {
        if (thread == null) {
            thread = new Thread(Rehearsal::run, "longhaul-links-rehearsal");
            thread.setDaemon(true);
            thread.start();
        }
        return thread;
    }

    private static void run() {
        Alarm alarm = new Alarm("longhaul-links-rehearsal");
        try {
            play(alarm, CONNECTIONS, ROUNDS, SLOW_ROUNDS);
            wake(alarm);
        } catch (IOException | InterruptedException | RuntimeException failed) {
            // this has cost nothing but speed
        } finally {
            alarm.loop().parent().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    /** A message each way through a new data thread: each thread makes its own pools and buffers, and its first message would wait for that. */
    static void warm(Alarm alarm) {
        try {
            play(alarm, 1, 0, 1);
        } catch (IOException | RuntimeException failed) {
            // likewise
        }
    }

    /** Returns how many messages have come through. */
    static int play(Alarm alarm, int connections, int rounds, int slowRounds) throws IOException {
        List<Socket> near = new ArrayList<>();
        List<Socket> far = new ArrayList<>();
        try (EmbeddedToxiproxy server = EmbeddedToxiproxy.guestOf(alarm);
                ServerSocket upstream = new ServerSocket(0, connections, InetAddress.getLoopbackAddress())) {
            upstream.setSoTimeout(PATIENCE_MS);
            int port = link(server, upstream.getLocalPort());
            for (int i = 0; i < connections; i++) {
                near.add(new Socket(InetAddress.getLoopbackAddress(), port));
                far.add(upstream.accept());
            }
            int passed = 0;
            for (int i = 0; i < rounds; i++) {
                passed += pass(near, far) + pass(far, near);
            }
            for (Direction direction : Direction.values()) {
                post(server, "/proxies/rehearsal/toxics/latency_" + direction,
                        "{'attributes': {'latency': " + SLOW_MS + "}}");
            }
            for (int i = 0; i < slowRounds; i++) {
                passed += pass(near.subList(0, 1), far.subList(0, 1)) + pass(far.subList(0, 1), near.subList(0, 1));
            }
            near.get(0).shutdownOutput();
            far.get(0).getInputStream().readAllBytes();
            return passed;
        } finally {
            for (Socket socket : near) {
                socket.close();
            }
            for (Socket socket : far) {
                socket.close();
            }
        }
    }

    /**
     * What a data thread does once for each long delay, as often as it takes to be compiled, and without the delay. A compiler that is woken later takes
     * the only free processor of a busy machine for some milliseconds, just when a message is under way.
     *
     * @return how many timers have rung
     */
    static int wake(Alarm alarm) throws InterruptedException {
        EventLoop loop = alarm.loop();
        Semaphore rung = new Semaphore(0);
        // with this ahead it sleeps in its selector
        loop.execute(() -> alarm.after(TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS), () -> {}));
        for (int count = 0; count < WAKE_UPS; count++) {
            loop.execute(() -> loop.schedule(() -> alarm.after(SOON, rung::release), 1, TimeUnit.NANOSECONDS));
            if (!rung.tryAcquire(PATIENCE_MS, TimeUnit.MILLISECONDS)) {
                return count;
            }
        }
        return WAKE_UPS;
    }

    /** The port of a link to that one, with a delay each way. */
    private static int link(EmbeddedToxiproxy server, int upstream) throws IOException {
        String proxy = post(server, "/proxies", "{'name': 'rehearsal', 'upstream': '127.0.0.1:" + upstream + "'}");
        for (Direction direction : Direction.values()) {
            post(server, "/proxies/rehearsal/toxics",
                    "{'type': 'latency', 'stream': '" + direction + "', 'attributes': {'latency': 1}}");
        }
        return Integer.parseInt(proxy.replaceFirst("(?s).*\"listen\":\"[^\"]*:(\\d+)\".*", "$1"));
    }

    private static String post(EmbeddedToxiproxy server, String path, String body) throws IOException {
        try (Socket socket = new Socket(server.host(), server.port())) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.getOutputStream().write(("POST " + path + " HTTP/1.1\r\nConnection: close\r\nContent-Length: "
                    + body.length() + "\r\n\r\n" + body.replace('\'', '"')).getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static int pass(List<Socket> from, List<Socket> to) throws IOException {
        int passed = 0;
        for (Socket socket : from) {
            socket.getOutputStream().write(MESSAGE);
        }
        for (Socket socket : to) {
            socket.setSoTimeout(PATIENCE_MS);
            passed += socket.getInputStream().readNBytes(MESSAGE.length).length / MESSAGE.length;
        }
        return passed;
    }
}
