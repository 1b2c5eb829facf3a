package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.kind;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.fault.FaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reaches into the pods of a running cluster, for requests, faults and operator steps. */
final class PodActions {
    private static final String RUNC = "runc --root /run/containerd/runc/k8s.io ";
    private static final Duration SCHEDULING = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    private final Kubernetes plan;
    private final NodeAccess access;
    private final ClusterState state;
    /** A node appears once for each active drain or stop. */
    private final List<Integer> drained = new ArrayList<>();
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();
    /** For each node, the port that leads to each {@code ADDRESS:PORT}. */
    private final Map<String, Map<String, Integer>> routes = new ConcurrentHashMap<>();

    PodActions(Kubernetes plan, NodeAccess access, ClusterState state) {
        this.plan = plan;
        this.access = access;
        this.state = state;
    }

    private PodState running(String name) {
        return state.running(name).filter(pod -> pod.address().matches("[\\d.]+"))
                .orElseThrow(() -> new EngineException("the pod is not running"));
    }

    /** Unlike {@code kubectl exec}, this works while the node is cut off from the control plane. */
    List<String> inPod(String pod, String container, List<String> command) {
        String id = running(pod).container(container)
                .orElseThrow(() -> new EngineException("the pod has no running container '" + container + "'"));
        return Stream.concat(Stream.of((RUNC + "exec " + id).split(" ")), command.stream()).toList();
    }

    /** A port keeps its pod for as long as that exists, because connections to it stay open. */
    int entry(String name, int port) {
        PodState pod = running(name);
        String target = pod.address() + ":" + port;
        Map<String, Integer> known = routes.computeIfAbsent(pod.node(), node -> new HashMap<>());
        synchronized (known) {
            if (!known.containsKey(target)) {
                List<String> alive = state.servers().stream().map(PodState::address).toList();
                known.keySet().removeIf(old -> !alive.contains(old.split(":")[0]));
                Map<String, Integer> next = new HashMap<>(known);
                next.put(target, plan.entries().ports().stream().skip(1).filter(free -> !known.containsValue(free))
                        .findFirst().orElseThrow(() -> new EngineException("requests go to too many pods of "
                                + pod.node() + ". Add workers, or lower the replicas")));
                access.nft(pod.node(), next.entrySet().stream()
                        .map(route -> "add rule ip node pods tcp dport " + route.getValue() + " dnat to "
                                + route.getKey())
                        .collect(Collectors.joining("; ", "flush chain ip node pods; ", "")));
                known.putAll(next);
            }
            return known.get(target);
        }
    }

    private List<PodState> on(List<Integer> nodes) {
        return state.servers().stream()
                .filter(pod -> nodes.contains(plan.nodes().indexOf(pod.node()))
                        && !kind(pod.owner()).equals("DaemonSet"))
                .toList();
    }

    String cgroups(int node) {
        if (plan.nodes().get(node).equals(Kubernetes.CONTROL_PLANE)) {
            throw new EngineException("disk faults hit only the pods of workers");
        }
        return state.pods().stream().filter(pod -> !ClusterState.isOfRelease(pod)).map(pod -> "(?!" + pod.uid() + ")")
                .collect(Collectors.joining("", "/kubepods/(?:\\w+/)?pod", "[\\w-]+/\\w+$"));
    }

    private synchronized void cordon(int node) {
        access.kubectl("", "cordon", plan.nodes().get(node));
        drained.add(node);
    }

    String stop(int node, Duration grace) {
        if (stopped.contains(node)) {
            return "was not running";
        }
        cordon(node);
        stopped.add(node);
        List<PodState> pods = on(List.of(node));
        if (pods.isEmpty()) {
            return "had no pod";
        }
        pods.forEach(pod -> state.ended(pod.containers()));
        access.kubectl(pods.stream()
                .map(pod -> Documents.object("{apiVersion: v1, kind: Pod, metadata: {name: '%s', namespace: '%s'}}",
                        pod.name(), pod.namespace()).toString())
                .collect(Collectors.joining("\n")), "delete", "--filename=-", "--ignore-not-found",
                "--grace-period=" + Math.max(1, grace.toSeconds()),
                "--timeout=" + grace.plusMinutes(1).toSeconds() + "s");
        return pods.stream().map(PodState::name).collect(Collectors.joining(", ", "deleted ", ""));
    }

    void resume(int node) {
        heal(FaultKind.DRAIN, List.of(node));
        stopped.remove(node);
        // While another node is stopped, no wait would notice a pod that has yet to be scheduled.
        for (long begun = System.nanoTime(); !stopped.isEmpty() && on(List.of(node)).isEmpty()
                && System.nanoTime() - begun < SCHEDULING.toNanos();) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    Set<Integer> stopped() {
        return Set.copyOf(stopped);
    }

    synchronized String inject(FaultKind fault, List<Integer> nodes) {
        List<PodState> pods = on(nodes).stream()
                .filter(pod -> fault != FaultKind.POD_KILL || !pod.containers().isEmpty()).toList();
        if (pods.isEmpty()) {
            throw new EngineException("no pod of the release runs there");
        }
        if (fault == FaultKind.DRAIN) {
            nodes.forEach(this::cordon);
        }
        List<String> proofs = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        for (PodState pod : pods) {
            try {
                proofs.add(hit(fault, pod) + " " + pod.name());
                // A kill leaves the sidecars running.
                state.ended(fault == FaultKind.POD_KILL ? pod.containers().subList(0, 1) : pod.containers());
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

    synchronized void heal(FaultKind fault, List<Integer> nodes) {
        if (fault == FaultKind.DRAIN) {
            nodes.stream().filter(node -> Collections.frequency(drained, node) == 1)
                    .forEach(node -> access.kubectl("", "uncordon", plan.nodes().get(node)));
            nodes.forEach(drained::remove);
        }
    }
}
