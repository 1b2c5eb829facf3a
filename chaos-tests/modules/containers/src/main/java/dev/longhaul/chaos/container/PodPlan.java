package dev.longhaul.chaos.container;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The network identity of a Compose service, which its pod takes over.
 *
 * @param networks by the name of a {@link NetworkPlan}
 * @param hostname empty for the engine's default, like {@code domain}
 * @param extraHosts each as {@code NAME:ADDRESS}
 * @param ownSysctls those of the Compose file, by full name
 * @param sysctls those of the run, by the short names of {@link Sysctls}; they take precedence
 * @param ports the ports to which the harness connects; the first is the one for clients
 */
public record PodPlan(Map<String, Attachment> networks, String hostname, String domain, List<String> extraHosts,
        Dns dns, Map<String, String> ownSysctls, Map<String, String> sysctls, List<Integer> ports,
        Neighbors neighbors) {
    /**
     * The names that a pod resolves in a fixed order, through its hosts file.
     *
     * @param region the position of the pod's region
     * @param hosts for each name, the numbers of its pods; each shares a network with this one
     */
    public record Neighbors(int region, Map<String, List<Integer>> hosts) {
        static final Neighbors NONE = new Neighbors(0, Map.of());
    }

    /** The resolver's settings. An empty list stands for the engine's default. */
    public record Dns(List<String> servers, List<String> searchDomains, List<String> options) {
        static final Dns DEFAULT = new Dns(List.of(), List.of(), List.of());
    }

    /** The names of a pod in one network, and its static address there. */
    public record Attachment(List<String> aliases, Optional<String> address) {}
}
