package dev.longhaul.chaos.simulator;

import dev.longhaul.regions.LossyStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;

/**
 * Holds the messages of a {@link SimLink} that wait for a retransmission. A lost packet stalls only its own
 * connection: nodes send everything on one, whereas a client takes another one while the first is busy.
 */
final class LinkLosses {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final int mostConnections;
    private final ObjIntConsumer<Object> transmit;
    private final List<Connection> connections = new ArrayList<>();
    private double share;
    private double returnShare;
    private long roundTrip;
    private int held;

    private record Sent(Object message, int life) {}

    /** @param transmit takes each retransmitted message, with the life of the receiver that it was sent to */
    LinkLosses(Simulation simulation, RandomGenerator random, int mostConnections, ObjIntConsumer<Object> transmit) {
        this.simulation = simulation;
        this.random = random;
        this.mostConnections = mostConnections;
        this.transmit = transmit;
        connections.add(new Connection());
    }

    /** See {@link LossyStream#set}. */
    void set(double newShare, double newReturnShare, long newRoundTrip) {
        share = newShare;
        returnShare = newReturnShare;
        roundTrip = newRoundTrip;
        connections.forEach(Connection::configure);
    }

    /** Returns false if the message can be transmitted at once. */
    boolean hold(Object message, int life, long bytes) {
        Connection connection = freeConnection();
        if (!connection.stream.hold(new Sent(message, life), bytes, simulation.now())) {
            return false;
        }
        held++;
        connection.awaitFirst();
        return true;
    }

    private Connection freeConnection() {
        for (Connection connection : connections) {
            if (connection.stream.size() == 0) {
                return connection;
            }
        }
        if (connections.size() < mostConnections) {
            Connection opened = new Connection();
            opened.configure();
            connections.add(opened);
        }
        return connections.get(connections.size() - 1);
    }

    int held() {
        return held;
    }

    /** The connection that carries the next message while nothing is held. */
    LossyStream<?> first() {
        return connections.get(0).stream;
    }

    /** Drops what is held, because the connections were closed. */
    void clear() {
        for (Connection connection : connections) {
            simulation.heap().cancel(connection);
            connection.stream.drain();
        }
        held = 0;
    }

    private final class Connection extends Timer {
        private final LossyStream<Sent> stream = new LossyStream<>(random::nextDouble);

        void configure() {
            stream.set(share, returnShare, roundTrip);
            awaitFirst();
        }

        void awaitFirst() {
            if (stream.size() > 0) {
                simulation.heap().set(this, Math.max(stream.due(), simulation.now()));
            }
        }

        @Override
        void fire() {
            simulation.disturbed();
            for (Sent sent = stream.poll(simulation.now()); sent != null; sent = stream.poll(simulation.now())) {
                held--;
                transmit.accept(sent.message(), sent.life());
            }
            awaitFirst();
        }
    }
}
