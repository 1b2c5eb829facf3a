package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.Platform;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent.Note.Kind;
import dev.longhaul.results.record.RunEvent.Resource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** One running Kubernetes cluster. Its nodes form it by themselves, with the scripts in this package's resources. */
final class KubernetesCluster implements RunningPlatform {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 200;
    private static final int EVENTS_SHOWN = 5;
    /** These occur until Longhaul has provided an image or a volume. */
    private static final String EXPECTED_EVENT = ".*(ErrImageNeverPull|ProvisioningFailed|unbound immediate).*";
    /** What kind recommends for clusters with several nodes. */
    private static final int INOTIFY_INSTANCES = 512;

    private final Kubernetes plan;
    private final Platform.Host host;
    private final NodeAccess access;
    private final Map<String, String> sites = new LinkedHashMap<>();
    /** The Secrets and ConfigMaps that nothing is going to create. */
    private final List<String> absent;
    private volatile Supplies supplies;
    private volatile Installer installer;
    private volatile PodActions actions;
    private volatile Path kubeconfig;
    private volatile JsonNode service;
    private volatile Optional<String> refusal = Optional.empty();
    /** How many pods without a workload a healthy cluster has. */
    private volatile long operated;
    private volatile boolean measuring;
    private volatile Listener listener;
    private volatile Optional<ClusterState> state = Optional.empty();
    private volatile boolean installed;
    private volatile BooleanSupplier goesOn;
    private volatile Optional<String> inotifyWarning = Optional.empty();

    KubernetesCluster(Kubernetes plan, Platform.Host host) {
        this.plan = plan;
        this.host = host;
        access = new NodeAccess(host);
        absent = plan.releases().mayGrow() ? List.of() : plan.releases().predicted().missing();
        plan.nodes().forEach(node -> sites.put(node, host.sites().get(sites.size())));
    }

    @Override
    public void start(Listener given, BooleanSupplier wanted) throws InterruptedException {
        listener = given;
        goesOn = wanted;
        checkInotify();
        ClusterState seen = new ClusterState(listener);
        supplies = new Supplies(plan, access, seen, this::refuse);
        actions = new PodActions(plan, access, seen);
        for (String worker : plan.workers()) {
            awaitFile(worker, "/run/containerd/containerd.sock");
            // The workers are idle until the control plane is up.
            plan.releases().predicted().images().forEach(image -> supplies.copy(image, List.of(worker)));
        }
        awaitFile(Kubernetes.CONTROL_PLANE, "/var/joined");
        kubeconfig = writeKubeconfig();
        installer = new Installer(plan, access, seen, supplies, listener, new Helm.Cluster(kubeconfig, host.label(),
                () -> !access.isClosed() && (measuring || wanted.getAsBoolean())));
        installer.prepare();
        state = Optional.of(seen);
        ClusterState.RESOURCES
                .forEach(path -> access.watch(path, event -> seen.accept(event, System.nanoTime()), this::checkHub));
        await("the Kubernetes nodes", () -> unready().isEmpty());
        access.apply(sites.keySet().stream().<JsonNode>map(node -> Documents.object(
                "{apiVersion: v1, kind: Node, metadata: {name: '%s', labels: %s}}", node,
                Documents.JSON.<JsonNode>valueToTree(PodPlacement.labels(sites.get(node))))).toList());
    }

    /** A pod that lacks its image or volume must not count against the product. */
    private void refuse(String why) {
        refusal = Optional.of(why);
        if (measuring && !access.isClosed()) {
            listener.failed(why);
        }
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

    @Override
    public void install() throws InterruptedException {
        installed = true;
        installer.install();
    }

    @Override
    public void awaitReady() throws InterruptedException {
        service = installer.awaitReady();
        operated = state.orElseThrow().operated();
        if (service.at("/spec/sessionAffinity").asText().equals("ClientIP")) {
            // Changing source addresses would defeat the affinity.
            plan.workers().forEach(worker -> access.nft(worker, "flush chain ip node sources"));
        }
    }

    @Override
    public void upgrade(Upgrade upgrade, Duration timeout) throws InterruptedException {
        installer.upgrade(upgrade, timeout);
        // The upgrade may have lowered the replicas.
        operated = 0;
    }

    @Override
    public void beginNotes() {
        PodPlacement placement = new PodPlacement(sites, state.orElseThrow().servers());
        note(Kind.FACT, placement.text(), placement.pods().stream().flatMap(PodState::resource).toList());
        note(Kind.FACT, placement.controlPlane(), List.of());
        boolean publishes = service.at("/spec/publishNotReadyAddresses").asBoolean();
        note(Kind.FACT, "Clients connect to the Service " + name(service) + ". Images of the pods: "
                + String.join(", ", supplies.images()) + ".", List.of(new Resource.Service(name(service), publishes)));
        if (publishes) {
            note(Kind.FACT, "The Service " + name(service) + " sets publishNotReadyAddresses.", List.of());
        }
        placement.warnings().forEach(warning -> note(Kind.WARNING, warning, List.of()));
        inotifyWarning.ifPresent(warning -> note(Kind.WARNING, warning, List.of()));
        listener.note(Kind.ACCESS, Reason.quoted("Kubeconfig: " + kubeconfig), List.of());
        measuring = true;
        state.orElseThrow().beginNotes();
    }

    private void note(Kind kind, String ownWords, List<Resource> resources) {
        listener.note(kind, Reason.own(ownWords), resources);
    }

    private Path writeKubeconfig() {
        int node = plan.hub().isPresent() ? plan.nodes().size() : plan.nodes().indexOf(Kubernetes.CONTROL_PLANE);
        InetSocketAddress api = host.pods().reached(node, Kubernetes.API_PORT);
        JsonNode config = Documents
                .parse("the kubeconfig", access.shell(Kubernetes.CONTROL_PLANE, "cat " + NodeAccess.KUBECONFIG)).get(0);
        ((ObjectNode) config.at("/clusters/0/cluster")).put("tls-server-name", "kubernetes")
                .put("server", "https://" + api.getHostString() + ":" + api.getPort());
        ((ObjectNode) config.at("/contexts/0/context")).put("namespace", plan.releases().product().namespace());
        try {
            // Only its owner can read a temporary file.
            return Files.writeString(Files.createTempFile(host.folder(), "kubeconfig-", ""), config.toString());
        } catch (IOException failed) {
            throw new EngineException("cannot write a kubeconfig to " + host.folder() + ": " + failed.getMessage());
        }
    }

    @Override
    public Optional<String> secret(String name) {
        return state.flatMap(seen -> seen.secretValue(name));
    }

    private List<Pod> located(Function<ClusterState, List<PodState>> chosen) {
        return state.map(chosen).orElse(List.of()).stream()
                .map(pod -> new Pod(pod.name(), pod.containers().isEmpty() ? -1 : plan.nodes().indexOf(pod.node())))
                .toList();
    }

    @Override
    public List<Pod> pods(String target) {
        return located(seen -> seen.named(target));
    }

    @Override
    public List<Pod> backends() {
        return located(seen -> seen.behind(plan.entries().service()));
    }

    @Override
    public int replicas(String target) {
        return state.stream().flatMap(seen -> seen.workloads().stream()).filter(one -> name(one).equals(target))
                .mapToInt(Manifests::replicas).reduce(1, Math::max);
    }

    @Override
    public int entry(String pod, int port) {
        return actions.entry(pod, port);
    }

    @Override
    public List<String> inPod(String pod, String container, List<String> command) {
        return actions.inPod(pod, container, command);
    }

    @Override
    public String cgroups(int node) {
        return actions.cgroups(node);
    }

    @Override
    public String stop(int node, Duration grace) {
        return actions.stop(node, grace);
    }

    @Override
    public void resume(int node) {
        actions.resume(node);
    }

    @Override
    public boolean isStopped(int node) {
        return actions.stopped().contains(node);
    }

    @Override
    public String inject(FaultKind fault, List<Integer> nodes) {
        return actions.inject(fault, nodes);
    }

    @Override
    public void heal(FaultKind fault, List<Integer> nodes) {
        actions.heal(fault, nodes);
    }

    @Override
    public void restarted(int node) {
        state.ifPresent(seen -> seen.restarted(plan.nodes().get(node)));
    }

    @Override
    public boolean forwards(int node) {
        return state.filter(seen -> seen.forwards(plan.nodes().get(node), System.nanoTime())).isPresent();
    }

    private Stream<Reason> missing() {
        return state.stream().flatMap(seen -> {
            boolean whole = actions.stopped().isEmpty();
            return Stream.concat(seen.unready(plan.workers().size() + 1, whole).stream(), Stream.of(seen.operated())
                    .filter(count -> whole && count < operated)
                    .map(count -> Reason.own("only " + count + " of the operator's " + operated + " pods exist")));
        });
    }

    @Override
    public Optional<Reason> unready() {
        return missing().findFirst();
    }

    @Override
    public Optional<Reason> broken() {
        return missing().filter(what -> what.text().matches("(node |pod (kube-proxy|coredns)-).*")).findFirst()
                .or(() -> supplies.failures().stream().findFirst().map(Reason::quoted));
    }

    @Override
    public Optional<String> stuck() {
        return refusal.or(() -> state.flatMap(seen -> seen.stuck(System.nanoTime(), absent)));
    }

    @Override
    public List<String> hints() {
        List<String> events;
        try {
            events = access
                    .kubectl("", "get", "events", "--request-timeout=10s", "--sort-by=.metadata.creationTimestamp",
                            "--all-namespaces",
                            "--field-selector=type=Warning,involvedObject.kind!=Node,metadata.namespace"
                                    + (installed ? "!=" : "=") + "kube-system",
                            "--no-headers",
                            "--output=custom-columns=:.involvedObject.name,:.reason,:.message")
                    .lines().filter(line -> !line.matches(EXPECTED_EVENT)).toList();
        } catch (EngineException down) {
            events = List.of();
        }
        Stream<String> causes = state.stream().flatMap(seen -> Stream.concat(supplies.failures().stream(), seen.pods()
                .stream()
                .flatMap(pod -> seen.lacks(pod).stream().map(what -> "pod " + pod.name() + " lacks " + what))));
        return Stream.of(causes, missing(), events.stream().skip(Math.max(0, events.size() - EVENTS_SHOWN)))
                .flatMap(each -> each)
                .map(line -> "Kubernetes: " + line).toList();
    }

    @Override
    public void close() {
        access.close();
    }
}
