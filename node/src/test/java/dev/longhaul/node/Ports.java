package dev.longhaul.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Ports for tests that bind later, or bind again. They are below the ephemeral range, so no outgoing connection takes
 * one in between, and above the ranges of the other modules.
 */
final class Ports {
    private static final int FIRST = 30_000;
    private static final int COUNT = 2_768;
    /** Keeps JVMs with neighbouring process ids apart. */
    private static final int STRIDE = 1_061;

    private static int next = (int) (ProcessHandle.current().pid() * STRIDE % COUNT);

    private Ports() {
    }

    /** The probe only binds: a child process that starts meanwhile would keep a listening one. */
    static synchronized int free() {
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
}
