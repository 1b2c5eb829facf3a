package dev.longhaul.chaos.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.stream.IntStream;

/** The loopback ports of nodes that run as local processes. They lie below the usual ephemeral range. */
public final class PortRange {
    /** The lowest port. */
    public static final int FIRST = 20_000;
    /** The highest port. */
    public static final int LAST = 29_999;

    private PortRange() {
    }

    /** Whether a server could bind this loopback port now. */
    public static boolean isFree(int port) {
        // The probe must not listen: a child process that starts now holds a copy of it for some milliseconds.
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Counts the free ports of the range, up to a limit. */
    public static int countFree(int limit) {
        return (int) IntStream.rangeClosed(FIRST, LAST).filter(PortRange::isFree).limit(limit).count();
    }
}
