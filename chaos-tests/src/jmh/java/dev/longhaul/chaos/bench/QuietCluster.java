package dev.longhaul.chaos.bench;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Observer;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Options;
import dev.longhaul.regions.LinkId;

/** A cluster of three nodes, 1 ms apart, with heartbeats every 100 ms and nothing else to do. */
final class QuietCluster {
    static final long MILLI = 1_000_000;
    static final long MONTH = 365L * 24 * 3600 * 1000 * MILLI / 12;
    private static final int NODES = 3;

    private QuietCluster() {
    }

    /** At its beginning; each month has streams of its own. */
    static Simulation month(int number) {
        Streams streams = new Streams(1).named("month " + number);
        Options options = new Options(300 * MILLI, 600 * MILLI, 100 * MILLI, true, true, true, 256 << 10, 64);
        Setup setup = new Setup(NODES, 0, options, DiskModel.steady(600_000), LinkMode.STREAM, 100 * MILLI);
        Simulation simulation = new Simulation(setup, purpose -> streams.named(purpose).generator(), new Observer() {
            @Override
            public void event(int node, Event event) {
                // nobody watches
            }

            @Override
            public void up(int node) {
                // nobody watches
            }
        });
        simulation.check(Invariants.cheap(NODES));
        for (int from = 0; from < NODES; from++) {
            for (int to = 0; to < NODES; to++) {
                if (from != to) {
                    simulation.delay(LinkId.nodes(from, to), MILLI, 0);
                }
            }
        }
        simulation.nodes().forEach(Node::start);
        return simulation;
    }

    static long messages(Simulation simulation) {
        long messages = 0;
        for (int from = 0; from < NODES; from++) {
            for (int to = 0; to < NODES; to++) {
                messages += simulation.messages(from, to);
            }
        }
        return messages;
    }
}
