package dev.longhaul.chaos.cluster.runtime;

import static dev.longhaul.chaos.cluster.PortRange.FIRST;
import static dev.longhaul.chaos.cluster.PortRange.LAST;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.PortRange;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Loopback ports for nodes, below the ephemeral range: a node that is down for a while must find its port free again, so no outgoing
 * connection may be given it. A UDP socket with the same number reserves each TCP port while it is held, so that no other harness on
 * this machine takes the port of a node that has not started yet or was killed. The kernel releases the reservation when the harness dies.
 */
public final class Ports {
    private static final Map<Integer, DatagramSocket> HELD = new HashMap<>();
    private static int next = FIRST + (int) (ProcessHandle.current().pid() * 97 % (LAST - FIRST + 1));

    private Ports() {
    }

    /** A port that nobody listens on. */
    public static synchronized int take() {
        for (int tried = FIRST; tried <= LAST; tried++) {
            int port = next;
            next = next == LAST ? FIRST : next + 1;
            if (take(port)) {
                return port;
            }
        }
        throw new ClusterFailure("no port from " + FIRST + " to " + LAST + " is free. Stop other runs on this host and"
                + " try again.");
    }

    /** Takes this port, unless a harness holds it or a program listens on it. */
    static synchronized boolean take(int port) {
        if (!PortRange.isFree(port)) {
            return false;
        }
        try {
            HELD.put(port, new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    public static synchronized void release(int port) {
        Optional.ofNullable(HELD.remove(port)).ifPresent(DatagramSocket::close);
    }
}
