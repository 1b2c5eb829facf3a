package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;
import static dev.longhaul.chaos.container.kubernetes.Documents.kind;
import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs and upgrades the releases in a running cluster: charts with Helm, and plain manifests with kubectl. */
final class Installer {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration HOOK_TIMEOUT = Duration.ofMinutes(10);
    /** An operator may create its pods one by one, and all are ready in between. */
    private static final Duration OPERATOR_PAUSE = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 500;
    private static final String BINDING = """
            apiVersion: admissionregistration.k8s.io/v1beta1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: %1$s}
            spec: {policyName: %1$s}
            """;

    private final Kubernetes plan;
    private final NodeAccess access;
    private final ClusterState state;
    private final Supplies supplies;
    private final RunningPlatform.Listener listener;
    private final Helm.Cluster cluster;
    private final Map<String, Release> charts = new ConcurrentHashMap<>();
    /** The privileged workloads of which the user has been told. */
    private final Set<String> listed;

    Installer(Kubernetes plan, NodeAccess access, ClusterState state, Supplies supplies,
            RunningPlatform.Listener listener, Helm.Cluster cluster) {
        this.plan = plan;
        this.access = access;
        this.state = state;
        this.supplies = supplies;
        this.listener = listener;
        this.cluster = cluster;
        listed = plan.releases().predicted().privileged().stream().map(Installer::withoutKind)
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
    }

    /** Call this early, because a policy takes a moment to become active. */
    void prepare() {
        List<JsonNode> policies = Documents.parse("admission.yaml",
                Documents.resource("admission.yaml").formatted(plan.entries().service(), Entries.ADDRESS));
        access.apply(Stream.of(Stream.of(Supplies.defaultClass()), policies.stream(),
                policies.stream().<JsonNode>map(policy -> Documents.object(BINDING, name(policy))))
                .flatMap(each -> each).toList());
    }

    void install() throws InterruptedException {
        await("the admission policies did not become active", READY_TIMEOUT,
                () -> Optional.of("a Service keeps its address")
                        .filter(any -> !access
                                .kubectl("", "create", "service", "clusterip", plan.entries().service(), "--tcp=1",
                                        "--dry-run=server", "--output=jsonpath={.spec.clusterIP}")
                                .equals(Entries.ADDRESS)));
        supplies.start(this::inspect);
        access.apply(Stream.concat(plan.releases().all().stream().map(Release::namespace),
                plan.releases().predicted().objects().stream().map(plan.releases().predicted()::namespace)).distinct()
                .map(name -> Documents.object("{apiVersion: v1, kind: Namespace, metadata: {name: '%s'}}", name))
                .toList());
        for (Release release : plan.releases().all()) {
            install(release);
            if (!release.equals(plan.releases().product())) {
                awaitPods("the release " + release.name() + " did not become ready");
            }
        }
    }

    /** The chart may need the manifests' Secrets, and their custom resources may need the chart. */
    private void install(Release release) throws InterruptedException {
        Manifests plain = release.plain();
        for (List<JsonNode> stage : stages(plain, false)) {
            apply(stage);
        }
        if (release.chart().isPresent()) {
            preview(release, false);
            new Helm(release).install(cluster);
            charts.put(release.name(), release);
        }
        for (List<JsonNode> stage : stages(plain, true)) {
            apply(stage);
        }
        catchUp();
    }

    /** Orders the plain objects before or after the chart. Saved output of Helm has hooks, which run one at a time. */
    static List<List<JsonNode>> stages(Manifests plain, boolean afterChart) {
        // kubectl drops the namespace of a cluster-scoped object.
        Map<Boolean, List<JsonNode>> byEarly = plain.objects().stream().<JsonNode>map(original -> {
            ObjectNode object = original.deepCopy();
            if (object.get("metadata") instanceof ObjectNode metadata) {
                metadata.put("namespace", plain.namespace(object));
            }
            return object;
        }).collect(
                Collectors.partitioningBy(one -> kind(one).matches("Namespace|CustomResourceDefinition|StorageClass")));
        Stream<List<JsonNode>> hooks = byEarly.get(false).stream()
                .filter(one -> Manifests.hook(one).contains(afterChart ? "post-install" : "pre-install"))
                .sorted(Comparator.comparingInt(one -> one.at("/metadata/annotations/helm.sh~1hook-weight").asInt()))
                .map(List::of);
        Stream<List<JsonNode>> others = Stream.of(byEarly.get(false).stream()
                .filter(one -> Manifests.hook(one).isEmpty() && Releases.isCustom(one) == afterChart).toList());
        return (afterChart ? Stream.of(others, hooks) : Stream.of(Stream.of(byEarly.get(true)), hooks, others))
                .flatMap(each -> each).filter(stage -> !stage.isEmpty()).toList();
    }

    private void apply(List<JsonNode> stage) throws InterruptedException {
        await("the manifests could not be installed", READY_TIMEOUT, () -> {
            try {
                access.apply(stage);
                return Optional.empty();
            } catch (EngineException rejected) {
                // An operator may register its definitions and webhooks only after its pod has become ready.
                return Optional.of(Optional.of(rejected.getMessage())
                        .filter(why -> why.contains("failed calling webhook")
                                || why.contains("no matches for kind") && stage.stream().anyMatch(Releases::isCustom))
                        .orElseThrow(() -> rejected));
            }
        });
        List<JsonNode> awaited = stage.stream().filter(object -> kind(object).equals("CustomResourceDefinition")
                || !Manifests.hook(object).isEmpty() && kind(object).matches("Job|Pod")).toList();
        if (!awaited.isEmpty()) {
            String input = awaited.stream().map(JsonNode::toString).collect(Collectors.joining("\n"));
            // Kubernetes may delete a finished job at once.
            await("the manifests could not be installed", HOOK_TIMEOUT, () -> access.get(input, "--filename=-").stream()
                    .filter(one -> !isDone(one)).findFirst().map(one -> kind(one) + " " + name(one) + " is not done"));
        }
    }

    private static Stream<String> conditions(JsonNode object, String status) {
        return items(object.at("/status/conditions")).filter(one -> one.path("status").asText().equals(status))
                .map(one -> one.path("type").asText());
    }

    private static boolean isDone(JsonNode object) {
        List<String> states = Stream.concat(Stream.of(object.at("/status/phase").asText()), conditions(object, "True"))
                .toList();
        if (states.contains("Failed")) {
            throw new EngineException("the hook " + name(object) + " failed");
        }
        return !Collections.disjoint(states, List.of("Complete", "Succeeded", "Established"));
    }

    void upgrade(RunningPlatform.Upgrade upgrade, Duration timeout) throws InterruptedException {
        Release release = charts.get(upgrade.release()).after(upgrade);
        preview(release, true);
        new Helm(release).upgrade(cluster, timeout);
        charts.put(release.name(), release);
        catchUp();
        if (hasOperator()) {
            // The old pods are healthy until the operator reacts.
            Thread.sleep(OPERATOR_PAUSE.toMillis());
        }
    }

    /** In a cluster, a chart may have other objects than predicted. No pod should be down during an image's copy. */
    private void preview(Release release, boolean upgrade) {
        Manifests objects = new Manifests(new Helm(release).preview(cluster, upgrade), "",
                upgrade ? "upgrade" : "install");
        objects.secrets().forEach(listener::secret);
        list(objects);
        objects.images().forEach(image -> supplies.copy(image, plan.workers()));
    }

    private void inspect(PodState pod) {
        ObjectNode workload = Documents.JSON.createObjectNode().put("kind", "Pod").set("spec",
                pod.object().get("spec"));
        workload.putObject("metadata").put("name", pod.workload());
        list(new Manifests(List.of(workload), ""));
    }

    private void list(Manifests objects) {
        List<String> news = objects.privileged().stream().filter(one -> listed.add(withoutKind(one))).toList();
        if (!news.isEmpty()) {
            listener.warn(plan.releases().privilegeWarning(news));
        }
    }

    private static String withoutKind(String privileged) {
        return privileged.substring(privileged.indexOf(' '));
    }

    /** Until the watches report a change, the cluster looks ready. */
    private void catchUp() throws InterruptedException {
        await("Longhaul lost track of the cluster", READY_TIMEOUT,
                () -> access.get("", "statefulsets,deployments", "--all-namespaces").stream()
                        .filter(workload -> !state.hasSeen(workload)).findFirst().map(Documents::name));
    }

    /** Returns the clients' Service, once it exists and all pods are ready. */
    JsonNode awaitReady() throws InterruptedException {
        String wanted = plan.entries().servicePort();
        List<JsonNode> found = new ArrayList<>();
        await("the cluster has no Service for 'clients.connect: " + wanted + "'", READY_TIMEOUT, () -> {
            List<JsonNode> services = access.get("", "services", "--all-namespaces");
            services.stream().filter(one -> new Manifests(List.of(one), "").servicePorts().contains(wanted))
                    .forEach(found::add);
            return Optional.of("it has " + String.join(", ", new Manifests(services, "").servicePorts()))
                    .filter(any -> found.isEmpty());
        });
        awaitPods("the pods were not all ready " + READY_TIMEOUT.toMinutes() + " min after the setup");
        return found.get(0);
    }

    private List<String> customResources() {
        return plan.releases().predicted().objects().stream().filter(Releases::isCustom)
                .map(one -> kind(one) + "." + one.path("apiVersion").asText().split("/")[0]).distinct().toList();
    }

    private boolean hasOperator() {
        return !customResources().isEmpty();
    }

    private void awaitPods(String failure) throws InterruptedException {
        AtomicLong lastUnready = new AtomicLong(System.nanoTime());
        await(failure, READY_TIMEOUT, () -> {
            Optional<String> unready = state.unready(0, true).stream().findFirst().map(Reason::text);
            if (unready.isEmpty() && hasOperator()
                    && System.nanoTime() - lastUnready.get() < OPERATOR_PAUSE.toNanos()) {
                return Optional.of("an operator is still changing the pods");
            }
            lastUnready.set(System.nanoTime());
            return unready.or(() -> customResources().stream().flatMap(this::unreadyResources).findFirst());
        });
    }

    private Stream<String> unreadyResources(String type) {
        try {
            return access.get("", "--all-namespaces", "--", type).stream()
                    .filter(one -> conditions(one, "False").anyMatch(condition -> condition.matches("Ready|Available")))
                    .map(one -> "the " + kind(one) + " " + name(one) + " is not ready");
        } catch (EngineException undefined) {
            // A later release defines the type.
            return Stream.empty();
        }
    }

    private void await(String failure, Duration timeout, Supplier<Optional<String>> obstacle)
            throws InterruptedException {
        long begun = System.nanoTime();
        for (Optional<String> why = obstacle.get(); why.isPresent(); why = obstacle.get()) {
            if (!cluster.goesOn().getAsBoolean() || System.nanoTime() - begun > timeout.toNanos()) {
                throw new EngineException(failure + ": " + why.get());
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
