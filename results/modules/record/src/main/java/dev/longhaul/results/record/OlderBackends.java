package dev.longhaul.results.record;

import dev.longhaul.results.record.BackendDescription.Kind;
import java.util.List;
import java.util.Map;

/**
 * Describes the backends of earlier versions, which recorded only a name. This is the only class of the module that
 * knows backend names. Its texts state what was true for those versions, so do not add a new backend here.
 */
final class OlderBackends {
    private static final String ADDED_LATENCY = " added the latency between regions to all traffic.";
    private static final List<String> PROXY_LIMITATIONS = List.of(
            "The proxy adds latency by delaying the bytes of each TCP stream, not individual packets. The proxy does"
                    + " not emulate congestion, limited bandwidth or dropped packets.",
            "Longhaul checks the latency between its built-in nodes, but not between a third-party"
                    + " product’s nodes. It does not check the latency between clients and nodes either.",
            "Data that a node sent just before it was killed still reaches the other nodes.");

    private OlderBackends() {
    }

    static BackendDescription describe(String name, Map<String, String> facts) {
        BackendDescription backend = withoutLinks(name, facts);
        return backend.kind() == Kind.EMULATED ? backend.withLinks(links(facts, List.of())) : backend;
    }

    /** @param networks the {@link SystemRecord#links()} of the systems of a run without packet links */
    static LinkKind links(Map<String, String> facts, List<String> networks) {
        if (networks.stream().anyMatch(text -> text.matches("(none|direct connections) between .*"))) {
            return LinkKind.NONE;
        }
        return facts.containsKey("toxiproxy_image") ? LinkKind.TOXIPROXY : LinkKind.LONGHAUL;
    }

    private static BackendDescription withoutLinks(String name, Map<String, String> facts) {
        return switch (name) {
            case "processes" -> proxied("local processes", "on local processes",
                    "The nodes ran on one host, each with its own data directory. A proxy on that host"
                            + ADDED_LATENCY);
            case "containers" -> proxied("containers", "in containers",
                    "Each node ran in its own container on one host. "
                            + (facts.containsKey("links_image") ? "Longhaul’s proxy" : "Toxiproxy") + ADDED_LATENCY);
            case "simulated" -> new BackendDescription(Kind.SIMULATED, "simulation", "in simulation",
                    "The node’s code ran in a simulation of time, network and disks. The same seed gives exactly the"
                            + " same figures.",
                    List.of());
            case "installation" -> new BackendDescription(Kind.EXISTING, "existing cluster", "on an existing cluster",
                    "Longhaul tested an existing cluster with its own network, disks and settings. Commands from the"
                            + " cluster’s file, or an operator, injected the faults. Longhaul polled the nodes 20"
                            + " times a second to find the leader.",
                    List.of());
            default -> proxied(name, "on " + name, "The backend was " + name + ".");
        };
    }

    private static BackendDescription proxied(String label, String phrase, String setup) {
        return new BackendDescription(Kind.EMULATED, label, phrase, setup, PROXY_LIMITATIONS);
    }
}
