package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import java.util.List;

/** What the nodes of a simulated cluster run, and what follows from that. */
interface SimulatedNodes {
    boolean isLeaderless();

    /** @param start of a process until it answers, nanoseconds */
    Setup setup(int nodes, int clients, DiskModel disk, long start);

    /** Before they start: tells those apart that are not as the set-up says. */
    default void tellApart(Simulation simulation) {
    }

    /** @param ofRaft what nodes are held to that run Raft */
    void check(Simulation simulation, List<Invariant> ofRaft);

    /** The cluster as its clients see it, who ask the leader unless they know better. */
    LoadSite site(LoadSite led);
}
