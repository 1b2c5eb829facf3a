package dev.longhaul.chaos.product.draft;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A Compose project or a Kubernetes release, as {@link Inference} sees it. */
interface Model {
    List<Workload> workloads();

    /** What requests can use as {@code ${secret.NAME}}. */
    Map<String, String> values();

    /** Whether a draft must not contain this value. */
    boolean isSecret(String value);

    /** @param ports the plausible ports of each member, with the most likely one first */
    Access access(Group target, Function<Evidence, List<Integer>> ports);

    /** The template values that depend on where the product runs. */
    Map<String, String> templateValues(Group product);

    /** The seconds that the platform needs to notice a failure. */
    long leastFailover();

    /**
     * How clients reach a group.
     *
     * @param endpoints each has the port 0 if that is unknown
     * @param guess why clients connect there, if there is no load balancer
     * @param doubts what the user must check
     * @param traits the template values that hold, such as {@code https}
     */
    record Access(List<String> endpoints, String guess, List<String> doubts, Set<String> traits) {}
}
