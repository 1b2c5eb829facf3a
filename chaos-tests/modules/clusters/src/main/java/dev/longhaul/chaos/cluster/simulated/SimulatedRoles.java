package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Simulation;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.ServerId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives simulated Raft nodes the roles of their topology. */
final class SimulatedRoles {
    private SimulatedRoles() {
    }

    /** Assigns the roles before any node starts, and returns the invariants that hold for such a cluster. */
    static List<Invariant> assign(World world, Simulation simulation, List<Invariant> invariants) {
        if (!world.hasRoles()) {
            return invariants;
        }
        SortedMap<ServerId, Configuration.Member> members = new TreeMap<>();
        for (int node = 0; node < world.nodes().size(); node++) {
            members.put(new ServerId(node), new Configuration.Member(kind(world.roles().get(node)), ""));
        }
        simulation.nodes().forEach(node -> node.belongTo(new Configuration(members)));
        return Invariants.withRoles(invariants, members.size());
    }

    private static Configuration.Kind kind(NodeRole role) {
        return switch (role) {
            case VOTER -> Configuration.Kind.VOTER;
            case NON_VOTER -> Configuration.Kind.LEARNER;
            case WITNESS -> Configuration.Kind.WITNESS;
        };
    }
}
