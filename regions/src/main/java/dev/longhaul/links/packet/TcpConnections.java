package dev.longhaul.links.packet;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The TCP connections that the sender of one link has dialed. Knowing them lets a link reset idle connections, and let
 * replies to the other side's connections pass while it rejects its own.
 */
final class TcpConnections {
    /** Beyond this, the connection that was idle for longest is forgotten. */
    static final int LIMIT = 16_384;

    private final long addresses;
    private final Map<Integer, Connection> byPorts = new LinkedHashMap<>(16, 0.75f, true);

    /** The sequence number that each end last said it expects. An end accepts a reset only with that number. */
    private static final class Connection {
        private int dialerExpects;
        private int acceptorExpects;
        private boolean dialerClosed;
        private boolean acceptorClosed;
        private boolean reset;
    }

    TcpConnections(long addresses) {
        this.addresses = addresses;
    }

    /** Notes a packet from the dialing side. Returns false if its connection was reset, or is new and refused. */
    boolean admitFromDialer(Packet packet, boolean refusing) {
        if (packet.has(Packet.SYN) && !packet.has(Packet.ACK)) {
            if (!refusing) {
                byPorts.put(packet.ports(), new Connection());
            }
            if (byPorts.size() > LIMIT) {
                byPorts.remove(byPorts.keySet().iterator().next());
            }
            return !refusing;
        }
        return admit(packet, packet.ports(), true);
    }

    /** Notes a packet in the opposite direction. Returns false if its connection was reset. */
    boolean admitFromAcceptor(Packet packet) {
        int ports = Integer.rotateLeft(packet.ports(), 16);
        if (packet.has(Packet.SYN) && !packet.has(Packet.ACK)) {
            byPorts.remove(ports);
        }
        return admit(packet, ports, false);
    }

    private boolean admit(Packet packet, int ports, boolean fromDialer) {
        Connection connection = byPorts.get(ports);
        if (connection == null || connection.reset) {
            return connection == null;
        }
        if (fromDialer) {
            connection.dialerExpects = packet.acknowledged();
            connection.dialerClosed |= packet.has(Packet.FIN);
        } else {
            connection.acceptorExpects = packet.acknowledged();
            connection.acceptorClosed |= packet.has(Packet.FIN);
        }
        // A half-closed connection still carries data.
        if (packet.has(Packet.RST) || connection.dialerClosed && connection.acceptorClosed) {
            byPorts.remove(ports);
        }
        return true;
    }

    /**
     * Sends a reset to both ends of every connection. An end that has received more data since its last acknowledgment
     * answers with a new one (RFC 5961). That answer is not admitted, so it gets a reset with the exact number.
     */
    void resetAll(Consumer<Packet> device) {
        byPorts.forEach((ports, connection) -> {
            if (!connection.reset) {
                connection.reset = true;
                device.accept(ErrorPackets.reset(addresses, ports, connection.dialerExpects));
                device.accept(ErrorPackets.reset(Long.rotateLeft(addresses, 32), Integer.rotateLeft(ports, 16),
                        connection.acceptorExpects));
            }
        });
    }
}
