package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Stands in for a registry and a cloud: provides the images and volumes that pods ask for, whoever created them. */
final class Supplies {
    private static final long POLL_MILLIS = 300;
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final String DEFAULT_CLASS = "longhaul";
    private static final String STORAGE_CLASS = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: '%s', annotations: {storageclass.kubernetes.io/is-default-class: '%s'}}
            provisioner: longhaul.dev/local
            volumeBindingMode: WaitForFirstConsumer
            """;
    private static final String VOLUME = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: pvc-%1$s}
            spec:
              claimRef: {uid: '%1$s', namespace: '%2$s', name: '%3$s'}
              storageClassName: '%4$s'
              capacity: %5$s
              accessModes: %6$s
              local: {path: /var/volumes/%1$s}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ['%7$s']}]
            """;

    private final Kubernetes plan;
    private final NodeAccess access;
    private final ClusterState state;
    private final Consumer<String> impossible;
    private final Map<String, Images.Image> images = new ConcurrentSkipListMap<>();
    private final Set<String> done = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> retries = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();

    /** @param impossible learns of a request that Longhaul can never meet */
    Supplies(Kubernetes plan, NodeAccess access, ClusterState state, Consumer<String> impossible) {
        this.plan = plan;
        this.access = access;
        this.state = state;
        this.impossible = impossible;
    }

    static JsonNode defaultClass() {
        return Documents.object(STORAGE_CLASS, DEFAULT_CLASS, true);
    }

    /** @param inspector sees each pod before it gets its images */
    void start(Consumer<PodState> inspector) {
        // A slow pull must not hold back a volume, or its pod would count as unschedulable.
        repeat(() -> state.all("PersistentVolumeClaim").stream()
                .filter(claim -> claim.at("/spec/volumeName").asText().isEmpty()).forEach(this::provide));
        repeat(() -> state.pods().stream().filter(ClusterState::isOfRelease).forEach(pod -> {
            once("inspect " + pod.uid(), () -> inspector.accept(pod));
            Manifests.containers(pod.object()).forEach(container -> provide(pod, container.get("image").asText()));
        }));
    }

    private void repeat(Runnable work) {
        Tool.inBackground(() -> {
            try {
                for (; !access.isClosed(); LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS))) {
                    work.run();
                }
            } catch (EngineException refused) {
                impossible.accept(refused.getMessage());
            }
        });
    }

    /** A task that fails is repeated later, because a fault may have taken its node down. */
    private void once(String task, Runnable work) {
        try {
            long now = System.nanoTime();
            if (!done.contains(task) && now - retries.getOrDefault(task, now) >= 0) {
                work.run();
                done.add(task);
                failures.remove(task);
            }
        } catch (EngineException failed) {
            retries.put(task, System.nanoTime() + RETRY.toNanos());
            failures.put(task, "Longhaul could not " + task + ": " + failed.getMessage());
        }
    }

    /** All workers get the image, so that no copy delays a pod that moves during a fault. */
    private void provide(PodState pod, String image) {
        if (!pod.node().isEmpty()) {
            copy(image, List.of(pod.node()));
        }
        copy(image, plan.workers());
    }

    /** @throws EngineException if the host cannot get the image */
    synchronized void copy(String name, List<String> nodes) {
        String id = images.computeIfAbsent(name, plan.images()::find).id();
        nodes.forEach(node -> once("copy " + name + " to " + node,
                () -> access.load(node, id, PodImages.importedName(name))));
    }

    private void provide(JsonNode claim) {
        JsonNode spec = claim.path("spec");
        String type = spec.path("storageClassName").asText();
        if (!type.isEmpty() && !type.equals(DEFAULT_CLASS)) {
            once("create the storage class " + type,
                    () -> access.apply(List.of(Documents.object(STORAGE_CLASS, type, false))));
        }
        String node = claim.at("/metadata/annotations/volume.kubernetes.io~1selected-node").asText();
        if (!plan.nodes().contains(node) && !node.equals(Kubernetes.CONTROL_PLANE)) {
            return;
        }
        if (!spec.path("accessModes").toString().contains("ReadWriteOnce")
                || spec.path("volumeMode").asText().equals("Block")) {
            throw new EngineException("the volume claim " + name(claim) + " needs shared or block storage. Longhaul has"
                    + " only local file systems, so use ReadWriteOnce");
        }
        String uid = claim.at("/metadata/uid").asText();
        once("create the volume " + uid + " for " + name(claim), () -> {
            access.shell(node, "mkdir -p -m 777 /var/volumes/" + uid);
            access.apply(List.of(Documents.object(VOLUME, uid, claim.at("/metadata/namespace").asText(), name(claim),
                    type, spec.at("/resources/requests"), spec.path("accessModes"), node)));
        });
    }

    /** Describes the images that the pods have had so far. */
    List<String> images() {
        return images.values().stream().map(Images.Image::text).distinct().toList();
    }

    /** Describes the tasks that have failed so far. */
    List<String> failures() {
        return List.copyOf(failures.values());
    }
}
