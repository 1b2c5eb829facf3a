package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.DiskInjector;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.RunningProject;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/**
 * Runs the nodes of one cluster. Nodes are numbered as in the cluster's {@link Layout}, so companions such as a
 * database count as nodes. Threads may start different nodes at once. A method that fails throws
 * {@link ClusterFailure}.
 */
public interface NodeRuntime extends AutoCloseable {
    /**
     * The addresses of one port of a node. They stay the same when the node restarts.
     *
     * @param bind the {@code host:port} on which the node must listen
     * @param advertised the {@code host:port} at which the node reaches itself
     * @param direct where the harness reaches the port without emulated latency; present at least for client ports
     */
    record Address(String bind, String advertised, Optional<InetSocketAddress> direct) {}

    /** Allocates addresses and starts the network. Call it once, before all other methods except {@link #close()}. */
    void prepare();

    /** The network that carries the cluster's traffic. The runtime closes it. */
    Network network();

    /** The addresses of the node's port with the given name. */
    Address address(int node, String port);

    /** The node's IP address, which stays the same when the node restarts. Empty if the nodes share an address. */
    default Optional<String> ip(int node) {
        return Optional.empty();
    }

    /** Whether the runtime decides where nodes keep their data, so that it can name and wipe that directory. */
    default boolean managesData() {
        return true;
    }

    /** The directory in which the node must keep its data, as the node sees it. */
    String dataDirectory(int node);

    /** Starts a node that is not running. The node finds the data of its last start, unless it was wiped. */
    NodeProcess start(int node, Launch launch);

    /** Like {@link #start}, but in a new container that keeps the node's data. */
    default NodeProcess replace(int node, Launch launch, LaunchChange change) {
        throw new ClusterFailure("only a node in a container can change its image or configuration");
    }

    /** Runs a command on the machine of a running node, and waits until the command exits or times out. */
    Ran exec(int node, List<String> command, Duration timeout) throws InterruptedException;

    /**
     * Starts a client program inside the network of a client region. The caller must destroy the process.
     *
     * @param region the region's index among the topology's clients; empty to bypass the emulated links
     */
    default Process startClient(OptionalInt region, ClientLaunch launch) {
        throw new ClusterFailure("a client program can run inside its region only in containers, with -Dlinks=packets");
    }

    /** The container whose network namespace is a client region's; empty unless the links carry packets. */
    default Optional<String> clientContainer(int region) {
        return Optional.empty();
    }

    /** The Compose project that this runtime runs, if it runs one. */
    default Optional<RunningProject> project() {
        return Optional.empty();
    }

    /** Starts a {@link DiskInjector} for a running node. The caller must close it. */
    default DiskInjector diskInjector(int node, BiConsumer<String, String> hits) {
        throw new ClusterFailure("disk faults on a product need containers. Use -Dcluster=containers");
    }

    /** The last lines of a node's output, joined by {@code " | "}; empty if the node has never started. */
    String logs(int node);

    /** Deletes the data of a node that is not running. The node keeps its addresses. */
    void wipe(int node);

    /**
     * Runs a command that writes the data directory of a wiped node, in the image and as the user of its launch.
     *
     * @param path where the command finds a copy of the file
     */
    default Ran prepareData(int node, Launch launch, List<String> command, Path file, String path, Duration timeout) {
        throw new ClusterFailure("a command can prepare a node's data only in containers. Use -Dcluster=containers");
    }

    /** The source of pre-started processes for the warm pool; empty if nodes always start cold. */
    default Optional<SpareSource> spares() {
        return Optional.empty();
    }

    /** Kills the nodes that still run and deletes their data. The provider may keep resources for the next cluster. */
    @Override
    void close();
}
