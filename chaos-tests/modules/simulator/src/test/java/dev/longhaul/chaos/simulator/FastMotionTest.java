package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.Output;
import dev.longhaul.regions.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FastMotionTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final int SEEDS = Integer.getInteger("longhaul.lives", 10);

    /** Counts steps, and with that wants to see them all. */
    private static final class Counter extends Invariant {
        private long steps;

        @Override
        public String name() {
            return "counter";
        }

        @Override
        public void stepped(Node node, Input input, Output output) {
            steps++;
        }
    }

    /** All that anybody learns of a cluster that lives for half an hour: when who told what, and what went over each link. */
    private static List<String> life(long seed, List<Invariant> invariants) {
        RandomGenerator draws = new Streams(seed).named("life").generator();
        int nodes = 2 + draws.nextInt(4);
        long least = (100 + draws.nextInt(400)) * MILLI;
        long heartbeat = least * (1 + draws.nextInt(8)) / 10;
        Options options = new Options(least, 2 * least, heartbeat, draws.nextBoolean(), draws.nextBoolean(), true,
                256 << 10, 64);
        Setup setup = new Setup(nodes, 0, options, DiskModel.steady(600_000), LinkMode.STREAM, 100 * MILLI);
        List<String> told = new ArrayList<>();
        Simulation[] here = new Simulation[1];
        Simulation simulation = new Simulation(setup, purpose -> new Streams(seed).named(purpose).generator(),
                new Observer() {
                    @Override
                    public void event(int node, Event event) {
                        told.add(here[0].now() + " n" + node + " " + event);
                    }

                    @Override
                    public void up(int node) {
                        told.add(here[0].now() + " n" + node + " up");
                    }
                });
        here[0] = simulation;
        simulation.check(invariants);
        delay(simulation, nodes, heartbeat, draws);
        simulation.nodes().forEach(Node::start);
        for (int i = 0; i < 20; i++) {
            simulation.runUntil(simulation.now() + draws.nextLong(180 * SECOND));
            Node one = simulation.nodes().get(draws.nextInt(nodes));
            switch (draws.nextInt(5)) {
                case 0 -> one.kill();
                case 1 -> simulation.nodes().stream().filter(Node::leads).forEach(Node::pause);
                case 2 -> delay(simulation, nodes, heartbeat, draws);
                case 3 -> one.clockStep(draws.nextLong(3 * SECOND));
                default -> one.clockRate(draws.nextBoolean() ? 1 : 1.01);
            }
            simulation.schedule(draws.nextLong(20 * SECOND), () -> simulation.nodes().forEach(node -> {
                node.resume();
                node.start();
            }));
        }
        for (int link = 0; link < nodes * nodes; link++) {
            told.add(simulation.messages(link / nodes, link % nodes) + " messages, "
                    + simulation.bytes(link / nodes, link % nodes) + " bytes");
        }
        told.add(simulation.events() + " events");
        return told;
    }

    /** Some links take longer than a round of heartbeats, some next to nothing, some not always the same. Some lose packets. */
    private static void delay(Simulation simulation, int nodes, long heartbeat, RandomGenerator draws) {
        long most = draws.nextInt(4) == 0 ? heartbeat : heartbeat / 3;
        double loss = draws.nextBoolean() ? 0 : Math.pow(0.1, 1 + draws.nextInt(3));
        for (int link = 0; link < nodes * nodes; link++) {
            if (link / nodes != link % nodes) {
                simulation.delay(LinkId.nodes(link / nodes, link % nodes), draws.nextLong(most),
                        draws.nextBoolean() ? 0 : draws.nextLong(5 * MILLI));
                simulation.loss(LinkId.nodes(link / nodes, link % nodes), loss, loss, most);
            }
        }
    }

    @Tag("long")
    @Test
    void nobodyCanTellWhetherHeartbeatsWereLeftOut() {
        norForOtherSeeds(0);
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(longs = {10_000, 20_000, 30_000})
    void norForOtherSeeds(long first) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            Counter counter = new Counter();
            List<String> whole = life(seed, List.of(counter));
            List<String> fast = life(seed, Invariants.cheap(5));
            for (int i = 0; i < whole.size(); i++) {
                assertEquals(whole.get(i), i < fast.size() ? fast.get(i) : "", "seed " + seed + ", line " + i);
            }
            assertTrue(counter.steps > whole.size(), counter.steps + " steps");
        }
    }

    @Test
    void clocksStandStillWhereNobodyLooksAtHeartbeats() {
        Simulation simulation = new Simulation(
                new Setup(3, 0, new Options(300 * MILLI, 600 * MILLI, 100 * MILLI, true, true, true, 256 << 10, 64),
                        DiskModel.steady(600_000), LinkMode.STREAM, 100 * MILLI),
                purpose -> new Streams(1).named(purpose).generator(), new Observer() {
                    @Override
                    public void event(int node, Event event) {
                        // nobody watches
                    }

                    @Override
                    public void up(int node) {
                        // nobody watches
                    }
                });
        simulation.nodes().forEach(Node::start);
        simulation.runUntil(3600 * SECOND);
        simulation.nodes().forEach(node -> assertTrue(node.localTime() < 10 * SECOND, node.localTime() + " ns"));
        simulation.check(List.of(new Counter()));
        long before = simulation.nodes().get(0).localTime();
        simulation.runUntil(3700 * SECOND);
        assertEquals(before + 100 * SECOND, simulation.nodes().get(0).localTime(), "somebody looks");
    }
}
