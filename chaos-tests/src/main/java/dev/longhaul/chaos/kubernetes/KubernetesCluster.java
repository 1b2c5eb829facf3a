package dev.longhaul.chaos.kubernetes;

import static dev.longhaul.chaos.kubernetes.Documents.kind;
import static dev.longhaul.chaos.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.compose.Platform;
import dev.longhaul.chaos.compose.RunningPlatform;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.RunEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One running Kubernetes cluster. Its nodes form it by themselves, with the scripts in this package's resources. */
final class KubernetesCluster implements RunningPlatform {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 200;
    private static final int EVENTS_SHOWN = 5;
    /** What kind recommends for clusters with several nodes. */
    private static final int INOTIFY_INSTANCES = 512;
    private static final String RUNC = "runc --root /run/containerd/runc/k8s.io ";

    private final Kubernetes plan;
    private final Platform.Host host;
    private final NodeAccess access;
    private final Map<String, String> sites = new LinkedHashMap<>();
    /** A node appears once for each active drain. */
    private final List<Integer> drained = new ArrayList<>();
    private volatile Listener listener;
    private volatile Optional<ClusterState> state = Optional.empty();
    private volatile boolean installed;
    private volatile BooleanSupplier goesOn;
    private volatile Optional<String> inotifyWarning = Optional.empty();

    KubernetesCluster(Kubernetes plan, Platform.Host host) {
        this.plan = plan;
        this.host = host;
        access = new NodeAccess(host);
        plan.nodes().forEach(node -> sites.put(node, host.sites().get(sites.size())));
    }

    @Override
    public void start(Listener given, BooleanSupplier wanted) throws InterruptedException {
        listener = given;
        goesOn = wanted;
        checkInotify();
        for (String worker : plan.workers()) {
            awaitFile(worker, "/run/containerd/containerd.sock");
            plan.images().keySet()
                    .forEach(name -> access.load(worker, plan.image(name).id(), InstallPlan.importedName(name)));
        }
        awaitFile(Kubernetes.CONTROL_PLANE, "/var/joined");
        ClusterState seen = new ClusterState(listener);
        state = Optional.of(seen);
        ClusterState.RESOURCES
                .forEach(path -> access.watch(path, event -> seen.accept(event, System.nanoTime()), this::checkHub));
        await("the Kubernetes nodes", () -> unready().isEmpty());
        apply(sites.keySet().stream().<JsonNode>map(node -> Documents.object(
                "{apiVersion: v1, kind: Node, metadata: {name: '%s', labels: %s}}", node,
                Documents.JSON.<JsonNode>valueToTree(PodPlacement.labels(sites.get(node))))).toList());
    }

    /** The limit is that of the engine's kernel, which may not be this host's. */
    private void checkInotify() throws InterruptedException {
        String node = Kubernetes.CONTROL_PLANE;
        await("the Kubernetes node " + node, () -> access.status(node).isPresent());
        try {
            inotifyWarning = inotifyWarning(access.shell(node, "cat /proc/sys/fs/inotify/max_user_instances"));
        } catch (EngineException exited) {
            // The wait for the node reports why it has exited.
        }
    }

    static Optional<String> inotifyWarning(String limit) {
        return Optional.of(limit.strip()).filter(text -> text.matches("\\d{1,9}"))
                .filter(text -> Integer.parseInt(text) < INOTIFY_INSTANCES)
                .map(text -> "The engine's kernel allows only " + text + " inotify instances, so nodes and pods may"
                        + " fail with 'too many open files'. On the engine's host, run 'sudo sysctl"
                        + " fs.inotify.max_user_instances=" + INOTIFY_INSTANCES + "'.");
    }

    private EngineException startFailure(String message) {
        return new EngineException(message + inotifyWarning.map(warning -> "\n" + warning).orElse(""));
    }

    private void checkHub() {
        try {
            if (plan.hub().isPresent() && access.status(Kubernetes.CONTROL_PLANE).isPresent()) {
                access.kubectl("", "get", "--raw=/livez");
            }
        } catch (EngineException down) {
            listener.failed("the Kubernetes control plane failed, although no fault targets it: " + down.getMessage());
        }
    }

    private void awaitFile(String node, String path) throws InterruptedException {
        await("the Kubernetes node " + node, () -> access.status(node).isPresent());
        try {
            access.shell(node, "until [ -e " + path + " ]; do sleep 0.2; done");
        } catch (EngineException failed) {
            throw startFailure("the Kubernetes node " + node + " did not start. " + failed.getMessage()
                    + access.status(node).map(status -> " Last output: " + status.container().printed()).orElse(""));
        }
    }

    private void await(String what, BooleanSupplier ready) throws InterruptedException {
        for (long begun = System.nanoTime(); !ready.getAsBoolean(); Thread.sleep(POLL_MILLIS)) {
            if (!goesOn.getAsBoolean() || System.nanoTime() - begun > START_TIMEOUT.toNanos()) {
                throw startFailure(what + " did not become ready");
            }
        }
    }

    private void apply(List<JsonNode> objects) {
        try {
            access.kubectl(objects.stream().map(JsonNode::toString).collect(Collectors.joining("\n")), "apply",
                    "--server-side", "--force-conflicts", "--validate=false", "--filename=-");
        } catch (EngineException rejected) {
            throw new EngineException("Kubernetes rejected an object: " + rejected.getMessage());
        }
    }

    @Override
    public void install() throws InterruptedException {
        installed = true;
        for (List<JsonNode> stage : new InstallPlan(plan.manifests(), plan.entries()).stages(plan.workers())) {
            apply(stage);
            for (JsonNode object : stage) {
                if (kind(object).equals("CustomResourceDefinition")
                        || !Manifests.hook(object).isEmpty() && kind(object).matches("Job|Pod")) {
                    await(kind(object) + " " + name(object), () -> isDone(object));
                }
            }
        }
    }

    private boolean isDone(JsonNode object) {
        String found = access.kubectl("", "get", kind(object) + "/" + name(object), "--ignore-not-found",
                "--namespace=" + plan.manifests().namespace(object),
                "--output=json");
        List<String> states = new ArrayList<>();
        for (JsonNode document : Documents.parse("kubectl's output", found)) {
            JsonNode status = (document.has("items") ? document.at("/items/0") : document).path("status");
            states.add(status.path("phase").asText());
            Documents.items(status.path("conditions")).filter(one -> one.path("status").asText().equals("True"))
                    .forEach(one -> states.add(one.path("type").asText()));
        }
        if (states.contains("Failed")) {
            throw new EngineException("the hook " + name(object) + " failed");
        }
        // Kubernetes may delete a finished job at once.
        return states.isEmpty() || !Collections.disjoint(states, List.of("Complete", "Succeeded", "Established"));
    }

    @Override
    public void beginNotes() {
        PodPlacement placement = new PodPlacement(sites, state.orElseThrow().servers());
        placement.facts().forEach(fact -> listener.note(RunEvent.Note.Kind.FACT, fact));
        listener.note(RunEvent.Note.Kind.FACT, plan.images().keySet().stream().map(name -> plan.image(name).text())
                .collect(Collectors.joining(", ", "Clients connect to the Service " + plan.entries().targets().get(0)
                        + ". Images of the pods: ", ".")));
        placement.warnings().forEach(warning -> listener.note(RunEvent.Note.Kind.WARNING, warning));
        inotifyWarning.ifPresent(warning -> listener.note(RunEvent.Note.Kind.WARNING, warning));
        listener.note(RunEvent.Note.Kind.ACCESS, "Kubeconfig: " + writeKubeconfig());
        state.orElseThrow().beginNotes();
    }

    private Path writeKubeconfig() {
        int node = plan.hub().isPresent() ? plan.nodes().size() : plan.nodes().indexOf(Kubernetes.CONTROL_PLANE);
        InetSocketAddress api = host.pods().reached(node, Kubernetes.API_PORT);
        JsonNode config = Documents
                .parse("the kubeconfig", access.shell(Kubernetes.CONTROL_PLANE, "cat " + NodeAccess.KUBECONFIG)).get(0);
        ((ObjectNode) config.at("/clusters/0/cluster")).put("tls-server-name", "kubernetes")
                .put("server", "https://" + api.getHostString() + ":" + api.getPort());
        ((ObjectNode) config.at("/contexts/0/context")).put("namespace", plan.manifests().namespace());
        try {
            // Only its owner can read a temporary file.
            return Files.writeString(Files.createTempFile(host.folder(), "kubeconfig-", ""), config.toString());
        } catch (IOException failed) {
            throw new EngineException("cannot write a kubeconfig to " + host.folder() + ": " + failed.getMessage());
        }
    }

    @Override
    public OptionalInt nodeOf(String pod) {
        return state.flatMap(seen -> seen.running(pod)).stream().mapToInt(one -> plan.nodes().indexOf(one.node()))
                .filter(node -> node >= 0).findFirst();
    }

    /** Unlike {@code kubectl exec}, this works while the node is cut off from the control plane. */
    @Override
    public String inPod(String pod, String script) {
        return state.flatMap(seen -> seen.running(pod)).map(one -> RUNC + "exec " + one.containers().get(0)
                + " /bin/sh -c '" + script.replace("'", "'\\''") + "'").orElse("false");
    }

    @Override
    public void restarted(int node) {
        state.ifPresent(seen -> seen.restarted(plan.nodes().get(node)));
    }

    @Override
    public boolean forwards(int node) {
        return state.filter(seen -> seen.forwards(plan.nodes().get(node), System.nanoTime())).isPresent();
    }

    private Stream<String> missing() {
        return state.stream().flatMap(
                seen -> seen.unready(plan.workers().size() + 1, installed ? plan.manifests().replicas() : 0).stream());
    }

    @Override
    public Optional<String> unready() {
        return missing().findFirst();
    }

    @Override
    public Optional<String> broken() {
        return missing().filter(what -> what.matches("(node |pod (kube-proxy|coredns)-).*")).findFirst();
    }

    @Override
    public Optional<String> stuck() {
        return state.flatMap(seen -> seen.stuck(System.nanoTime()));
    }

    @Override
    public List<String> hints() {
        List<String> events;
        try {
            events = access
                    .kubectl("", "get", "events", "--request-timeout=10s", "--sort-by=.metadata.creationTimestamp",
                            "--namespace=" + (installed ? plan.manifests().namespace() : "kube-system"),
                            "--field-selector=type=Warning,involvedObject.kind!=Node", "--no-headers",
                            "--output=custom-columns=:.involvedObject.name,:.reason,:.message")
                    .lines().toList();
        } catch (EngineException down) {
            events = List.of();
        }
        return Stream.concat(missing(), events.stream().skip(Math.max(0, events.size() - EVENTS_SHOWN)))
                .map(line -> "Kubernetes: " + line).toList();
    }

    @Override
    public synchronized String inject(FaultKind fault, List<Integer> nodes) {
        List<PodState> pods = state.orElseThrow().servers().stream()
                .filter(pod -> nodes.contains(plan.nodes().indexOf(pod.node()))
                        && !kind(pod.owner()).equals("DaemonSet"))
                .filter(pod -> fault != FaultKind.POD_KILL || !pod.containers().isEmpty()).toList();
        if (pods.isEmpty()) {
            throw new EngineException("no pod of the release runs there");
        }
        if (fault == FaultKind.DRAIN) {
            nodes.forEach(node -> access.kubectl("", "cordon", plan.nodes().get(node)));
            drained.addAll(nodes);
        }
        List<String> proofs = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (PodState pod : pods) {
            try {
                proofs.add(hit(fault, pod) + " " + pod.name());
                // A kill leaves the sidecars running.
                state.orElseThrow()
                        .ended(fault == FaultKind.POD_KILL ? pod.containers().subList(0, 1) : pod.containers());
            } catch (EngineException refused) {
                refusals.add(pod.name() + " was not hit: " + refused.getMessage());
            }
        }
        if (proofs.isEmpty()) {
            heal(fault, nodes);
            throw new EngineException(String.join(", ", refusals));
        }
        proofs.addAll(refusals);
        return String.join(", ", proofs);
    }

    private String hit(FaultKind fault, PodState pod) {
        String path = "--raw=/api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name();
        if (fault == FaultKind.POD_KILL) {
            access.shell(pod.node(), RUNC + "kill " + pod.containers().get(0) + " KILL");
            return "killed the main process of";
        }
        if (fault == FaultKind.POD_DELETE) {
            access.kubectl("", "delete", path);
            return "deleted";
        }
        access.kubectl(Documents.object("{apiVersion: policy/v1, kind: Eviction, metadata: {name: '%s'}}", pod.name())
                .toString(), "create", path + "/eviction", "--filename=-");
        return "evicted";
    }

    @Override
    public synchronized void heal(FaultKind fault, List<Integer> nodes) {
        if (fault == FaultKind.DRAIN) {
            nodes.stream().filter(node -> Collections.frequency(drained, node) == 1)
                    .forEach(node -> access.kubectl("", "uncordon", plan.nodes().get(node)));
            nodes.forEach(drained::remove);
        }
    }

    @Override
    public void close() {
        access.close();
    }
}
