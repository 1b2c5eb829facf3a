package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;
import static dev.longhaul.chaos.container.kubernetes.Documents.kind;
import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.Digest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The releases of a system, and what can be known about them before a cluster runs. That serves to find mistakes early,
 * and to ask for the user's consent. The running cluster decides everything else.
 *
 * @param all in the order of their installation
 * @param predicted the objects of all releases
 * @param unrendered Helm's error for each chart that may need objects of the cluster to render
 */
public record Releases(List<Release> all, Manifests predicted, List<String> unrendered) {
    /** Nodes get these only on request, because not every engine can grant them. */
    private static final List<String> OPTIONAL_CAPABILITIES = List.of("IPC_LOCK", "SYS_NICE", "SYS_RESOURCE");

    /** @throws EngineException if a chart or a file is invalid */
    public static Releases render(List<Release> all) {
        List<JsonNode> objects = new ArrayList<>();
        List<String> unrendered = new ArrayList<>();
        for (Release release : all) {
            try {
                objects.addAll(release.render(objects).objects());
            } catch (EngineException rejected) {
                objects.addAll(release.plain().objects());
                if (objects.isEmpty() || !rejected.getMessage().matches("(?s).*(execution error|executing \").*")) {
                    throw rejected;
                }
                unrendered.add(rejected.getMessage());
            }
        }
        return new Releases(all, new Manifests(objects, all.get(all.size() - 1).namespace()), unrendered);
    }

    /** The last release is the product. The others are what it needs. */
    Release product() {
        return all.get(all.size() - 1);
    }

    static boolean isCustom(JsonNode object) {
        return object.path("apiVersion").asText().contains(".")
                && !Helm.KINDS.contains(object.path("apiVersion").asText() + "/" + kind(object));
    }

    /** Whether the cluster may get objects that are not predicted, as from an operator. */
    public boolean mayGrow() {
        return !unrendered.isEmpty() || predicted.objects().stream().anyMatch(object -> isCustom(object)
                || object.at("/roleRef/name").asText().matches("cluster-admin|admin|edit")
                || items(object.path("rules")).flatMap(rule -> items(rule.path("verbs")))
                        .anyMatch(verb -> verb.asText().matches("create|\\*")));
    }

    /** The predicted pods and workloads that a step can name, each with its containers. */
    public Map<String, List<String>> targets() {
        Map<String, List<String>> targets = new LinkedHashMap<>();
        predicted.of("StatefulSet", "Deployment", "DaemonSet", "Pod").forEach(workload -> {
            List<String> containers = Manifests.containers(workload).map(one -> one.path("name").asText()).toList();
            Manifests.pods(workload).forEach(pod -> targets.put(pod, containers));
            targets.put(name(workload), containers);
        });
        return targets;
    }

    /** What the nodes need so that pods can add it. Operators of secrets managers usually add IPC_LOCK. */
    List<String> capabilities() {
        String added = predicted.objects().stream().flatMap(object -> object.findParents("capabilities").stream())
                .filter(context -> !context.path("privileged").asBoolean())
                .flatMap(context -> items(context.at("/capabilities/add"))).map(JsonNode::asText)
                .collect(Collectors.joining(" ", "", mayGrow() ? " IPC_LOCK" : "")).toUpperCase(Locale.ROOT);
        return OPTIONAL_CAPABILITIES.stream().filter(added::contains).toList();
    }

    /** The sources count, because a chart renders new random passwords and certificates each time. */
    Map<String, Digest> digests() {
        Map<String, Digest> parts = new LinkedHashMap<>();
        for (Release release : all) {
            String of = release.equals(product()) ? "" : " of release " + (all.indexOf(release) + 1);
            release.chart().ifPresent(chart -> parts.put("the chart" + of,
                    chart.startsWith("/")
                            ? Digest.of(Path.of(chart))
                            : Digest.ofAddress(chart + predicted.chartVersions())));
            parts.put("values" + of, Digest.of(release.values().stream().map(Digest::of).toList()));
            parts.put("manifests" + of, Digest.of(release.manifests().stream().map(Digest::of).toList()));
        }
        return parts;
    }

    String privilegeWarning(List<String> pods) {
        return "These pods of " + product().name() + " could take control of their node, and change the host: "
                + String.join(", ", pods) + ". Disable them if you do not trust them.";
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!predicted.privileged().isEmpty()) {
            warnings.add(privilegeWarning(predicted.privileged()));
        }
        predicted.missing().forEach(object -> warnings.add("A pod needs " + object + ", which no release has. Add it"
                + " under 'manifests', unless a hook or an operator creates it."));
        unrendered.forEach(error -> warnings.add("This chart can be checked only in the cluster, where 'lookup' finds"
                + " the earlier objects. " + error));
        return warnings;
    }
}
