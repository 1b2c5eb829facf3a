package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Three nodes whose members may change, and what becomes of those who are lost, removed or left alone. */
class MembersTest {
    private static final long MILLI = 1_000_000;
    private static final Options OPTIONS = new Options(150 * MILLI, 300 * MILLI, 50 * MILLI, true, true, true,
            256 << 10, 64);
    private static final Behaviour CHANGING = new Behaviour(0, List.of(ReadKind.LOG), false, 3);

    private final List<Integer> askedForVotes = new ArrayList<>();
    private final Simulation simulation = new Simulation(
            new Setup(3, 1, OPTIONS, new DiskModel(List.of(MILLI), 0, 0, false, false), LinkMode.STREAM, 0, CHANGING),
            purpose -> new Streams(1).named(purpose).generator(), new Observer() {
                @Override
                public void event(int node, Event event) {
                    if (event instanceof Event.RoleChanged changed && changed.role() == RoleName.PRE_CANDIDATE) {
                        askedForVotes.add(node);
                    }
                }

                @Override
                public void up(int node) {
                }
            });

    private Node leader() {
        return simulation.nodes().stream().filter(Node::leads).findFirst().orElseThrow();
    }

    private Node startAll() {
        simulation.nodes().forEach(Node::start);
        run(1000);
        return leader();
    }

    private void run(long millis) {
        simulation.runUntil(simulation.now() + millis * MILLI);
    }

    private void write(Node node) {
        simulation.client(0).ask(node.id(), new Call.Put("k", "v", 1000 * MILLI), null, answer -> {}, () -> {});
        run(100);
    }

    /** Nobody writes, and the leader stays: it has to find out by its heartbeats. */
    @Test
    void aNodeWhoseDataAreGoneGetsThemAgain() {
        Node leader = startAll();
        Node follower = simulation.nodes().get((leader.id() + 1) % 3);
        write(leader);
        follower.kill();
        follower.hold(Recovered.EMPTY);
        follower.start();
        run(200);
        assertTrue(leader.leads());
        assertEquals(leader.disk().durableLog(), follower.disk().durableLog());
        assertEquals(leader.lastApplied(), follower.lastApplied());
    }

    @Test
    void aNodeThatIsRemovedHearsOfItAndAsksForNoVotes() {
        simulation.check(Invariants.all(3, CHANGING));
        Node leader = startAll();
        Node removed = simulation.nodes().get((leader.id() + 1) % 3);
        askedForVotes.clear();
        leader.changeMembership(removed.id(), Optional.empty());
        run(5000);
        assertFalse(removed.configuration().members().containsKey(new ServerId(removed.id())));
        assertEquals(List.of(), askedForVotes);
    }

    /** The other node was away when they were written: it has them from the witness, and leads. */
    @Test
    void whatOnlyALostLeaderAndAWitnessHaveIsNotLost() {
        simulation.check(Invariants.all(3, CHANGING));
        Node lost = startAll();
        Node witness = simulation.nodes().get((lost.id() + 1) % 3);
        Node other = simulation.nodes().get((lost.id() + 2) % 3);
        other.kill();
        lost.changeMembership(witness.id(), Optional.of(Configuration.Kind.WITNESS));
        run(500);
        write(lost);
        long committed = lost.lastApplied();
        lost.kill();
        other.start();
        run(3000);
        assertEquals(other, leader());
        assertTrue(other.lastApplied() > committed);
    }
}
