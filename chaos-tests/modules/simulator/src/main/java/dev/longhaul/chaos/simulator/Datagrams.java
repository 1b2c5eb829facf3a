package dev.longhaul.chaos.simulator;

import java.util.random.RandomGenerator;

/** One direction between two nodes in which each message fares for itself: it is lost, doubled, overtaken. */
final class Datagrams {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final Host receiver;

    Datagrams(Simulation simulation, RandomGenerator random, Host receiver) {
        this.simulation = simulation;
        this.random = random;
        this.receiver = receiver;
    }

    /** @param link knows the delay and whether it is cut or refused; what is sent over such a one is lost */
    void send(Object envelope, LinkMode mode, SimLink link) {
        if (link.isCut() || link.isRefused() || mode.loss() > 0 && random.nextDouble() < mode.loss()) {
            return;
        }
        arrive(envelope, mode, link);
        if (mode.duplicates() > 0 && random.nextDouble() < mode.duplicates()) {
            arrive(envelope, mode, link);
        }
    }

    private void arrive(Object envelope, LinkMode mode, SimLink link) {
        long later = mode.reorder() == 0 ? 0 : random.nextLong(mode.reorder());
        simulation.heap().set(new Datagram(envelope), simulation.now() + link.delay() + later);
    }

    /** One that is under way. */
    private final class Datagram extends Timer {
        private final Object envelope;

        Datagram(Object envelope) {
            this.envelope = envelope;
        }

        @Override
        void fire() {
            receiver.arrived(envelope);
        }
    }
}
