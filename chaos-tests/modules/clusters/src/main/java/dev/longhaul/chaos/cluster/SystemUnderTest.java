package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A system that clusters can be made of: Longhaul's own node, or somebody else's product. It keeps nothing; each cluster is a {@link Deployment}. */
public interface SystemUnderTest {
    /** Its name in files and flags, for example {@code etcd}. */
    String name();

    /** What each of its nodes listens on, at least one port for clients and one for peers; the first for clients is the one that clients use. */
    List<Port> ports();

    /**
     * A port that every process of a kind has.
     *
     * @param name unique within the kind
     * @param forPeers nodes dial it: it has a way of its own over each of their directed links
     * @param forClients clients and the harness dial it
     * @param kinds of processes beside the nodes that dial it, too
     */
    record Port(String name, boolean forPeers, boolean forClients, Set<String> kinds) {
        public Port {
            kinds = Set.copyOf(kinds);
        }

        /** One that nobody beside the nodes dials. */
        public Port(String name, boolean forPeers, boolean forClients) {
            this(name, forPeers, forClients, Set.of());
        }

        /** Whether any process of the cluster dials it. */
        public boolean isDialled() {
            return forPeers || !kinds.isEmpty();
        }
    }

    /** The processes that it needs beside its nodes in this world; those of one kind stand together, and the kinds in the order in which they start. */
    default List<Companion> beside(World world) {
        return List.of();
    }

    /** Everything that a fault can hit in this topology, by process number. */
    default List<ServiceInstance> instances(World world) {
        return ServiceInstance.of(world.nodes(), serviceNames(), beside(world).stream()
                .map(one -> new CompanionRecord(world.name(), one.kind(), one.region())).toList());
    }

    /** The service name of each node; empty if the nodes are alike. */
    default List<String> serviceNames() {
        return List.of();
    }

    /** Returns the sysctls of a companion by short name, or those of the nodes if the argument is empty. */
    default Map<String, String> sysctls(Optional<Companion> process) {
        return Map.of();
    }

    /** Whether a node answers its peer on the connection that the peer dialled, so that a link is one stream of two connections. */
    boolean answersRideBack();

    /** Whether its nodes answer only when others run, too: then all of a cluster are started at once, else one after the other. */
    boolean startsTogether();

    /** Whether a node that becomes steady after its start takes the processor, so that no other may start meanwhile; else it only waits. */
    boolean settlingIsWork();

    /** Whether a node that ends by itself is something that the system did; else it is a failure of the harness. */
    boolean mayEnd();

    /**
     * How many of its nodes, itself included, have to recognise a leader: a majority, unless it has its right to lead from elsewhere; 0 where nobody
     * ever leads.
     */
    default int enough(World world) {
        return world.votingNodes().size() / 2 + 1;
    }

    /** The roles that Longhaul can give its nodes. */
    default Set<NodeRole> nodeRoles() {
        return Set.of(NodeRole.VOTER);
    }

    /** Returns the topology's roles that are not among {@link #nodeRoles()}. */
    default List<NodeRole> missingRoles(World world) {
        return world.roles().stream().distinct().filter(role -> !nodeRoles().contains(role)).toList();
    }

    /** @throws IllegalArgumentException if the topology gives a node a role that is not among {@link #nodeRoles()} */
    default void requireRoles(World world) {
        for (NodeRole role : missingRoles(world)) {
            List<Integer> nodes = world.nodesWith(role);
            throw new IllegalArgumentException(name() + " has no " + role.text() + " role that Longhaul can set up,"
                    + " but topology " + world.name() + " gives that role to node" + (nodes.size() > 1 ? "s " : " ")
                    + nodes.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ". Remove '"
                    + (role.votes() ? "witnesses" : "nonVoters") + "' from the topology to run with voters"
                    + " instead, or choose a system that has the role, such as the built-in Raft node. See"
                    + " docs/reference/systems.md#node-roles.");
        }
    }

    /** The faults that it lets be carried out, as far as the place can. */
    Set<FaultKind> supports();

    /** How its nodes are in virtual time; empty: they are real ones alone. */
    default Optional<Simulated> simulated() {
        return Optional.empty();
    }

    /** What Longhaul's own nodes can be asked and told: echoes, traffic, faults of clock and disk. Nobody else's can. */
    default Optional<NodeRest> rest() {
        return Optional.empty();
    }

    /** The Compose project that defines its processes; empty if its {@link Deployment} launches them. */
    default Optional<ComposeStack> compose() {
        return Optional.empty();
    }

    /** The port that clients use. */
    default String clientPort() {
        return ports().stream().filter(Port::forClients).findFirst().orElseThrow().name();
    }

    /**
     * Prepares one cluster; starts nothing.
     *
     * @throws IllegalArgumentException if the system has no such setting, with the ones that it has
     */
    Deployment deploy(Ground ground, NodeOptions options, Streams random);
}
