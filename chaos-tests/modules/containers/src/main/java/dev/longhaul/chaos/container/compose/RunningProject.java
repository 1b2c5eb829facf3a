package dev.longhaul.chaos.container.compose;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** What the container engine knows about the services of a cluster that Compose has started. */
public interface RunningProject {
    /** How far the start of a node has come. */
    enum State {
        /** The node waits for its dependencies, or has exited. */
        STOPPED,
        /** The node runs, but its health check does not pass. */
        UNHEALTHY,
        /** The node runs, and passes its health check if it has one. */
        HEALTHY
    }

    State state(int node);

    /** Sets who gets the exit status whenever a node has crashed, before its restart policy starts it again. */
    void onCrash(int node, Consumer<String> listener);

    /** Possible reasons why the cluster does not work, such as failed jobs. They may contain secrets. */
    List<String> hints();

    /** Describes a way around the links that the nodes have had or used in this recent period; empty if none. */
    Optional<String> bypass(Duration period);

    /** Present if the system runs in the pods of a platform. */
    default Optional<RunningPlatform> platform() {
        return Optional.empty();
    }

    /** From now on, {@link #bypass} reports only later changes of the nodes' addresses and routes. */
    default void acceptWiring() {
    }

    /** Says which nodes can forward a region's connections now. Empty if the nodes themselves are under test. */
    default Optional<IntPredicate> balancer(int client) {
        return Optional.empty();
    }
}
