package dev.longhaul.links.packet;

import static dev.longhaul.links.packet.Packet.HEADER;
import static dev.longhaul.links.packet.Packet.IP;
import static dev.longhaul.links.packet.Packet.SHORT_HEADER;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Builds the TCP resets and ICMP errors that a firewall or a narrow hop would return to a sender. */
final class ErrorPackets {
    private static final int ECHO_REQUEST = 8;
    private static final int PORT_UNREACHABLE = 0x0303;
    private static final int FRAGMENTATION_NEEDED = 0x0304;

    private ErrorPackets() {
    }

    /** The answer to a rejected packet. A packet that is itself an error gets none, or two ends could loop. */
    static Optional<Packet> rejection(Packet cause) {
        if (!cause.isTcp()) {
            return unreachable(cause, PORT_UNREACHABLE, 0);
        }
        if (cause.has(Packet.RST)) {
            return Optional.empty();
        }
        // RFC 9293, section 3.10.7.1
        int length = cause.payload() + (cause.has(Packet.SYN | Packet.FIN) ? 1 : 0);
        return Optional.of(cause.has(Packet.ACK)
                ? reset(cause.addresses(), cause.ports(), cause.acknowledged())
                : tcp(cause.addresses(), cause.ports(), 0, cause.sequence() + length, Packet.RST | Packet.ACK));
    }

    /** The answer to a packet that exceeds the MTU. */
    static Optional<Packet> tooLarge(Packet cause, int mtu) {
        return unreachable(cause, FRAGMENTATION_NEEDED, mtu);
    }

    /** Resets the socket that sends with these addresses and ports, and that expects this sequence number next. */
    static Packet reset(long addresses, int ports, int expected) {
        return tcp(addresses, ports, expected, 0, Packet.RST);
    }

    private static Packet tcp(long addresses, int ports, int sequence, int acknowledged, int flags) {
        ByteBuffer bytes = ipReply(addresses, Packet.TCP, HEADER).putInt(Integer.rotateLeft(ports, 16))
                .putInt(sequence).putInt(acknowledged).put((byte) 0x50).put((byte) flags);
        // The pseudo-header's addresses directly precede the TCP header.
        bytes.putShort(IP + HEADER + 16, checksum(bytes, IP + 12, bytes.capacity(), Packet.TCP + HEADER));
        return new Packet(bytes.clear());
    }

    private static Optional<Packet> unreachable(Packet cause, int typeAndCode, int mtu) {
        if (cause.isLaterFragment()
                || cause.protocol() == Packet.ICMP && cause.bytes().get(cause.transport()) != ECHO_REQUEST) {
            return Optional.empty();
        }
        int quoted = cause.transport() - IP + SHORT_HEADER;
        ByteBuffer bytes = ipReply(cause.addresses(), Packet.ICMP, SHORT_HEADER + quoted)
                .putInt(typeAndCode << 16).putInt(mtu).put(cause.bytes().slice(IP, quoted));
        bytes.putShort(IP + HEADER + 2, checksum(bytes, IP + HEADER, bytes.capacity(), 0));
        return Optional.of(new Packet(bytes.clear()));
    }

    /** An IP header with the addresses swapped. The buffer's position is at the transport header. */
    private static ByteBuffer ipReply(long addresses, int protocol, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(IP + HEADER + length).position(IP).putShort((short) 0x4500)
                .putShort((short) (HEADER + length)).putInt(0).put((byte) 64).put((byte) protocol).putShort((short) 0)
                .putLong(Long.rotateLeft(addresses, 32));
        return bytes.putShort(IP + 10, checksum(bytes, IP, IP + HEADER, 0));
    }

    private static short checksum(ByteBuffer bytes, int from, int to, int initial) {
        int sum = initial;
        for (int at = from; at < to; at += 2) {
            sum += bytes.getChar(at);
        }
        while (sum >>> 16 != 0) {
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return (short) ~sum;
    }
}
