package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.regions.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** The links of a case: as far as its topology says, and what is done to them. */
final class FuzzLinks {
    private final Simulation simulation;
    private final int nodes;
    private final List<LinkId> between = new ArrayList<>();
    private final List<LinkId> ofClients = new ArrayList<>();
    private Topology topology;

    FuzzLinks(Simulation simulation, Setup setup, Topology topology) {
        this.simulation = simulation;
        nodes = setup.nodes();
        this.topology = topology;
        for (int to = 0; to < nodes; to++) {
            for (int from = 0; from < nodes; from++) {
                if (from != to) {
                    between.add(LinkId.nodes(from, to));
                }
            }
            for (int client = 0; client < setup.clients(); client++) {
                ofClients.add(LinkId.client(client, to));
                ofClients.add(LinkId.client(client, to).reversed());
            }
        }
        healAll();
    }

    /** All is as it was, but nowhere farther than this, nanoseconds one way. */
    void within(long most) {
        topology = topology.within(most);
        healAll();
    }

    Topology topology() {
        return topology;
    }

    void healAll() {
        between.forEach(this::restore);
        ofClients.forEach(this::restore);
    }

    private void restore(LinkId link) {
        simulation.refuse(link, false);
        simulation.rate(link, 0);
        simulation.heal(link);
        slow(link, 0);
    }

    /** @param by nanoseconds more than the topology says */
    void slow(LinkId link, long by) {
        long delay = topology.delay(link);
        simulation.delay(link, delay + by, topology.jitter(delay));
    }

    void isolate(int node) {
        deaf(node);
        mute(node);
    }

    void deaf(int node) {
        between.stream().filter(link -> link.to().index() == node).forEach(simulation::cut);
    }

    void mute(int node) {
        between.stream().filter(link -> link.from().index() == node).forEach(simulation::cut);
    }

    /** Nothing passes between the set and the others, but to and from those of both. */
    void part(int set, IntPredicate both) {
        for (LinkId link : between) {
            int from = link.from().index();
            int to = link.to().index();
            if (in(set, from) != in(set, to) && !both.test(from) && !both.test(to)) {
                simulation.cut(link);
            }
        }
    }

    private static boolean in(int set, int node) {
        return (set >> node & 1) == 1;
    }

    void ring() {
        for (LinkId link : between) {
            int apart = Math.abs(link.from().index() - link.to().index());
            if (apart != 1 && apart != nodes - 1) {
                simulation.cut(link);
            }
        }
    }

    void cutClient(int client, int node, boolean cut) {
        LinkId there = LinkId.client(client, node);
        for (LinkId link : List.of(there, there.reversed())) {
            if (cut) {
                simulation.cut(link);
            } else {
                simulation.heal(link);
            }
        }
    }
}
