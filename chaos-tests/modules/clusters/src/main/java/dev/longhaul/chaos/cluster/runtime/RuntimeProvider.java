package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.ImageRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Creates the {@link NodeRuntime} of each cluster of one run, and owns what those runtimes share. */
public interface RuntimeProvider extends AutoCloseable {
    /**
     * An entry of {@link NodeRuntimes}.
     *
     * @param name the value of {@code -Dcluster}
     * @param runsImages whether nodes start from container images
     * @param faults what the runtime permits; the network and the system under test can restrict the faults further
     * @param find returns a provider that has started nothing yet, or throws an {@link EngineException} that says what
     *        the host lacks
     */
    record Type(String name, boolean runsImages, Set<FaultKind> faults,
            Function<NodeRuntimes.Options, RuntimeProvider> find) {}

    /** This provider's entry in the registry. */
    Type type();

    /** What runs the nodes, such as {@code Docker 20.10.24}. */
    String platform();

    /** The command with which the janitor removes leftovers other than local processes and the run's folder. */
    default List<String> cleanupCommand(String label) {
        return List.of();
    }

    /** Sets up what all clusters share. Call it once, before the methods below. */
    void open(RunContext run);

    /** Describes this runtime and its network for {@code run.json}. */
    BackendDescription description();

    /** Versions, images, and how nodes were started and killed so far, for {@code run.json}. */
    Map<String, String> facts();

    /** The kernel version and TCP settings of a system's nodes, if they are known. */
    default Map<String, String> kernel(String system) {
        return Map.of();
    }

    /** The image of the built-in node, if it runs in containers. */
    default Optional<ImageRecord> nodeImage() {
        return Optional.empty();
    }

    /** The container engine, if the nodes run in a VM or on another machine. */
    default Optional<RemoteEngine> remoteEngine() {
        return Optional.empty();
    }

    /** Returns a test of whether the container with an ID is no part of this run. */
    default Predicate<String> foreignContainers() {
        return id -> false;
    }

    /** Returns a lookup from a container's ID to the name of its cluster. For use by one thread. */
    default Function<String, Optional<String>> containerClusters() {
        return id -> Optional.empty();
    }

    /** The {@link Network#description()} of clusters of built-in nodes, or of other systems. */
    String networkDescription(boolean builtInNodes);

    /** What the network between built-in nodes supports. */
    Set<Capability> networkCapabilities();

    /** The launch of a built-in node, without the node's arguments. */
    Launch builtInNode();

    /** The first of these images that is present or can be pulled. An error ends with the hint. */
    Images.Image image(List<String> names, String hint);

    /** Announces, before the first cluster, that the run will use the runtimes' {@link SpareSource}s. */
    default void expectKills() {
    }

    /**
     * Returns the runtime of a cluster. Nothing is started before {@link NodeRuntime#prepare()}. A provider that cannot
     * apply the cluster's sysctls must refuse the cluster.
     */
    NodeRuntime create(ClusterSpec cluster);

    /** Removes what the clusters shared. Close all runtimes first. */
    @Override
    void close();
}
