package dev.longhaul.links.packet;

import dev.longhaul.links.packet.LinkProfile.Action;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A router with a list in place of its device, and a clock that the test advances. */
abstract class RouterFixture {
    static final long MS = 1_000_000;
    static final long THERE = RouterClient.link("198.18.0.3", "198.18.0.4");
    static final long BACK = RouterClient.link("198.18.0.4", "198.18.0.3");
    static final int UDP = 17;
    static final int PORTS = 40_000 << 16 | 7000;
    /** {@link System#nanoTime()} may overflow at any time. Here it does so after 5 ms. */
    static final long START = Long.MAX_VALUE - 5 * MS;
    static final LinkProfile DROP = new LinkProfile(Action.DROP, 0, 0, 0, 0, 0, 0, 0, 0, false);
    static final LinkProfile REJECT = new LinkProfile(Action.REJECT, 0, 0, 0, 0, 0, 0, 0, 0, false);

    /** Nanoseconds since {@link #START}. */
    long time;
    final List<Written> written = new ArrayList<>();
    final PacketRouter router = new PacketRouter(packet -> written.add(new Written(packet.copy(), time)));
    final RouterClient client = new RouterClient(line -> RouterCommands.execute(router, line, START + time));

    record Written(Packet packet, long time) {
        /** The number that {@link #udp} has put in place of the ports. */
        int number() {
            return packet.ports();
        }
    }

    static LinkProfile delay(long delay, long jitter) {
        return new LinkProfile(Action.FORWARD, delay, jitter, 0, 0, 0, 0, 0, 0, false);
    }

    /** A packet of this size that must not be fragmented. The transport header is all zeros. */
    static Packet ip(long link, int protocol, int size) {
        return new Packet(ByteBuffer.allocate(Packet.IP + size).position(Packet.IP).putShort((short) 0x4500)
                .putShort((short) size).putInt(0x4000).put((byte) 64).put((byte) protocol).putShort((short) 0)
                .putLong(link).clear());
    }

    static Packet udp(long link, int number, int size) {
        Packet packet = ip(link, UDP, size);
        packet.bytes().putInt(packet.transport(), number);
        return packet;
    }

    void set(long link, LinkProfile profile) {
        client.set(Map.of(link, profile));
    }

    void send(Packet packet) {
        router.receive(packet, START + time);
    }

    /** Sends numbered packets of 100 bytes over {@link #THERE}, and delivers each packet on time. */
    void stream(int packets, long interval) {
        for (int number = 0; number < packets; number++) {
            send(udp(THERE, number, 100));
            advance(interval);
        }
        advance(10_000 * MS);
    }

    /** Advances the clock, and delivers each packet on time. */
    void advance(long nanos) {
        long end = time + nanos;
        for (long wait = 0; wait <= end - time; wait = router.deliverNext(START + time)) {
            time += wait;
        }
        time = end;
    }

    List<Integer> numbers() {
        return written.stream().map(Written::number).toList();
    }

    /** Returns and forgets what the router writes until now. */
    List<Packet> take() {
        advance(0);
        List<Packet> packets = written.stream().map(Written::packet).toList();
        written.clear();
        return packets;
    }
}
