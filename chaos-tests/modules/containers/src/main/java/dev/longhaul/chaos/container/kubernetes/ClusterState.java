package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;
import static dev.longhaul.chaos.container.kubernetes.Documents.kind;
import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the API server has reported about the objects of a cluster. */
final class ClusterState {
    /** The paths to watch. */
    static final List<String> RESOURCES = List.of("/api/v1/nodes", "/api/v1/pods", "/api/v1/secrets",
            "/api/v1/configmaps", "/api/v1/persistentvolumeclaims", "/apis/apps/v1/statefulsets",
            "/apis/apps/v1/deployments", "/apis/discovery.k8s.io/v1/endpointslices");
    /** A pod is often unschedulable for a moment, until its volume claim exists. */
    private static final Duration UNSCHEDULABLE = Duration.ofSeconds(30);
    /** kube-proxy has no readiness probe. Until this time is over, clients use another node. */
    private static final Duration PROXY_SYNC = Duration.ofSeconds(10);
    private static final String SYSTEM = "kube-system";

    private final RunningPlatform.Listener listener;
    private final Map<String, JsonNode> objects = new TreeMap<>();
    private final Map<String, Boolean> nodes = new TreeMap<>();
    private final Map<String, PodState> pods = new TreeMap<>();
    private final Map<String, Long> firstSeen = new HashMap<>();
    private final Map<String, Reason> described = new HashMap<>();
    private final Set<String> started = new HashSet<>();
    /** Containers that Longhaul has ended. The API server learns of that only later. */
    private final Set<String> ended = new HashSet<>();
    private final Map<String, Long> proxyStarts = new ConcurrentHashMap<>();
    /** The workloads to which each Service has led. */
    private final Map<String, Set<String>> backends = new HashMap<>();
    private final Map<String, String> secretValues = new HashMap<>();
    private boolean noting;

    ClusterState(RunningPlatform.Listener listener) {
        this.listener = listener;
    }

    /** Takes an event of a watch, or the list with which a watch starts. */
    synchronized void accept(JsonNode event, long now) {
        if (event.has("items")) {
            replace(kind(event).replaceFirst("List$", ""), event.get("items"), now);
        } else {
            update(event.path("object"), event.path("type").asText().equals("DELETED"), now);
        }
    }

    /** No event reports an object that was deleted between two watches. */
    private void replace(String kind, JsonNode list, long now) {
        List<ObjectNode> listed = items(list).map(item -> ((ObjectNode) item).put("kind", kind)).toList();
        Map<String, JsonNode> gone = new TreeMap<>(objects);
        listed.forEach(object -> gone.remove(key(object)));
        gone.values().stream().filter(object -> kind(object).equals(kind)).forEach(object -> update(object, true, now));
        listed.forEach(object -> update(object, false, now));
    }

    private static String key(JsonNode object) {
        return kind(object) + "/" + object.at("/metadata/namespace").asText() + "/" + name(object);
    }

    private void update(JsonNode object, boolean deleted, long now) {
        String key = key(object);
        objects.compute(key, (same, old) -> deleted ? null : object);
        switch (kind(object)) {
            case "Node" -> {
                nodes.put(name(object), !deleted && PodState.isReady(object));
                describe(key,
                        Reason.own("Node " + name(object) + " is " + (nodes.get(name(object)) ? "Ready" : "NotReady")
                                + (object.at("/spec/unschedulable").asBoolean() ? " and cordoned" : "")),
                        List.of());
            }
            case "Pod" -> {
                firstSeen.putIfAbsent(key, now);
                pod(key, new PodState(object), deleted, now);
            }
            case "EndpointSlice" -> endpoints(key, object, deleted);
            case "Secret" -> secret(object);
            default -> {
                // Other objects are only kept. An error ends the watch, which then starts again.
            }
        }
    }

    private void pod(String key, PodState pod, boolean deleted, long now) {
        pods.compute(key, (same, old) -> deleted ? null : pod);
        if (isOfRelease(pod)) {
            Reason state = deleted ? Reason.own("deleted") : pod.state();
            describe(key, Reason.own("Pod " + pod.name() + " is ").then(state),
                    deleted ? List.of() : pod.resource().toList());
            if (started.addAll(pod.containers())) {
                // Only now is it certain that the pod's ConfigMaps exist.
                withConfiguration(pod).secrets().forEach(listener::secret);
                listener.started(pod.name());
            }
        } else if (pod.name().startsWith("kube-proxy") && started.addAll(pod.containers())) {
            proxyStarts.put(pod.node(), now);
        }
    }

    private Manifests withConfiguration(PodState pod) {
        return new Manifests(Stream.concat(Stream.of(pod.object()), all("ConfigMap").stream()).toList(), "");
    }

    /** The objects of these kinds. */
    synchronized List<JsonNode> all(String... kinds) {
        return objects.values().stream().filter(one -> List.of(kinds).contains(kind(one))).toList();
    }

    /** Whether the watch has caught up with a workload's specification. */
    synchronized boolean hasSeen(JsonNode workload) {
        return objects.containsKey(key(workload)) && objects.get(key(workload)).at("/metadata/generation")
                .asLong() >= workload.at("/metadata/generation").asLong();
    }

    boolean forwards(String node, long now) {
        return now - proxyStarts.getOrDefault(node, now) > PROXY_SYNC.toNanos();
    }

    static boolean isOfRelease(PodState pod) {
        return !pod.namespace().equals(SYSTEM) || !pod.name().matches("(kube-|coredns-|etcd-control-plane).*");
    }

    private void endpoints(String key, JsonNode slice, boolean deleted) {
        String service = slice.at("/metadata/labels/kubernetes.io~1service-name").asText();
        List<String> ready = items(slice.path("endpoints"))
                .filter(one -> !deleted && one.at("/conditions/ready").asBoolean(true))
                .map(one -> one.at("/targetRef/name").asText(one.at("/addresses/0").asText())).sorted().toList();
        String targets = ready.isEmpty() ? " has no endpoint" : " leads to " + String.join(", ", ready);
        describe(key, Reason.own("Service " + service + targets), List.of(new Resource.Endpoints(service, ready)));
        servers().stream().filter(pod -> ready.contains(pod.name()))
                .forEach(pod -> backends.computeIfAbsent(service, any -> new HashSet<>()).add(pod.workload()));
    }

    synchronized List<PodState> behind(String service) {
        return servers().stream().filter(pod -> backends.getOrDefault(service, Set.of()).contains(pod.workload()))
                .toList();
    }

    /** The bootstrap token is hidden already, and its other fields are plain words. Helm's records are archives. */
    private void secret(JsonNode object) {
        if (!object.path("type").asText().matches("(bootstrap|helm)\\..*")) {
            Secrets secrets = new Secrets();
            Manifests.values(object).values().forEach(secrets::addWithParts);
            secrets.values().forEach(listener::secret);
            secretValues.putAll(Manifests.values(object));
        }
    }

    /** Keeps the values of deleted Secrets, such as those of hooks. */
    synchronized Optional<String> secretValue(String name) {
        return Optional.ofNullable(secretValues.get(name));
    }

    private void describe(String key, Reason text, List<Resource> resources) {
        if (!text.equals(described.put(key, text)) && noting) {
            listener.note(RunEvent.Note.Kind.CHANGE, text, resources);
        }
    }

    synchronized void beginNotes() {
        noting = true;
    }

    /** The release's pods that are meant to keep running. */
    synchronized List<PodState> servers() {
        return pods.values().stream().filter(ClusterState::isOfRelease).filter(PodState::isServer).toList();
    }

    synchronized List<PodState> pods() {
        return List.copyOf(pods.values());
    }

    /** The pod with this name, or else the pods of the workload with this name. */
    synchronized List<PodState> named(String target) {
        List<PodState> exact = servers().stream().filter(pod -> pod.name().equals(target)).toList();
        return exact.isEmpty() ? servers().stream().filter(pod -> pod.workload().equals(target)).toList() : exact;
    }

    List<JsonNode> workloads() {
        return all("StatefulSet", "Deployment").stream()
                .filter(one -> !key(one).equals("Deployment/" + SYSTEM + "/coredns")).toList();
    }

    /** Describes each workload that lacks a ready pod, or that is still replacing its pods. */
    private List<String> rollouts() {
        List<String> unfinished = new ArrayList<>();
        for (JsonNode workload : workloads()) {
            JsonNode status = workload.path("status");
            JsonNode strategy = workload.at("/spec/updateStrategy");
            int wanted = Manifests.replicas(workload);
            int updates = strategy.path("type").asText().equals("OnDelete") || workload.at("/spec/paused").asBoolean()
                    ? 0
                    : wanted - strategy.at("/rollingUpdate/partition").asInt();
            String what = "the " + kind(workload) + " " + name(workload);
            if (status.path("readyReplicas").asInt() < wanted) {
                unfinished.add(what + " has " + status.path("readyReplicas").asInt() + " of " + wanted + " ready pods");
            } else if (status.path("observedGeneration").asLong() < workload.at("/metadata/generation").asLong()
                    || status.path("updatedReplicas").asInt() < updates || status.path("replicas").asInt() > wanted) {
                unfinished.add(what + " is still replacing its pods");
            }
        }
        return unfinished;
    }

    /** The number of pods that an operator manages without a workload. */
    long operated() {
        return servers().stream().filter(pod -> Releases.isCustom(pod.owner())).count();
    }

    synchronized Optional<PodState> running(String name) {
        return servers().stream().filter(pod -> pod.name().equals(name) && !pod.containers().isEmpty()).findFirst();
    }

    synchronized void ended(List<String> containers) {
        ended.addAll(containers);
    }

    synchronized void restarted(String node) {
        proxyStarts.remove(node);
        pods.values().stream().filter(pod -> pod.node().equals(node)).map(PodState::containers).forEach(this::ended);
    }

    /**
     * Describes what keeps the cluster from having this many ready nodes, and only ready pods.
     *
     * @param whole false while a step keeps pods from being scheduled
     */
    synchronized List<Reason> unready(int nodeCount, boolean whole) {
        List<Reason> missing = new ArrayList<>();
        nodes.keySet().stream().filter(node -> !nodes.get(node))
                .forEach(node -> missing.add(Reason.own("node " + node + " is NotReady")));
        // The status of the control plane's static pods lags, and this report proves that they work.
        pods.values().stream().filter(pod -> pod.isServer() && !kind(pod.owner()).equals("Node"))
                .filter(pod -> whole || !pod.node().isEmpty())
                .filter(pod -> !pod.isReady() || !Collections.disjoint(pod.containers(), ended))
                .forEach(pod -> missing
                        .add(Reason.own("pod " + pod.name() + " is ")
                                .then(pod.isReady() ? Reason.own("restarting") : pod.state())));
        if (nodes.size() < nodeCount) {
            missing.add(Reason.own("only " + nodes.size() + " of " + nodeCount + " nodes have joined"));
        }
        if (whole) {
            rollouts().forEach(text -> missing.add(Reason.own(text)));
        }
        return missing;
    }

    /** Names the Secrets and ConfigMaps for which a pod waits. */
    synchronized List<String> lacks(PodState pod) {
        return pod.object().at("/status/phase").asText().equals("Pending")
                ? new Manifests(Stream.concat(Stream.of(pod.object()), all("Secret", "ConfigMap").stream()
                        .filter(one -> one.at("/metadata/namespace").asText().equals(pod.namespace()))).toList(), "")
                        .missing()
                : List.of();
    }

    /** @param absent the Secrets and ConfigMaps that nothing is going to create */
    synchronized Optional<String> stuck(long now, List<String> absent) {
        return pods.values().stream().flatMap(pod -> obstacle(pod,
                now - firstSeen.get(key(pod.object())) > UNSCHEDULABLE.toNanos() && isOfRelease(pod), absent)
                .map(why -> "Kubernetes cannot start the pod " + pod.name() + ". " + why).stream()).findFirst();
    }

    private Optional<String> obstacle(PodState pod, boolean overdue, List<String> absent) {
        // ErrImageNeverPull lasts only until Longhaul has copied the image.
        if (pod.reason().matches("(?s)(?!ErrImageNeverPull)\\w*Image\\w*:.*")
                || overdue && pod.reason().startsWith("Unschedulable")) {
            return Optional.of(pod.reason());
        }
        if (pod.object().path("status").findValuesAsText("message").toString().contains("unable to apply caps")) {
            return Optional.of("It adds a capability that the nodes lack. Remove that from its securityContext.");
        }
        return Stream.of(pod).filter(any -> overdue).flatMap(one -> lacks(one).stream()).filter(absent::contains)
                .findFirst().map(object -> "It needs " + object + ", which no release has. Add it under 'manifests'.");
    }
}
