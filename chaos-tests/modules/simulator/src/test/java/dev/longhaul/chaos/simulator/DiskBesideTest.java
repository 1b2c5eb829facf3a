package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Options;
import dev.longhaul.regions.LinkId;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskBesideTest {
    private static final long MILLI = 1_000_000;
    private static final Options OPTIONS = new Options(150 * MILLI, 300 * MILLI, 50 * MILLI, true, true, true, 1024,
            64);
    private static final Observer NOBODY = new Observer() {
        @Override
        public void event(int node, Event event) {
        }

        @Override
        public void up(int node) {
        }
    };

    @Test
    void aNodeThatWaitsForItsDiskSendsNoHeartbeatsMeanwhile() {
        assertEquals(List.of(1L, 0L), sentAndAppliedDuringASync(false));
    }

    @Test
    void aNodeWithItsDiskBesideItGoesOnAndLetsOthersCommitButDoesNotApply() {
        assertEquals(List.of(3L, 0L), sentAndAppliedDuringASync(true));
    }

    /** How many messages a leader sends a follower, and how many entries it applies, in two heartbeat intervals after it was given a command. */
    private static List<Long> sentAndAppliedDuringASync(boolean beside) {
        Setup setup = new Setup(3, 1, OPTIONS, new DiskModel(List.of(MILLI), 0, 0, false, beside), LinkMode.STREAM, 0);
        Streams streams = new Streams(1);
        Simulation simulation = new Simulation(setup, purpose -> streams.named(purpose).generator(), NOBODY);
        simulation.check(Invariants.all(3));
        for (int from = 0; from < 3; from++) {
            for (int to = 0; to < 3; to++) {
                if (from != to) {
                    simulation.delay(LinkId.nodes(from, to), MILLI, 0);
                }
            }
        }
        simulation.nodes().forEach(Node::start);
        simulation.runUntil(1000 * MILLI);
        Node leader = simulation.nodes().stream().filter(Node::leads).findFirst().orElseThrow();
        int follower = (leader.id() + 1) % 3;
        leader.diskSlower(120 * MILLI);
        long sent = simulation.messages(leader.id(), follower);
        long applied = leader.lastApplied();
        simulation.client(0).ask(leader.id(), new Call.Put("k", "v", 1000 * MILLI), null, answer -> {}, () -> {});
        simulation.runUntil(1100 * MILLI);
        return List.of(simulation.messages(leader.id(), follower) - sent, leader.lastApplied() - applied);
    }
}
