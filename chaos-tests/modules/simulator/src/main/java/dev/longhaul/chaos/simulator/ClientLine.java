package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.raft.Sessions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/** The links of one client, to every node and back. A stream: what a node that ends had to say before still arrives, then its end. */
public final class ClientLine {
    private final Simulation simulation;
    private final SimLink[] to;
    private final SimLink[] from;
    private final List<IntConsumer> whenClosed = new ArrayList<>();

    /** A request under way, and who waits for its answer. */
    record Asked(int life, Transport.Call call, Sessions.Once once, Consumer<Answer> answer, Runnable closed) {}

    ClientLine(Simulation simulation, int client, RandomGenerator random) {
        this.simulation = simulation;
        int nodes = simulation.setup().nodes();
        to = new SimLink[nodes];
        from = new SimLink[nodes];
        for (int node = 0; node < nodes; node++) {
            int id = node;
            to[node] = new SimLink(simulation, simulation.heap(), random, message -> asked(id, (Asked) message));
            from[node] = new SimLink(simulation, simulation.heap(), random, message -> ((Runnable) message).run());
        }
    }

    SimLink to(int node) {
        return to[node];
    }

    SimLink from(int node) {
        return from[node];
    }

    /** Told by node when its connections have closed. */
    void whenClosed(IntConsumer told) {
        whenClosed.add(told);
    }

    void forget(IntConsumer told) {
        whenClosed.remove(told);
    }

    /** The same for a session, see {@link SimulatedCall}. */
    void ask(int node, Transport.Call call, Sessions.Once once, Consumer<Answer> answer, Runnable closed) {
        if (to[node].isRefused()) {
            simulation.schedule(0, closed);
            return;
        }
        int life = simulation.hosts().get(node).life();
        to[node].send(new Asked(life, call, once, answer, closed));
    }

    /** The client learns at once that its connections are closed: they are, at a proxy on its own host. */
    void refuse(int node, boolean refused) {
        boolean closes = refused && !to[node].isRefused();
        to[node].refuse(refused);
        from[node].refuse(refused);
        if (closes) {
            List.copyOf(whenClosed).forEach(told -> told.accept(node));
        }
    }

    void crashed(int node) {
        from[node].send((Runnable) () -> List.copyOf(whenClosed).forEach(told -> told.accept(node)));
    }

    private void asked(int id, Asked asked) {
        Host node = simulation.hosts().get(id);
        if (!node.isUp() || node.life() != asked.life()) {
            from[id].send(asked.closed());
            return;
        }
        node.arrived(
                new SimulatedCall(asked.call(), asked.once(),
                        answer -> from[id].send((Runnable) () -> asked.answer().accept(answer))));
    }
}
