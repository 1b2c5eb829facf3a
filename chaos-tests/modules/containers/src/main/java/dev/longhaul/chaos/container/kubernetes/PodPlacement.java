package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.kind;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes where the pods run.
 *
 * @param sites the site of each node that has one
 */
record PodPlacement(Map<String, String> sites, List<PodState> pods) {
    /** A site such as {@code eu-west-3a} is a zone. Any other site is a region with one zone. */
    static Map<String, String> labels(String site) {
        String zone = site.replaceAll("[^\\w.-]+", "-").replaceAll("^[_.-]+|[_.-]+$", "");
        return Map.of("topology.kubernetes.io/zone", zone, "topology.kubernetes.io/region",
                zone.replaceFirst("(?<=\\d)-?[a-z]$", ""));
    }

    private String site(PodState pod) {
        return sites.getOrDefault(pod.node(), "no region");
    }

    String text() {
        return pods.stream().map(pod -> pod.name() + " on " + pod.node() + " (" + site(pod) + ")")
                .collect(Collectors.joining(", ", "Pods before the first fault: ", "."));
    }

    String controlPlane() {
        String site = sites.get(Kubernetes.CONTROL_PLANE);
        return "The Kubernetes control plane and DNS are "
                + (site == null
                        ? "outside the regions, and survive every fault."
                        : "in " + site + ", and fail with it.");
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        pods.stream().filter(pod -> kind(pod.owner()).equals("StatefulSet") && Set.copyOf(sites.values()).size() > 1)
                .collect(Collectors.groupingBy(pod -> pod.owner().path("name").asText(), TreeMap::new,
                        Collectors.mapping(this::site, Collectors.toList())))
                .forEach((set, zones) -> zones.stream().distinct()
                        .filter(zone -> zones.size() > 1 && 2 * Collections.frequency(zones, zone) > zones.size())
                        .forEach(zone -> warnings.add("A quorum of " + set + " shares one zone: " + zone + " has "
                                + Collections.frequency(zones, zone) + " of its " + zones.size() + " pods. Spread them"
                                + " with topologySpreadConstraints.")));
        pods.stream().filter(pod -> !sites.containsKey(pod.node()) && !kind(pod.owner()).equals("DaemonSet"))
                .forEach(pod -> warnings.add("The pod " + pod.name() + " runs on the control plane, where it has no"
                        + " latency and no faults. Remove its toleration."));
        return warnings;
    }
}
