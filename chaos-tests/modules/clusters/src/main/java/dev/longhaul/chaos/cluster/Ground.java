package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.regions.NodeRole;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** The addresses of one cluster, as its nodes have to be told them. Known before any node starts, and the same in all lives of a node. */
public interface Ground {
    /** How many nodes there are. */
    int size();

    /** What stands beside them. Elsewhere here it has the numbers after those of the nodes, in this order. */
    default List<Companion> beside() {
        return List.of();
    }

    /** What a node has to bind for a port, {@code host:port}. */
    String listen(int node, String port);

    /**
     * Where a node reaches a port of another over its link, or its own; {@code host:port}.
     *
     * <p>In containers it is the same text for every {@code from}: {@code n2:7002}.
     */
    String dialled(int from, int to, String port);

    /** The IP address of a process; empty if the process has none of its own. */
    default Optional<String> ip(int process) {
        return Optional.empty();
    }

    /** Where the harness reaches a port that is for clients, over no link. */
    InetSocketAddress reached(int node, String port);

    /** The hosts that the regions' clients dial to reach the nodes over their links. */
    default Set<String> clientHosts() {
        return Set.of();
    }

    /** The node that a text names, such as the address by which another calls it; empty where nodes are called n0, n1 and so on. */
    default Optional<ToIntFunction<String>> names() {
        return Optional.empty();
    }

    /** The region of a process; empty where there is no world. */
    default String region(int process) {
        return "";
    }

    /** The role of a node in the topology. */
    default NodeRole role(int node) {
        return NodeRole.VOTER;
    }

    /** The nodes that have a role. */
    default List<Integer> nodesWith(NodeRole role) {
        return IntStream.range(0, size()).filter(node -> role(node) == role).boxed().toList();
    }

    /** What stands beside the nodes and is cut off and lost with these. */
    default List<Integer> with(Collection<Integer> nodes) {
        return List.of();
    }

    /** The supporting processes that a fault hits when it is aimed at these nodes. */
    default List<Integer> hitBy(Fault fault, Collection<Integer> nodes) {
        return List.of();
    }

    /** Runs a command on the machine of a process that runs, as somebody does who is logged in there; returns when it has ended, or its time is over. */
    default Ran run(int process, List<String> command, Duration within) throws InterruptedException {
        throw new UnsupportedOperationException("this backend cannot run commands on a node's machine");
    }

    /**
     * Starts a client program inside a client region's network. Destroying the process removes its container.
     *
     * @param region empty for a place that reaches every process without emulated latency or faults
     */
    default Process startClient(String region, ClientLaunch launch) {
        throw new ClusterFailure("this cluster's network has no place for client programs");
    }

    /** The Compose project of the cluster, if Compose starts it. */
    default Optional<RunningProject> project() {
        return Optional.empty();
    }

    /** The folder in which a node is to keep its data, as it sees it itself. */
    String data(int node);
}
