package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ServerId;
import dev.longhaul.results.record.Timeouts;
import java.util.List;

/** Longhaul's own nodes as they are without any setting: on Raft. */
record RaftNodes(NodeOptions options) implements SimulatedNodes {
    private static final int MAX_APPEND_BYTES = 256 << 10;
    private static final int MAX_IN_FLIGHT = 64;
    private static final long NO_LEASE = 0;

    @Override
    public boolean isLeaderless() {
        return false;
    }

    @Override
    public Setup setup(int nodes, int clients, DiskModel disk, long start) {
        return new Setup(nodes, clients, core(options), disk, LinkMode.STREAM, start);
    }

    @Override
    public void tellApart(Simulation simulation) {
        for (Node node : simulation.nodes()) {
            NodeOptions own = options.of(node.id());
            if (!own.timeouts().equals(options.timeouts())) {
                node.use(core(own));
            }
        }
    }

    private static Options core(NodeOptions options) {
        Timeouts timeouts = options.timeouts();
        Protections protections = options.protections();
        return new Options(timeouts.min(), timeouts.max(), timeouts.heartbeat(), protections.preVote(),
                protections.checkQuorum(), protections.stickiness(), MAX_APPEND_BYTES, MAX_IN_FLIGHT,
                options.preferredLeaders().stream().map(ServerId::new).toList(), NO_LEASE, options.tuning().timer(),
                timeouts.adaptive());
    }

    @Override
    public void check(Simulation simulation, List<Invariant> ofRaft) {
        simulation.check(ofRaft);
    }

    @Override
    public LoadSite site(LoadSite led) {
        return led;
    }
}
