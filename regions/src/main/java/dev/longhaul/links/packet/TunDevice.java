package dev.longhaul.links.packet;

import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A Linux TUN device, for use by one thread. The constants and layouts are those of x86-64 and AArch64. */
final class TunDevice {
    private static final Path CLONE_DEVICE = Path.of("/dev/net/tun");
    private static final long TUNSETIFF = 0x400454ca;
    private static final long TUNSETOFFLOAD = 0x400454d0;
    /** IFF_TUN, IFF_NO_PI and IFF_VNET_HDR. */
    private static final short MODE = 0x5001;
    /** TUN_F_CSUM and TUN_F_TSO4. */
    private static final int OFFLOADS = 3;
    private static final int F_SETFL = 4;
    private static final int O_NONBLOCK = 0x800;
    private static final int PR_SET_TIMERSLACK = 29;
    private static final short POLLIN = 1;
    private static final int MAX_PACKET = Packet.IP + 65_536;
    private static final long SECOND = 1_000_000_000;

    private final FileChannel channel;
    private final int descriptor;
    private final FileChannel dropCounter;
    private final Packet received = new Packet(ByteBuffer.allocateDirect(MAX_PACKET));
    private final ByteBuffer sending = ByteBuffer.allocateDirect(MAX_PACKET);
    /** Holds a struct ifreq at first, and then two struct pollfd and a struct timespec. */
    private final ByteBuffer arguments = ByteBuffer.allocateDirect(40).order(ByteOrder.nativeOrder());
    private final long address = Pointer.nativeValue(Native.getDirectBufferPointer(arguments));
    private long dropped;
    private boolean largeSegments;

    /** The calls that the JDK lacks. */
    private static final class Libc {
        static {
            Native.register("c");
        }

        static native int ioctl(int descriptor, long request, long argument);

        static native int fcntl(int descriptor, int command, long argument);

        static native int prctl(int option, long second, long third, long fourth, long fifth);

        static native int ppoll(long descriptors, long count, long timeout, long signals);
    }

    /** Attaches to an existing device. */
    TunDevice(String name) throws IOException {
        channel = FileChannel.open(CLONE_DEVICE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        descriptor = findDescriptor();
        dropCounter = FileChannel.open(Path.of("/sys/class/net", name, "statistics/tx_dropped"));
        arguments.put(0, name.getBytes(StandardCharsets.US_ASCII)).putShort(16, MODE);
        check("attach to " + name, Libc.ioctl(descriptor, TUNSETIFF, address));
        check("make " + name + " non-blocking", Libc.fcntl(descriptor, F_SETFL, O_NONBLOCK));
        // By default, the kernel may wake a thread 50 microseconds late.
        Libc.prctl(PR_SET_TIMERSLACK, 1, 0, 0, 0);
        arguments.putInt(0, descriptor).putShort(4, POLLIN).putInt(8, 0).putShort(12, POLLIN);
    }

    private static int findDescriptor() throws IOException {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path link : open) {
                if (Files.exists(link) && Files.isSameFile(link, CLONE_DEVICE)) {
                    return Integer.parseInt(link.getFileName().toString());
                }
            }
        }
        throw new IOException("cannot find the file descriptor of " + CLONE_DEVICE);
    }

    private static void check(String what, int result) throws IOException {
        if (result < 0) {
            throw new IOException("cannot " + what + " (errno " + Native.getLastError() + ")");
        }
    }

    /** Chooses whether TCP segments of up to 64 KB arrive whole, which is much faster than packet by packet. */
    void allowLargeSegments(boolean allowed) throws IOException {
        // The call waits for a kernel lock, which the engine holds while it sets up any container's network.
        if (allowed != largeSegments) {
            check("set the offloads", Libc.ioctl(descriptor, TUNSETOFFLOAD, allowed ? OFFLOADS : 0));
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
    Packet read() throws IOException {
        int length = channel.read(received.bytes().clear());
        received.bytes().flip();
        return length > 0 ? received : null;
    }

    void write(Packet packet) {
        int length = packet.bytes().limit();
        try {
            channel.write(sending.clear().put(0, packet.bytes(), 0, length).limit(length));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Waits for a packet, for standard input or for the timeout. */
    void await(long nanos) {
        arguments.putShort(6, (short) 0).putShort(14, (short) 0).putLong(16, nanos / SECOND).putLong(24,
                nanos % SECOND);
        Libc.ppoll(address, 2, address + 16, 0);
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
