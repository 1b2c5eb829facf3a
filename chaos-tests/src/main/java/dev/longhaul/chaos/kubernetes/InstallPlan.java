package dev.longhaul.chaos.kubernetes;

import static dev.longhaul.chaos.kubernetes.Documents.kind;
import static dev.longhaul.chaos.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adapts a release to a cluster without a registry or a cloud, and orders its objects as Helm would. */
final class InstallPlan {
    /** The Services that lead to single pods begin with this. */
    static final String OWN_SERVICE = "longhaul-entry-";
    private static final String DEFAULT_CLASS = "standard";
    private static final String STORAGE_CLASS = """
            apiVersion: storage.k8s.io/v1
            kind: StorageClass
            metadata: {name: '%s', annotations: {storageclass.kubernetes.io/is-default-class: '%s'}}
            provisioner: kubernetes.io/no-provisioner
            volumeBindingMode: WaitForFirstConsumer
            """;
    private static final String VOLUME = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s-%2$d}
            spec:
              storageClassName: '%3$s'
              capacity: {storage: 100Ti}
              accessModes: [ReadWriteOnce]
              local: {path: /var/volumes/%2$d}
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ['%1$s']}]
            """;
    private static final String POD_SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: %s, namespace: '%s'}
            spec:
              clusterIP: %s
              publishNotReadyAddresses: true
              selector: {statefulset.kubernetes.io/pod-name: '%s'}
            """;

    private final Manifests manifests;
    private final Entries entries;

    InstallPlan(Manifests manifests, Entries entries) {
        this.manifests = manifests;
        this.entries = entries;
    }

    /** Each stage needs the earlier ones. Every hook is a stage of its own. */
    List<List<JsonNode>> stages(List<String> workers) {
        Map<Boolean, List<JsonNode>> byEarly = manifests.objects().stream()
                .filter(one -> !kind(one).equals("StorageClass")).map(this::adapted)
                .collect(Collectors.partitioningBy(one -> kind(one).matches("Namespace|CustomResourceDefinition")));
        List<JsonNode> late = byEarly.get(false);
        List<List<JsonNode>> stages = new ArrayList<>();
        stages.add(Stream.of(namespaces(), byEarly.get(true).stream(), storage(workers), podServices())
                .flatMap(each -> each).toList());
        stages.addAll(hooks(late, "pre-install"));
        stages.add(late.stream().filter(one -> Manifests.hook(one).isEmpty()).toList());
        stages.addAll(hooks(late, "post-install"));
        return stages.stream().filter(stage -> !stage.isEmpty()).toList();
    }

    private static List<List<JsonNode>> hooks(List<JsonNode> objects, String phase) {
        return objects.stream().filter(one -> Manifests.hook(one).contains(phase))
                .sorted(Comparator.comparingInt(one -> one.at("/metadata/annotations/helm.sh~1hook-weight").asInt()))
                .map(List::of).toList();
    }

    private JsonNode adapted(JsonNode original) {
        ObjectNode object = original.deepCopy();
        if (object.get("metadata") instanceof ObjectNode metadata) {
            // kubectl drops the namespace of a cluster-scoped object.
            metadata.put("namespace", manifests.namespace(object));
        }
        Manifests.containers(object).forEach(container -> ((ObjectNode) container).put("imagePullPolicy", "Never")
                .put("image", importedName(container.get("image").asText())));
        if (kind(object).equals("Service") && entries.targets().contains(name(object))
                && !manifests.pods().contains(name(object))) {
            object.withObject("/spec").put("clusterIP", entries.address(name(object))).remove("clusterIPs");
        }
        return object;
    }

    /** The full name that containerd expects. An export changes an image's digest, so the digest becomes a tag. */
    static String importedName(String image) {
        String name = image.replaceFirst("(:[^/@]*)?@(\\w+):", ":$2-").replaceFirst("^(index\\.)?docker\\.io/", "");
        String registry = name.matches("([^/]*[.:][^/]*|localhost)/.*") ? "" : "docker.io/";
        return registry + (name.contains("/") ? "" : "library/") + name + (name.matches(".*:[^/]*") ? "" : ":latest");
    }

    private Stream<JsonNode> namespaces() {
        return manifests.objects().stream().map(manifests::namespace).distinct()
                .map(name -> Documents.object("{apiVersion: v1, kind: Namespace, metadata: {name: '%s'}}", name));
    }

    /** Each worker has a volume for every claim, so storage does not influence the scheduler. */
    private Stream<JsonNode> storage(List<String> workers) {
        List<String> classes = manifests.claims().stream().map(name -> name.isEmpty() ? DEFAULT_CLASS : name).toList();
        return Stream.concat(
                classes.stream().distinct()
                        .map(name -> Documents.object(STORAGE_CLASS, name, name.equals(DEFAULT_CLASS))),
                workers.stream().flatMap(worker -> IntStream.range(0, classes.size())
                        .mapToObj(index -> Documents.object(VOLUME, worker, index + 1, classes.get(index)))));
    }

    private Stream<JsonNode> podServices() {
        return manifests.objects().stream().flatMap(set -> Manifests.pods(set).stream()
                .filter(entries.targets()::contains).map(pod -> {
                    ObjectNode service = Documents.object(POD_SERVICE, OWN_SERVICE + entries.targets().indexOf(pod),
                            manifests.namespace(set), entries.address(pod), pod);
                    entries.portsOf(pod).forEach(port -> service.withArray("/spec/ports").addObject()
                            .put("name", "port-" + port).put("port", port));
                    return service;
                }));
    }
}
