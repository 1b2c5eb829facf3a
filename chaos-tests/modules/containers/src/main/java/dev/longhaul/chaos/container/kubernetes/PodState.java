package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A pod as the API server last reported it. */
record PodState(JsonNode object) {
    String name() {
        return Documents.name(object);
    }

    String namespace() {
        return object.at("/metadata/namespace").asText();
    }

    /** Empty until the pod is scheduled. */
    String node() {
        return object.at("/spec/nodeName").asText();
    }

    JsonNode owner() {
        return object.at("/metadata/ownerReferences/0");
    }

    String uid() {
        return object.at("/metadata/uid").asText();
    }

    /** Empty until the pod has a network. */
    String address() {
        return object.at("/status/podIP").asText();
    }

    /** The name of its Deployment or other owner, or else its own. */
    String workload() {
        String owner = owner().path("name").asText(name());
        return object.at("/metadata/labels").has("pod-template-hash") ? owner.replaceFirst("-[^-]+$", "") : owner;
    }

    /** The id of the running container with this name, or of the first one if the name is empty. */
    Optional<String> container(String wanted) {
        return (wanted.isEmpty() ? containers().stream() : running(wanted)).findFirst();
    }

    private Stream<String> running(String container) {
        return Stream.of("containerStatuses", "initContainerStatuses")
                .flatMap(key -> items(object.at("/status/" + key)))
                .filter(status -> status.path("name").asText().equals(container) && status.path("state").has("running"))
                .map(status -> status.path("containerID").asText().replaceAll(".*/|\\W", ""));
    }

    /** Whether the pod is meant to keep running. */
    boolean isServer() {
        return object.at("/spec/restartPolicy").asText("Always").equals("Always")
                && !object.at("/status/phase").asText().matches("Succeeded|Failed");
    }

    boolean isReady() {
        return isReady(object) && !isTerminating();
    }

    private boolean isTerminating() {
        return object.path("metadata").has("deletionTimestamp");
    }

    /** Applies to nodes as well. */
    static boolean isReady(JsonNode object) {
        return items(object.at("/status/conditions"))
                .anyMatch(
                        one -> one.path("type").asText().equals("Ready") && one.path("status").asText().equals("True"));
    }

    /** The ids of the running containers, in the order of the pod's specification. */
    List<String> containers() {
        return items(object.at("/spec/containers")).flatMap(one -> running(one.path("name").asText())).toList();
    }

    /** Kubernetes's reason why the pod has no node, or why a container waits; empty if there is none. */
    String reason() {
        return Stream.concat(items(object.at("/status/conditions"))
                .filter(one -> one.path("type").asText().equals("PodScheduled")),
                object.path("status").findValues("waiting").stream()).filter(one -> one.has("message"))
                .map(one -> one.path("reason").asText() + ": " + one.get("message").asText()).findFirst().orElse("");
    }

    /** Completes "Pod NAME is". */
    Reason state() {
        int restarts = items(object.at("/status/containerStatuses")).mapToInt(one -> one.path("restartCount").asInt())
                .sum();
        return Reason.own((node().isEmpty()
                ? "pending"
                : (isTerminating() ? "terminating" : isReady() ? "ready" : "not ready") + " on " + node())
                + (restarts == 0 ? "" : " after restart " + restarts))
                .quoting(reason().isEmpty() ? "" : " (" + reason() + ")");
    }

    /** Returns nothing for a pod without a worker. */
    Stream<Resource> resource() {
        return node().isEmpty()
                ? Stream.empty()
                : Stream.of(new Resource.Pod(name(), node(), isReady() && !isTerminating()));
    }
}
