package dev.longhaul.chaos.simulator.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Observer;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.simulator.fuzz.FuzzStep.Kind;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.RoleName;
import dev.longhaul.results.record.FaultNature;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the fuzzer does by the word of a fault is what {@link FaultNature} says of that. */
class FuzzFaultsTest {
    private static final long MILLI = 1_000_000;
    private static final Setup THREE = new Setup(3, 0,
            new Options(150 * MILLI, 300 * MILLI, 50 * MILLI, true, true, true, 1024, 64), DiskModel.OFF,
            LinkMode.STREAM, 0);

    private int leader = -1;

    /** The fuzzer refuses the connections of one link, and schedules those of a node. */
    static Stream<Kind> thoseThatTakeTheLeader() {
        return Stream.of(Kind.values())
                .filter(kind -> nature(kind).takesTheLeader() && nature(kind) != FaultNature.REFUSE);
    }

    private static FaultNature nature(Kind kind) {
        return FaultNature.of(kind.name().toLowerCase(Locale.ROOT));
    }

    @ParameterizedTest
    @MethodSource("thoseThatTakeTheLeader")
    void anotherNodeLeadsAfterwards(Kind kind) {
        Simulation simulation = new Simulation(THREE, purpose -> new Streams(1).named(purpose).generator(),
                new Observer() {
                    @Override
                    public void event(int node, Event event) {
                        if (event instanceof Event.RoleChanged changed && changed.role() == RoleName.LEADER) {
                            leader = node;
                        }
                    }

                    @Override
                    public void up(int node) {
                    }
                });
        FuzzFaults faults = new FuzzFaults(simulation, new FuzzLinks(simulation, THREE,
                new Topology(List.of(0, 0, 0), List.of(), List.of(List.of(MILLI)), 0)));
        simulation.nodes().forEach(Node::start);
        simulation.runUntil(1000 * MILLI);
        int first = leader;
        assertTrue(first >= 0);
        faults.take(new FuzzStep(0, kind, first, 0, 0), first);
        simulation.runUntil(3000 * MILLI);
        assertNotEquals(first, leader);
        Node hit = simulation.nodes().get(first);
        assertEquals(nature(kind).leader() != FaultNature.Leader.ENDS, hit.isUp());
        assertEquals(nature(kind).leader() == FaultNature.Leader.STANDS_STILL, hit.isPaused());
    }
}
