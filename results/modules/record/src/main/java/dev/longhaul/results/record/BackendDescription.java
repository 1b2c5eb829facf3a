package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a backend says about itself in {@code run.json}. Measures, checks and pages read this description and never
 * interpret the backend's name, so a new backend needs no change in this module. All texts are plain text.
 *
 * @param kind how the backend provides time and links
 * @param label the backend's name for people: "local processes"
 * @param phrase completes the sentence "The trials ran ...": "on local processes"
 * @param setup sentences that say how the nodes ran and what added the latency between them
 * @param limitations what the figures do not show because of this backend, one item each
 * @param packets whether the emulated links carried IP packets, so that the nodes' own TCP saw every fault
 * @param links what carried the traffic between the nodes; empty unless the backend is {@link Kind#EMULATED}
 */
public record BackendDescription(Kind kind, String label, String phrase, String setup, List<String> limitations,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean packets,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<LinkKind> links) {
    /** How a backend provides time and links. */
    public enum Kind {
        /** Longhaul starts real nodes on one host, and emulates the links between them. */
        EMULATED,
        /** Time, links and disks are simulated. */
        SIMULATED,
        /** The cluster existed before the run. It has its own network, and may have other clients. */
        EXISTING
    }

    public BackendDescription {
        limitations = List.copyOf(limitations);
    }

    /** A backend whose links, if it emulates any, are those of the embedded proxy. */
    public BackendDescription(Kind kind, String label, String phrase, String setup, List<String> limitations) {
        this(kind, label, phrase, setup, limitations, false,
                kind == Kind.EMULATED ? Optional.of(LinkKind.LONGHAUL) : Optional.empty());
    }

    /**
     * Returns the description of a backend that supplied none, as in the run directories of earlier versions.
     *
     * @param facts the backend's {@link RunHeader#backendFacts() facts}
     */
    public static BackendDescription implied(String name, Map<String, String> facts) {
        return OlderBackends.describe(name, facts);
    }

    /** Returns this description of how nodes run, extended by the network that connects the nodes. */
    public BackendDescription withNetwork(String networkSetup, List<String> networkLimitations) {
        return new BackendDescription(kind, label, phrase, setup + " " + networkSetup,
                Stream.concat(limitations.stream(), networkLimitations.stream()).toList(), packets, links);
    }

    /** Returns this description with other emulated links. */
    public BackendDescription withLinks(LinkKind used) {
        return new BackendDescription(kind, label, phrase, setup, limitations, used == LinkKind.PACKETS,
                Optional.of(used));
    }

    /** Returns whether the trials ran in simulated time. */
    public boolean simulated() {
        return kind == Kind.SIMULATED;
    }

    /** Returns whether the run tested a cluster that Longhaul did not start. */
    public boolean existingCluster() {
        return kind == Kind.EXISTING;
    }
}
