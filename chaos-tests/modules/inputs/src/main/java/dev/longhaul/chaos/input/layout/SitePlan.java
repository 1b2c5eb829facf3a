package dev.longhaul.chaos.input.layout;

import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.ProcessSites.Member;
import dev.longhaul.regions.SpareSites;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a deployment or a candidate wants its processes. It takes precedence over the topology's {@code sites}, which
 * take precedence over the descriptor.
 *
 * @param sites by the descriptor's names of processes. Each site is a name or a position.
 * @param dcsHosts how many members of the DCS the user's configuration file lists
 */
public record SitePlan(ProcessSites sites, Optional<Integer> dcsHosts) {
    public static final SitePlan NONE = new SitePlan(ProcessSites.NONE, Optional.empty());

    /** Returns this plan with other sites for some kinds of process. */
    public SitePlan with(ProcessSites others) {
        return new SitePlan(others.over(sites), dcsHosts);
    }

    public SitePlan withDcsHosts(Optional<Integer> hosts) {
        return new SitePlan(sites, hosts);
    }

    /**
     * Returns the topology with the system's processes in place. Unless that is the topology itself, its name is
     * {@code TOPOLOGY/NAME}.
     *
     * @throws IllegalArgumentException if the topology lacks a site or an RTT, or the system cannot have this layout
     */
    public World place(SystemDescriptor system, String name, World topology) {
        String nodeKind = system.nodes().name();
        refuseDroppedRoles(sites.over(topology.processes()).roles(nodeKind), topology);
        ProcessSites all = named(topology).over(topology.processes()).over(ofWitnesses(system, topology));
        system.processes().stream().skip(1).forEach(kind -> check(kind, all));
        World placed = topology;
        if (all.has(nodeKind)) {
            placed = topology.withNodes(name, all.sites(nodeKind)).withRoles(all.roles(nodeKind));
        }
        ProcessSites supporting = withDcs(system, placed, all.without(nodeKind));
        if (!all.has(nodeKind) && system.processes().stream().noneMatch(kind -> supporting.has(kind.name()))) {
            return topology;
        }
        return placed.withProcesses(topology.name() + "/" + name, supporting);
    }

    /** Replaces each position with the name of its site. */
    private ProcessSites named(World topology) {
        ProcessSites named = ProcessSites.NONE;
        for (String kind : sites.kinds().keySet()) {
            List<String> names;
            try {
                names = new SpareSites(topology).sitesOf(sites.sites(kind));
            } catch (IllegalArgumentException nowhere) {
                throw new IllegalArgumentException("it places '" + kind + "' " + nowhere.getMessage(), nowhere);
            }
            List<Member> members = new ArrayList<>();
            for (NodeRole role : sites.roles(kind)) {
                members.add(new Member(names.get(members.size()), role));
            }
            named = named.with(kind, members);
        }
        return named;
    }

    private static void check(ProcessKind kind, ProcessSites all) {
        List<NodeRole> roles = all.roles(kind.name());
        if (roles.stream().anyMatch(role -> role != NodeRole.VOTER)) {
            throw new IllegalArgumentException("only the nodes can be non-voters or witnesses. Remove the role from"
                    + " the sites of '" + kind.name() + "'.");
        }
        // Two instances of a database that is set up as the only one would hold different data.
        boolean fixedSize = kind.count().isPresent() && !kind.quorum();
        if (fixedSize && !roles.isEmpty() && roles.size() != kind.count().get()) {
            throw new IllegalArgumentException("the system has exactly " + kind.count().get() + " of '" + kind.name()
                    + "', but 'sites' lists " + roles.size() + ". Change that list, or choose another system.");
        }
    }

    private static void refuseDroppedRoles(List<NodeRole> own, World topology) {
        if (topology.hasRoles() && !own.isEmpty() && own.stream().allMatch(NodeRole.VOTER::equals)) {
            throw new IllegalArgumentException("this deployment places its own nodes, so the non-voters and witnesses"
                    + " of topology " + topology.name() + " would not apply. Remove the roles from the topology, and"
                    + " mark them in the 'sites' of each candidate, as in [dc1, dc2, dc3 (non-voter)].");
        }
    }

    /** In a system with a DCS, a witness is a member of the DCS without a node. */
    private ProcessSites ofWitnesses(SystemDescriptor system, World topology) {
        List<ProcessKind> dcs = dcs(system);
        if (dcs.isEmpty() || topology.nodesWith(NodeRole.WITNESS).isEmpty()
                || system.nodeRoles().containsKey(NodeRole.WITNESS)) {
            return ProcessSites.NONE;
        }
        List<Member> nodes = new ArrayList<>();
        for (int id = 0; id < topology.nodes().size(); id++) {
            if (topology.roles().get(id) != NodeRole.WITNESS) {
                nodes.add(new Member(topology.nodes().get(id), topology.roles().get(id)));
            }
        }
        List<String> implied = impliedByHosts(topology);
        List<Member> members = Member.voters(implied.isEmpty() ? votingSites(topology) : implied);
        return ProcessSites.NONE.with(system.nodes().name(), nodes).with(dcs.getFirst().name(), members);
    }

    /** Adds the sites of the DCS, if nothing places it and the user's file implies them. */
    private ProcessSites withDcs(SystemDescriptor system, World placed, ProcessSites given) {
        List<String> homes = impliedByHosts(placed);
        List<ProcessKind> dcs = dcs(system);
        if (homes.isEmpty() || dcs.isEmpty()) {
            return given;
        }
        return given.over(ProcessSites.NONE.with(dcs.getFirst().name(), Member.voters(homes)));
    }

    /** Returns the processes that need a quorum, and whose sites the descriptor leaves open. */
    private static List<ProcessKind> dcs(SystemDescriptor system) {
        return system.processes().stream().filter(ProcessKind::quorum).filter(ProcessKind::followsNodes).toList();
    }

    private List<String> impliedByHosts(World topology) {
        return dcsHosts.map(hosts -> onePerSite(topology, hosts)).orElse(List.of());
    }

    private static List<String> votingSites(World topology) {
        return topology.votingNodes().stream().map(topology.nodes()::get).toList();
    }

    /**
     * Returns a site for each host of a DCS, if there are as many hosts as sites, and a member beside each node would
     * put two in one site. A site that has only clients may be an office without servers, so it does not count.
     */
    public static List<String> onePerSite(World topology, int hosts) {
        List<String> voting = votingSites(topology);
        List<String> sites = new ArrayList<>(voting.stream().distinct().toList());
        if (sites.size() == voting.size()) {
            return List.of();
        }
        if (sites.size() < hosts) {
            new SpareSites(topology).onlyForServers().ifPresent(sites::add);
        }
        return sites.size() == hosts && hosts >= 3 ? sites : List.of();
    }
}
