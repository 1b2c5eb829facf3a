package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.Output;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private static final long MILLI = 1_000_000;

    private final Simulation simulation = new Simulation(new Setup(3, 0,
            new Options(150 * MILLI, 300 * MILLI, 50 * MILLI, true, true, true, 1024, 64), DiskModel.OFF,
            LinkMode.STREAM, 0), purpose -> new Streams(1).named(purpose).generator(), new Observer() {
                @Override
                public void event(int node, Event event) {
                }

                @Override
                public void up(int node) {
                }
            });
    private int all;
    private int changes;

    @Test
    void isTracedOnlyIfAsked() {
        assertThrows(IllegalStateException.class, simulation::traceHash);
        simulation.trace();
        simulation.nodes().forEach(Node::start);
        long before = simulation.traceHash();
        simulation.runUntil(1000 * MILLI);
        assertNotEquals(before, simulation.traceHash());
    }

    @Test
    void tellsOfStepsThatChangeNothingOnlyWhoLooksAtThem() {
        simulation.check(List.of(new Invariant() {
            @Override
            public String name() {
                return "all";
            }

            @Override
            public void stepped(Node node, Input input, Output output) {
                all++;
            }
        }, new Invariant() {
            @Override
            public String name() {
                return "changes";
            }

            @Override
            public Set<Part> looksAt() {
                return EnumSet.of(Part.EVENTS, Part.WRITES, Part.APPLIES);
            }

            @Override
            public void stepped(Node node, Input input, Output output) {
                changes++;
            }
        }));
        simulation.nodes().forEach(Node::start);
        simulation.runUntil(1000 * MILLI);
        int quiet = all;
        int told = changes;
        simulation.runUntil(2000 * MILLI);
        assertEquals(told, changes, "heartbeats alone change nothing");
        // twenty rounds: a wake-up, two messages and two answers each
        assertTrue(all >= quiet + 100, all + " after " + quiet);
    }
}
