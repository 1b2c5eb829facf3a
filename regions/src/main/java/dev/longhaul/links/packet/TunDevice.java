package dev.longhaul.links.packet;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A Linux TUN device, for use by one thread. The constants and layouts are those of x86-64 and AArch64. */
final class TunDevice {
    private static final String CLONE_DEVICE = "/dev/net/tun";
    private static final long TUNSETIFF = 0x400454ca;
    private static final long TUNSETOFFLOAD = 0x400454d0;
    /** IFF_TUN, IFF_NO_PI and IFF_VNET_HDR. */
    private static final short MODE = 0x5001;
    /** TUN_F_CSUM and TUN_F_TSO4. */
    private static final int OFFLOADS = 3;
    private static final int O_RDWR = 2;
    private static final int O_NONBLOCK = 0x800;
    private static final int PR_SET_TIMERSLACK = 29;
    private static final short POLLIN = 1;
    private static final short POLLERR = 8;
    private static final int MAX_PACKET = Packet.IP + 65_536;
    private static final long SECOND = 1_000_000_000;

    private final int descriptor;
    private final FileChannel dropCounter;
    private final Packet received = new Packet(ByteBuffer.allocateDirect(MAX_PACKET));
    private final ByteBuffer sending = ByteBuffer.allocateDirect(MAX_PACKET);
    /** Holds a struct ifreq at first, and then two struct pollfd and a struct timespec. */
    private final ByteBuffer arguments = ByteBuffer.allocateDirect(40).order(ByteOrder.nativeOrder());
    private final long receivedAddress = addressOf(received.bytes());
    private final long sendingAddress = addressOf(sending);
    private final long address = addressOf(arguments);
    private long dropped;
    private boolean largeSegments;

    /** Attaches to an existing device. */
    TunDevice(String name) throws IOException {
        long path = Arena.global().allocateFrom(CLONE_DEVICE).address();
        descriptor = Libc.call("open " + CLONE_DEVICE, "open", path, O_RDWR | O_NONBLOCK, 0);
        dropCounter = FileChannel.open(Path.of("/sys/class/net", name, "statistics/tx_dropped"));
        arguments.put(0, name.getBytes(StandardCharsets.US_ASCII)).putShort(16, MODE);
        Libc.call("attach to " + name, "ioctl", descriptor, TUNSETIFF, address);
        try {
            Libc.call("set the timer slack", "prctl", PR_SET_TIMERSLACK, 1, 0);
        } catch (IOException unsupported) {
            // The kernel may then wake the thread 50 microseconds late.
        }
        arguments.putInt(0, descriptor).putShort(4, POLLIN).putInt(8, 0).putShort(12, POLLIN);
    }

    private static long addressOf(ByteBuffer direct) {
        return MemorySegment.ofBuffer(direct).address();
    }

    /** Chooses whether TCP segments of up to 64 KB arrive whole, which is much faster than packet by packet. */
    void allowLargeSegments(boolean allowed) throws IOException {
        // The call waits for a kernel lock, which the engine holds while it sets up any container's network.
        if (allowed != largeSegments) {
            Libc.call("set the offloads", "ioctl", descriptor, TUNSETOFFLOAD, allowed ? OFFLOADS : 0);
            largeSegments = allowed;
        }
    }

    /** The number of packets that have found the device's queue full since the last call. */
    long takeDropped() throws IOException {
        long before = dropped;
        ByteBuffer text = ByteBuffer.allocate(32);
        int length = dropCounter.read(text, 0);
        dropped = Long.parseLong(new String(text.array(), 0, length, StandardCharsets.US_ASCII).strip());
        return dropped - before;
    }

    /** Returns the next packet, which is valid until the next call; null if none is waiting. */
    Packet read() {
        int length = Libc.read(descriptor, receivedAddress, MAX_PACKET);
        if (length <= 0) {
            return null;
        }
        received.bytes().limit(length);
        return received;
    }

    void write(Packet packet) {
        int length = packet.bytes().limit();
        sending.put(0, packet.bytes(), 0, length);
        if (Libc.write(descriptor, sendingAddress, length) < 0) {
            throw new IllegalStateException("the TUN device refused a packet");
        }
    }

    /** Waits for a packet, for standard input or for the timeout. */
    void await(long nanos) throws IOException {
        arguments.putShort(6, (short) 0).putShort(14, (short) 0).putLong(16, nanos / SECOND).putLong(24,
                nanos % SECOND);
        Libc.ppoll(address, 2, address + 16);
        if ((arguments.getShort(6) & POLLERR) != 0) {
            throw new IOException("the TUN device is down or was removed");
        }
    }

    /** Whether the last {@link #await} found a packet. */
    boolean hasPackets() {
        return arguments.getShort(6) != 0;
    }

    /** Whether the last {@link #await} found that standard input can be read. */
    boolean hasStandardInput() {
        return arguments.getShort(14) != 0;
    }
}
