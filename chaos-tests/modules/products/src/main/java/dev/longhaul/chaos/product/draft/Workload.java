package dev.longhaul.chaos.product.draft;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One replica of a container, as a Compose project or a Kubernetes release declares it.
 *
 * @param name what a step's {@code at} calls it
 * @param set the Compose service, StatefulSet or Deployment that it is a replica of
 */
record Workload(String name, String set, Kind kind, Image image, Configuration configuration, Network network,
        References references) {
    /** What the files declare. {@link Roles} infers the rest. */
    enum Kind {
        UNDECLARED,
        /** It has a restart policy, a health check or an exposed port. */
        LASTING,
        /** It keeps running, and its replicas are exactly the members of its set. */
        SERVER,
        /** A sidecar, a controller, or something that runs once. */
        HELPER
    }

    /**
     * @param names the image, and its base images
     * @param origin the image without its version, or else what it is built from
     * @param eponymous whether the project is named after it
     */
    record Image(List<String> names, String origin, boolean built, boolean eponymous) {
        static String withoutVersion(String image) {
            return image.replaceAll("@.*|:[^/]*$", "");
        }
    }

    /**
     * @param hosts the names and addresses under which others reach it
     * @param ports the declared ports inside the container
     * @param published those that are published on the host
     * @param entry whether it is meant for clients outside the project
     */
    record Network(List<String> hosts, List<Integer> ports, List<Integer> published, boolean entry) {}

    /** What ties it to other sets, apart from the host names in its configuration. */
    record References(Set<String> dependencies, Optional<String> sidecarOf, List<String> volumes, Set<String> labels) {
        static final References NONE = new References(Set.of(), Optional.empty(), List.of(), Set.of());
    }
}
