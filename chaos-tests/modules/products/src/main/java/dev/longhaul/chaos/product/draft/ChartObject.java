package dev.longhaul.chaos.product.draft;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.kubernetes.Manifests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** One Kubernetes object of a release. */
record ChartObject(JsonNode json) {
    /** The objects of these API groups describe no servers. */
    private static final Pattern ADD_ONS = Pattern.compile("monitoring|cert-manager|istio|traefik|openshift|cilium"
            + "|gateway|grafana|keda|external-secrets|secrets-store|gke\\.io|google\\.com");

    static Stream<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    String name() {
        return json.at("/metadata/name").asText();
    }

    boolean is(String... kinds) {
        return List.of(kinds).contains(json.path("kind").asText());
    }

    JsonNode spec() {
        return json.path("spec");
    }

    /** The metadata and the spec of its pods. */
    JsonNode pod() {
        return is("Pod") ? json : json.at(is("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template");
    }

    List<JsonNode> containers() {
        return items(pod().at("/spec/containers")).toList();
    }

    boolean keepsRunning() {
        return is("StatefulSet", "Deployment", "DaemonSet", "ReplicaSet") && !containers().isEmpty();
    }

    String group() {
        return json.path("apiVersion").asText().replaceFirst("/.*", "");
    }

    boolean isCustom() {
        return group().contains(".") && (!group().endsWith(".k8s.io") || group().startsWith("gateway."));
    }

    /** Whether an operator may create servers for it. */
    boolean isOperated() {
        return isCustom() && !ADD_ONS.matcher(group()).find();
    }

    boolean defines(ChartObject custom) {
        return is("CustomResourceDefinition") && spec().path("group").asText().equals(custom.group())
                && custom.is(spec().at("/names/kind").asText());
    }

    /** The entries of a ConfigMap or a Secret. */
    Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        if (is("Secret")) {
            Manifests.values(json).forEach((key, value) -> data.put(key.substring(name().length() + 1), value));
        } else {
            json.path("data").properties().forEach(one -> data.put(one.getKey(), one.getValue().asText("")));
        }
        data.replaceAll((key, value) -> value.substring(0, Math.min(value.length(), Configuration.MAX_FILE_BYTES)));
        return data;
    }

    /** The content may be secret. */
    @Override
    public String toString() {
        return json.path("kind").asText() + " " + name();
    }
}
