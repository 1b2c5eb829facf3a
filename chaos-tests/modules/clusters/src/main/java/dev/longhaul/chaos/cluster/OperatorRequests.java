package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.text.yaml.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The parts of operator steps that depend on a system's descriptor. A step is passed as written. A mistake in it throws
 * {@link ProfileException}. No result or message has a secret.
 */
public interface OperatorRequests {
    String FIXED_IDENTITY = "'replace' needs a descriptor, because a Compose project or a chart names its nodes itself."
            + " Use 'clean_restart' with a changed 'environment'";

    String NO_CHART = "'helm_upgrade' needs a system with a Helm chart";

    /** Returns an entry of the descriptor's {@code procedures}. */
    Optional<Fields> procedure(String name);

    /** The nodes that make up the product, as opposed to a load balancer. */
    List<Integer> members();

    String name(int node);

    /** Reads a step without running it. Steps that are checked later may use what this one keeps. */
    void check(Fields step);

    /**
     * Runs a step's request or command once, and returns why it did not succeed.
     *
     * @param node whose variables it has
     * @param running the nodes in the lists {@code ${running.NAME}}
     */
    Optional<String> attempt(Fields step, int node, int recipient, IntPredicate running, Duration timeout)
            throws InterruptedException;

    /** Runs {@code helm upgrade}, without waiting for the pods. */
    default void upgrade(Fields step, Duration timeout) throws InterruptedException {
        throw new ClusterFailure(NO_CHART);
    }

    /** Returns a node's configuration after a step. */
    LaunchChange change(Fields step, int node, IntPredicate running, LaunchChange earlier);

    /** Sends the descriptor's {@code transfer}, and returns why that did not succeed. */
    Optional<String> transfer(int leader, int successor, Duration timeout) throws InterruptedException;

    /** Gives a node that is down another name and other peer addresses, and returns the name. */
    default String renew(int node) {
        throw new ClusterFailure(FIXED_IDENTITY);
    }
}
