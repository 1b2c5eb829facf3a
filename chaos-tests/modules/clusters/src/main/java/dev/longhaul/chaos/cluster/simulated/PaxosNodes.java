package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.cluster.Simulated;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.simulator.invariant.PaxosInvariants;
import dev.longhaul.paxos.Options;
import java.util.List;

/** Longhaul's own nodes on Paxos: nobody leads, and clients stay with the node nearest to them. */
record PaxosNodes(Simulated how) implements SimulatedNodes {
    /** Until it is measured, as the real nodes take it; nanoseconds. */
    private static final long ROUND_TRIP = 200_000_000;

    @Override
    public boolean isLeaderless() {
        return true;
    }

    @Override
    public Setup setup(int nodes, int clients, DiskModel disk, long start) {
        return Setup.ofPaxos(nodes, clients, new Options(how.conflicts(), ROUND_TRIP), disk, LinkMode.STREAM, start);
    }

    @Override
    public void check(Simulation simulation, List<Invariant> ofRaft) {
        simulation.checkPaxos(PaxosInvariants.all());
    }

    @Override
    public LoadSite site(LoadSite led) {
        return new LoadSite(led.cluster(), led.clients(), led.now(), led.trial(), led.leader(), led.history(),
                how.stay(), true, how.local(), true);
    }
}
