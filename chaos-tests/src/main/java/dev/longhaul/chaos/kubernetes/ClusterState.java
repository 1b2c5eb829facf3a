package dev.longhaul.chaos.kubernetes;

import static dev.longhaul.chaos.kubernetes.Documents.items;
import static dev.longhaul.chaos.kubernetes.Documents.kind;
import static dev.longhaul.chaos.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.compose.RunningPlatform;
import dev.longhaul.chaos.compose.Secrets;
import dev.longhaul.results.record.RunEvent;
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

/** What the API server has reported about nodes, pods, endpoints and Secrets. */
final class ClusterState {
    /** The paths to watch. */
    static final List<String> RESOURCES = List.of("/api/v1/nodes", "/api/v1/pods", "/api/v1/secrets",
            "/apis/discovery.k8s.io/v1/endpointslices");
    /** A pod is often unschedulable for a moment, until its volume claim exists. */
    private static final Duration UNSCHEDULABLE = Duration.ofSeconds(30);
    /** kube-proxy has no readiness probe. Until this time is over, clients use another node. */
    private static final Duration PROXY_SYNC = Duration.ofSeconds(10);
    private static final String SYSTEM = "kube-system";

    private final RunningPlatform.Listener listener;
    private final Map<String, JsonNode> objects = new HashMap<>();
    private final Map<String, Boolean> nodes = new TreeMap<>();
    private final Map<String, PodState> pods = new TreeMap<>();
    private final Map<String, Long> firstSeen = new HashMap<>();
    private final Map<String, String> described = new HashMap<>();
    private final Set<String> started = new HashSet<>();
    /** Containers that Longhaul has ended. The API server learns of that only later. */
    private final Set<String> ended = new HashSet<>();
    private final Map<String, Long> proxyStarts = new ConcurrentHashMap<>();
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
                describe(key, "Node " + name(object) + " is " + (nodes.get(name(object)) ? "Ready" : "NotReady")
                        + (object.at("/spec/unschedulable").asBoolean() ? " and cordoned" : ""));
            }
            case "Pod" -> {
                firstSeen.putIfAbsent(key, now);
                pod(key, new PodState(object), deleted, now);
            }
            case "EndpointSlice" -> endpoints(key, object, deleted);
            case "Secret" -> secret(object);
            default -> {
                // An error ends the watch, which then starts again.
            }
        }
    }

    private void pod(String key, PodState pod, boolean deleted, long now) {
        pods.compute(key, (same, old) -> deleted ? null : pod);
        if (isOfRelease(pod)) {
            describe(key, "Pod " + pod.name() + " is " + (deleted ? "deleted" : pod.state()));
            if (started.addAll(pod.containers())) {
                listener.started(pod.name());
            }
        } else if (pod.name().startsWith("kube-proxy") && started.addAll(pod.containers())) {
            proxyStarts.put(pod.node(), now);
        }
    }

    boolean forwards(String node, long now) {
        return now - proxyStarts.getOrDefault(node, now) > PROXY_SYNC.toNanos();
    }

    private static boolean isOfRelease(PodState pod) {
        return !pod.namespace().equals(SYSTEM) || !pod.name().matches("(kube-|coredns-|etcd-control-plane).*");
    }

    private void endpoints(String key, JsonNode slice, boolean deleted) {
        String service = slice.at("/metadata/labels/kubernetes.io~1service-name").asText();
        List<String> ready = items(slice.path("endpoints"))
                .filter(one -> !deleted && one.at("/conditions/ready").asBoolean(true))
                .map(one -> one.at("/targetRef/name").asText(one.at("/addresses/0").asText())).sorted().toList();
        if (!service.startsWith(InstallPlan.OWN_SERVICE)) {
            describe(key, "Service " + service
                    + (ready.isEmpty() ? " has no endpoint" : " leads to " + String.join(", ", ready)));
        }
    }

    /** Most fields of the bootstrap token are plain words, and the token itself is hidden already. */
    private void secret(JsonNode object) {
        if (!object.path("type").asText().startsWith("bootstrap.")) {
            Secrets secrets = new Secrets();
            Manifests.values(object).values().forEach(secrets::addWithParts);
            secrets.values().forEach(listener::secret);
        }
    }

    private void describe(String key, String text) {
        if (!text.equals(described.put(key, text)) && noting) {
            listener.note(RunEvent.Note.Kind.CHANGE, text);
        }
    }

    synchronized void beginNotes() {
        noting = true;
    }

    /** The release's pods that are meant to keep running. */
    synchronized List<PodState> servers() {
        return pods.values().stream().filter(ClusterState::isOfRelease).filter(PodState::isServer).toList();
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

    /** Describes what keeps the cluster from having this many ready nodes, and ready pods of the release. */
    synchronized List<String> unready(int nodeCount, long podCount) {
        List<String> missing = new ArrayList<>();
        nodes.keySet().stream().filter(node -> !nodes.get(node))
                .forEach(node -> missing.add("node " + node + " is NotReady"));
        // The status of the control plane's static pods lags, and this report proves that they work.
        pods.values().stream().filter(pod -> pod.isServer() && !kind(pod.owner()).equals("Node"))
                .filter(pod -> !pod.isReady() || !Collections.disjoint(pod.containers(), ended))
                .forEach(pod -> missing
                        .add("pod " + pod.name() + " is " + (pod.isReady() ? "restarting" : pod.state())));
        if (nodes.size() < nodeCount) {
            missing.add("only " + nodes.size() + " of " + nodeCount + " nodes have joined");
        }
        if (servers().size() < podCount) {
            missing.add("only " + servers().size() + " of " + podCount + " pods exist");
        }
        return missing;
    }

    synchronized Optional<String> stuck(long now) {
        return pods.entrySet().stream().filter(pod -> pod.getValue().reason().matches("(?s)\\w*Image\\w*:.*")
                || pod.getValue().reason().startsWith("Unschedulable") && isOfRelease(pod.getValue())
                        && now - firstSeen.get(pod.getKey()) > UNSCHEDULABLE.toNanos())
                .map(pod -> "Kubernetes cannot start the pod " + pod.getValue().name() + ". " + pod.getValue().reason())
                .findFirst();
    }
}
