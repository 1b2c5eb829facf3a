package dev.longhaul.links.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Free ports for those who let a port go and want it again: below the range from which the kernel gives ports to outgoing connections, one
 * of which could take it in between.
 */
public final class Ports {

    private static final int FIRST = 10_000;
    private static final int COUNT = 10_000;
    /** Of JVMs that run side by side, even of those started one after the other. */
    private static final int APART = 7_919;

    private static int next = (int) (ProcessHandle.current().pid() * APART % COUNT);

    private Ports() {
    }

    /** The probe only binds: a child process that starts meanwhile would keep a listening one. */
    public static synchronized int free() {
        for (int tries = 0; tries < COUNT; tries++) {
            int port = FIRST + next;
            next = (next + 1) % COUNT;
            try (Socket probe = new Socket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return port;
            } catch (IOException taken) {
                continue;
            }
        }
        throw new AssertionError("no port from " + FIRST + " to " + (FIRST + COUNT - 1) + " is free");
    }

    /** An address on loopback to listen on. */
    static String address() {
        return "127.0.0.1:" + free();
    }
}
