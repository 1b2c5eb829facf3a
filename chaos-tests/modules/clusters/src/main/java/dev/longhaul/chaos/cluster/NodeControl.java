package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What an operator can do to the nodes of a cluster. A method that fails throws {@link ClusterFailure}. */
public interface NodeControl {

    OperatorRequests requests();

    /** Makes an image available, so that no node is down during its pull. */
    void pull(String image);

    /** Stops a node cleanly, and returns how it exited. From then on, the heal of a fault does not start it. */
    String stop(int node, Duration grace);

    /** Starts a node that has no process, and does not wait until it responds. */
    void start(int node, LaunchChange change, boolean wipe);

    /** Throws unless the network can carry the traffic of a replacement, which has new ports. */
    void requireReplaceable();

    /** Gives a stopped node a new identity, and returns its name. Only its image remains. */
    String replace(int node);

    LaunchChange change(int node);

    /** The nodes that have not been healthy since a step changed their configuration. The caller maintains it. */
    Set<Integer> reconfigured();

    boolean hasProcess(int node);

    /** Whether {@link #stop} was the last thing done to a node. */
    boolean isStopped(int node);

    /** Returns the exit status and the errors of a node that has exited by itself since its last start. */
    Optional<Reason> crash(int node);

    /** Records the step that the function makes for the current trial. */
    void record(Function<String, ManualStep> step);
}
