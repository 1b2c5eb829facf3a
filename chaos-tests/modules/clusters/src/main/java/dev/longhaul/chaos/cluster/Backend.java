package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.ImageRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Where the clusters of a run live, and what they share: the run's origin of time and their names. Opened once a run. */
public interface Backend extends AutoCloseable {
    /** The value of {@code -Dcluster} that selects the best backend that this host can run. */
    String AUTO = "auto";
    String CONTAINERS = "containers";
    String PROCESSES = "processes";
    String SIMULATED = "simulated";

    /** {@code processes}, {@code containers} or {@code simulated}. */
    String name();

    /** Returns what {@code run.json} says about this backend. Callers ask the description and do not compare names. */
    default BackendDescription description() {
        return BackendDescription.implied(name(), facts());
    }

    /** Why it is this one. */
    String reason();

    /** What it is and how nodes start there. */
    Map<String, String> facts();

    /** Returns the kernel version and TCP settings of a system's nodes; empty unless they have run in containers. */
    default Map<String, String> kernel(String system) {
        return Map.of();
    }

    /** Returns the container engine if the nodes run in a VM or on another machine. */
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

    /** Before its first cluster: where files of the run go that are not its lines. */
    default void keepIn(Path directory) {
    }

    /** Nanoseconds since the run's origin. */
    long now();

    /**
     * Before its first cluster: goes on where an earlier run has ended.
     *
     * @param time ns that its clock then shows
     * @param clusters how many names of clusters are taken
     */
    void goOn(long time, int clusters);

    /** When trials have to be done that may take {@code budget} nanoseconds from now; {@link Long#MAX_VALUE} where time costs nothing. */
    long deadline(long budget);

    /**
     * Ends the trials that are under way at a time: their clusters fail then, and are gone with all their faults as soon as they are closed.
     *
     * @return whether it can do that
     */
    default boolean endAt(long time) {
        return false;
    }

    /** Before its first cluster: many nodes will be killed, so that processes which bring them back sooner may be kept ready. */
    default void expectKills() {
    }

    /** Whether several clusters may run at once, each on a thread of its own. */
    boolean sideBySide();

    /**
     * What stands between the nodes of a cluster, for people.
     *
     * @param own whether they are Longhaul's own
     */
    String links(boolean own);

    /**
     * An image that the nodes of a system can be started from: the first of these that is there, or else the first of them pulled.
     *
     * @param cure what helps where none can be had
     * @throws EngineException with that
     * @throws ClusterFailure where there are no containers
     */
    Images.Image image(List<String> names, String cure);

    /** The image of the built-in node, if it runs in containers. */
    default Optional<ImageRecord> nodeImage() {
        return Optional.empty();
    }

    /** How much was simulated in all clusters: arrivals, syncs, timers; 0 in real time. */
    long events();

    /** The faults that its clusters can carry out. */
    Set<FaultKind> supports();

    /** See {@link Cluster#open}: one of Longhaul's own nodes. */
    Cluster cluster(World world, NodeOptions options, Streams random, RunSink sink);

    /**
     * One of another system.
     *
     * @throws IllegalArgumentException if the system does not have these options
     * @throws ClusterFailure if it cannot be had here, or does not start
     */
    Cluster cluster(World world, SystemUnderTest system, NodeOptions options, Streams random, RunSink sink);

    /** Closes the clusters that are still open and leaves nothing behind. Idempotent. */
    @Override
    void close();

    /** Releases what would outlive the process. A shutdown hook calls it while trials may still be running. */
    default void abort() {
        close();
    }
}
