package dev.longhaul.links.packet;

import java.nio.ByteBuffer;

/** One packet as the TUN device delivers it: a virtio header, which is passed on unchanged, and then the IP packet. */
record Packet(ByteBuffer bytes) {
    /** The offset of the IP header. */
    static final int IP = 10;
    static final int ICMP = 1;
    static final int TCP = 6;
    static final int FIN = 1;
    static final int SYN = 2;
    static final int RST = 4;
    static final int ACK = 16;
    /** The length of an IP or TCP header without options. */
    static final int HEADER = 20;
    /** The length of a UDP or ICMP header. */
    static final int SHORT_HEADER = 8;

    /** Whether this is IPv4, and long enough for every field that the router reads. */
    boolean isValid() {
        return size() >= HEADER && (bytes.get(IP) & 0xf0) == 0x40 && transport() >= IP + HEADER
                && bytes.limit() >= transport() + (isLaterFragment() ? 0 : isTcp() ? HEADER : SHORT_HEADER);
    }

    /** The size of the IP packet in bytes. */
    int size() {
        return bytes.limit() - IP;
    }

    /** The source address in the upper 32 bits, and the destination address in the lower 32 bits. */
    long addresses() {
        return bytes.getLong(IP + 12);
    }

    int protocol() {
        return bytes.get(IP + 9) & 0xff;
    }

    boolean mayBeFragmented() {
        return (bytes.get(IP + 6) & 0x40) == 0;
    }

    /** Only the first fragment has a transport header. */
    boolean isLaterFragment() {
        return (bytes.getShort(IP + 6) & 0x1fff) != 0;
    }

    boolean isTcp() {
        return protocol() == TCP && !isLaterFragment();
    }

    /** The offset of the TCP, UDP or ICMP header. */
    int transport() {
        return IP + (bytes.get(IP) & 0x0f) * 4;
    }

    /** The number of bytes after all headers. */
    int payload() {
        int header = isTcp() ? (bytes.get(transport() + 12) & 0xf0) / 4 : isLaterFragment() ? 0 : SHORT_HEADER;
        return Math.max(0, bytes.limit() - transport() - header);
    }

    /** The source port in the upper 16 bits, and the destination port in the lower 16 bits. */
    int ports() {
        return bytes.getInt(transport());
    }

    int sequence() {
        return bytes.getInt(transport() + 4);
    }

    int acknowledged() {
        return bytes.getInt(transport() + 8);
    }

    /** Whether at least one of these TCP flags is set. */
    boolean has(int flags) {
        return (bytes.get(transport() + 13) & flags) != 0;
    }

    /** A copy that outlives the device's buffer. */
    Packet copy() {
        byte[] copy = new byte[bytes.limit()];
        bytes.get(0, copy);
        return new Packet(ByteBuffer.wrap(copy));
    }
}
