package dev.longhaul.chaos.cluster.network;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * The node of {@link LinkSpeedAcceptance}. Like {@link Relay}, it must stay one class file. It takes one command per
 * control connection. All nodes share the kernel's monotonic clock, so a receiver can time a message's one-way trip.
 */
final class Meter {
    static final int MESSAGE = 64;
    static final int MESSAGES_PER_SECOND = 200;
    static final int MESSAGES = 700;
    /** TCP's slow start delays the first messages on a link that carries packets, as it would on a real one. */
    static final int UNMEASURED = 100;
    static final int FLOOD_SECONDS = 3;
    private static final long SECOND = 1_000_000_000;

    private Meter() {
    }

    /** The arguments are the addresses of the data port and of the control port. */
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket data = new ServerSocket(address(arguments[0]).getPort());
                ServerSocket control = new ServerSocket(address(arguments[1]).getPort());
                DatagramChannel datagrams = DatagramChannel.open().bind(address(arguments[0]))) {
            datagrams.configureBlocking(false);
            System.out.println("ready");
            while (true) {
                try (Socket test = control.accept()) {
                    String[] words = new DataInputStream(test.getInputStream()).readUTF().split(" ");
                    new DataOutputStream(test.getOutputStream()).writeUTF(switch (words[0]) {
                        case "send" -> send(address(words[1]));
                        case "receive" -> receive(data);
                        case "flood" -> flood(address(words[1]), Integer.parseInt(words[2]));
                        default -> count(datagrams);
                    });
                }
            }
        }
    }

    private static InetSocketAddress address(String text) {
        return new InetSocketAddress(text.split(":")[0], Integer.parseInt(text.split(":")[1]));
    }

    private static void parkUntil(long due) {
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private static String send(InetSocketAddress target) throws IOException {
        try (Socket socket = new Socket(target.getAddress(), target.getPort())) {
            socket.setTcpNoDelay(true);
            ByteBuffer message = ByteBuffer.allocate(MESSAGE);
            long begin = System.nanoTime();
            for (int number = 0; number < MESSAGES; number++) {
                // An uneven pace keeps the messages from coinciding with the link's timers.
                parkUntil(begin + number * SECOND / MESSAGES_PER_SECOND + number * 618_034L % 1_000_000);
                socket.getOutputStream().write(message.putLong(0, System.nanoTime()).array());
            }
            return Integer.toString(socket.getInputStream().readAllBytes().length);
        }
    }

    /** Answers each message. Returns the median and the p99 of the one-way times, in nanoseconds. */
    private static String receive(ServerSocket data) throws IOException {
        try (Socket socket = data.accept()) {
            socket.setTcpNoDelay(true);
            DataInputStream input = new DataInputStream(socket.getInputStream());
            ByteBuffer message = ByteBuffer.allocate(MESSAGE);
            long[] times = new long[MESSAGES];
            for (int number = 0; number < MESSAGES; number++) {
                input.readFully(message.array());
                times[number] = System.nanoTime() - message.getLong(0);
                socket.getOutputStream().write(message.array());
            }
            long[] sorted = Arrays.stream(times).skip(UNMEASURED).sorted().toArray();
            return sorted[sorted.length / 2] + " " + sorted[sorted.length * 99 / 100];
        }
    }

    /** Returns the number of datagrams sent, which is too low if this sender cannot achieve the rate. */
    private static String flood(InetSocketAddress target, int rate) throws IOException {
        try (DatagramChannel channel = DatagramChannel.open().connect(target)) {
            ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE);
            long begin = System.nanoTime();
            long sent = 0;
            for (; System.nanoTime() - begin < FLOOD_SECONDS * SECOND; sent++) {
                parkUntil(begin + sent * SECOND / rate);
                channel.write(message.clear());
            }
            return Long.toString(sent);
        }
    }

    /** Returns how many datagrams have reached this node so far, including those that found the socket full. */
    private static String count(DatagramChannel datagrams) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(MESSAGE);
        while (datagrams.receive(message) != null) {
            message.clear();
        }
        List<List<String>> udp = Files.readAllLines(Path.of("/proc/net/snmp")).stream()
                .filter(line -> line.startsWith("Udp:")).map(line -> List.of(line.split(" "))).toList();
        return Long.toString(Long.parseLong(udp.get(1).get(udp.get(0).indexOf("InDatagrams")))
                + Long.parseLong(udp.get(1).get(udp.get(0).indexOf("RcvbufErrors"))));
    }
}
