package dev.longhaul.chaos.cluster.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.network.Gateway;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.network.PacketNetwork;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.DiskInjector;
import dev.longhaul.chaos.container.HostCommand;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.ServiceContainers;
import dev.longhaul.chaos.container.ServicePods;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.Hazards;
import dev.longhaul.chaos.container.compose.IsolatedModel;
import dev.longhaul.chaos.container.compose.Mounts;
import dev.longhaul.chaos.container.compose.Platform;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.container.compose.RunningProject.State;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster that Docker Compose starts inside {@link ServicePods}. The first start of a node only waits for Compose,
 * which honors dependencies, health conditions and init containers. Later starts restart the node's container.
 */
final class ComposeRuntime implements NodeRuntime, RunningProject {
    static final NodeRuntimes.Orchestrator ORCHESTRATOR = orchestrator("compose", false);
    /** Compose starts the Kubernetes nodes. */
    static final NodeRuntimes.Orchestrator KUBERNETES = orchestrator("kubernetes", true);

    /** The engine allows a static subnet only once, so clusters that need the same one take turns. */
    private static final Set<String> SUBNETS_IN_USE = new HashSet<>();
    private static final int BLOCKED_SHOWN = 3;

    private final ContainerProvider provider;
    private final ClusterSpec cluster;
    private final ComposeStack stack;
    private final Mounts mounts;
    private final IsolatedModel model;
    private final ServicePods pods;
    private final ServiceContainers containers;
    private final String label;
    private final List<String> subnets;
    private final Map<Integer, ComposeProcess> processes = new ConcurrentHashMap<>();
    private final Map<Integer, Consumer<String>> crashListeners = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Optional<RunningPlatform> platform;
    private volatile List<String> wiring = List.of();
    private PacketNetwork network;
    private ObjectNode definition;
    private CompletableFuture<HostCommand.Result> up;

    /** Waits until no other cluster of this process uses one of the project's static subnets. */
    ComposeRuntime(ContainerProvider provider, ClusterSpec cluster, ComposeStack stack) {
        this.provider = provider;
        this.cluster = cluster;
        this.stack = stack;
        label = provider.label();
        Gateway gateway = provider.setup().gateway(false);
        if (gateway.server() != LinkServer.PACKETS || cluster.layout().world().clients().isEmpty()) {
            throw new ClusterFailure("a Compose project needs -Dlinks=packets, and a topology with clients");
        }
        mounts = new Mounts(stack, provider.setup().engine().usesSelinux());
        model = new IsolatedModel(stack, mounts);
        pods = new ServicePods(provider.setup().engine(), gateway.image().name(), label, cluster.name());
        containers = pods.containers();
        platform = stack.platform().map(
                one -> one.attach(new Platform.Host(pods, cluster.layout().world().nodes(), label, provider.folder())));
        subnets = model.networks().stream().flatMap(plan -> plan.subnet().stream()).toList();
        ClusterFailure.whileDoing("waiting for the subnets " + subnets, this::reserveSubnets);
    }

    private static NodeRuntimes.Orchestrator orchestrator(String name, boolean hasPlatform) {
        return new NodeRuntimes.Orchestrator(name, ContainerProvider.TYPE, (provider, cluster) -> cluster.system()
                .compose().filter(stack -> stack.platform().isPresent() == hasPlatform)
                .map(stack -> new ComposeRuntime((ContainerProvider) provider, cluster, stack)));
    }

    private boolean reserveSubnets() throws InterruptedException {
        synchronized (SUBNETS_IN_USE) {
            while (!Collections.disjoint(SUBNETS_IN_USE, subnets)) {
                SUBNETS_IN_USE.wait();
            }
            return SUBNETS_IN_USE.addAll(subnets);
        }
    }

    private IntStream nodes() {
        return IntStream.range(0, stack.nodes().size());
    }

    @Override
    public void prepare() {
        ClusterFailure.ofEngine(() -> {
            pods.open(model.networks(),
                    IntStream.range(0, stack.hosts().size())
                            .mapToObj(node -> model.pod(node, cluster.sysctls().getOrDefault(node, Map.of()))).toList(),
                    cluster.layout().world().clients().size());
            provider.recordKernel(cluster.system().name(), () -> pods.kernel(0));
            definition = model.model(pods,
                    mounts.copied().isEmpty() ? "" : containers.copy(mounts.copied(), mounts.sourcesInCopy()));
            acceptWiring();
        });
        network = new PacketNetwork(pods, provider.networkDescription(false),
                (node, port) -> ServicePods.forwardedPort(node), cluster.proxySettings(), pods)
                .withHub(stack.platform().flatMap(Platform::hub).isPresent()
                        ? cluster.layout().world().nodes()
                        : List.of());
    }

    @Override
    public Optional<IntPredicate> balancer(int client) {
        return platform.map(running -> node -> !processes.get(node).isEnding() && running.forwards(node)
                && network.isOpen(LinkId.client(client, node)) && reachesPeer(node));
    }

    /** Clients still reach a partitioned node if their region has another, but it would fail a health check. */
    private boolean reachesPeer(int node) {
        return nodes().anyMatch(peer -> peer != node && network.isOpen(LinkId.nodes(node, peer))
                && network.isOpen(LinkId.nodes(peer, node)));
    }

    @Override
    public void acceptWiring() {
        wiring = stack.privileges().isEmpty() ? List.of() : nodes().mapToObj(pods::wiring).toList();
    }

    @Override
    public Optional<RunningPlatform> platform() {
        return platform;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Address address(int node, String port) {
        int number = stack.nodes().get(node).port(port);
        return new Address("0.0.0.0:" + number, stack.names().get(node) + ":" + number,
                Optional.of(ClusterFailure.ofEngine(() -> pods.reached(node, number))));
    }

    @Override
    public Optional<String> ip(int node) {
        return Optional.of(pods.address(node));
    }

    /** The Compose file decides where a service keeps its data. */
    @Override
    public String dataDirectory(int node) {
        return "";
    }

    /** Ignores the launch, because the Compose file defines the command. */
    @Override
    public NodeProcess start(int node, Launch launch) {
        ComposeService service = stack.nodes().get(node).service();
        Optional<NodeContainer> exited = container(node);
        ComposeProcess process = new ComposeProcess(service, () -> started(service),
                last -> ClusterFailure.ofEngine(() -> containers.restart(last)), container -> signals(node, container),
                status -> crashListeners.getOrDefault(node, unheard -> {}).accept(status));
        platform.ifPresent(running -> running.restarted(node));
        exited.ifPresentOrElse(process::restart, this::up);
        processes.put(node, process);
        return process;
    }

    @Override
    public NodeProcess replace(int node, Launch launch, LaunchChange change) {
        ClusterFailure.ofEngine(() -> stack.recreate(pods.name(), definition, label, node, change));
        processes.remove(node);
        return start(node, launch);
    }

    private synchronized CompletableFuture<HostCommand.Result> up() {
        if (closed.get()) {
            throw new ClusterFailure("cluster " + cluster.name() + " is closed");
        }
        up = up == null ? ClusterFailure.ofEngine(() -> stack.up(pods.name(), definition, label)) : up;
        return up;
    }

    /** Returns the service's container once Compose has started it. */
    private Optional<NodeContainer> started(ComposeService service) {
        HostCommand.Result ended = up().exceptionally(cancelled -> null).getNow(null);
        Optional<NodeContainer> container = status(service).map(ServiceContainers.Status::container);
        if (container.isEmpty() && ended != null) {
            throw new ClusterFailure(Reason.own("Docker Compose did not start " + service.name() + ": ")
                    .quoting(ComposeCli.reason(ended).replace(pods.container(""), "")));
        }
        return container;
    }

    private Optional<ServiceContainers.Status> status(ComposeService service) {
        return ClusterFailure.ofEngine(() -> containers.status(pods.container(service.name())));
    }

    private NodeProcess signals(int node, NodeContainer container) {
        String pid = definition.path("services").path(stack.names().get(node)).path("pid").asText();
        ContainerProcess process = pid.equals("container:" + pods.pod(node))
                ? ContainerProcess.viaHelper(container, pods.helper(node))
                : ContainerProcess.viaEngine(container, Optional.empty());
        provider.started(process);
        return process;
    }

    private Optional<NodeContainer> container(int node) {
        return Optional.ofNullable(processes.get(node)).flatMap(ComposeProcess::container);
    }

    @Override
    public Ran exec(int node, List<String> command, Duration timeout) {
        NodeContainer container = container(node)
                .orElseThrow(() -> new ClusterFailure(stack.names().get(node) + " is not running"));
        return ClusterFailure.ofEngine(() -> container.run(command, timeout));
    }

    @Override
    public Process startClient(OptionalInt region, ClientLaunch launch) {
        return ClusterFailure.ofEngine(() -> pods.startClient(region,
                provider.image(launch.images(), "pull the image from a registry").name(), launch));
    }

    @Override
    public Optional<String> clientContainer(int region) {
        return Optional.of(pods.clientPod(region));
    }

    @Override
    public DiskInjector diskInjector(int node, BiConsumer<String, String> hits) {
        ComposeService service = stack.nodes().get(node).service();
        if (service.definition().has("pid") || stack.services().stream()
                .anyMatch(other -> other.text("pid").equals("service:" + service.service()))) {
            throw new ClusterFailure(service.name() + " shares its PID namespace, so a disk fault would also hit other"
                    + " processes. Remove 'pid' from the Compose file");
        }
        boolean inPod = definition.path("services").path(service.name()).has("pid");
        return ClusterFailure.ofEngine(() -> pods.diskInjector(service.name(), inPod,
                platform.map(running -> running.cgroups(node)).orElse(""), hits));
    }

    @Override
    public String logs(int node) {
        return container(node).map(NodeContainer::printed).orElse("");
    }

    @Override
    public boolean managesData() {
        return false;
    }

    @Override
    public void wipe(int node) {
        throw new ClusterFailure("Longhaul cannot delete the data of a Compose service");
    }

    @Override
    public Optional<RunningProject> project() {
        return Optional.of(this);
    }

    @Override
    public void onCrash(int node, Consumer<String> listener) {
        crashListeners.put(node, listener);
    }

    @Override
    public State state(int node) {
        return container(node).flatMap(started -> status(stack.nodes().get(node).service()))
                .filter(ServiceContainers.Status::running)
                .map(status -> status.healthy() ? State.HEALTHY : State.UNHEALTHY).orElse(State.STOPPED);
    }

    @Override
    public List<String> hints() {
        List<String> hints = new ArrayList<>(platform.map(RunningPlatform::hints).orElse(List.of()));
        stack.jobs().forEach(job -> status(job).filter(status -> status.exitCode() != 0)
                .ifPresent(status -> hints.add("The job " + job.name() + " exited with status " + status.exitCode()
                        + ". Last output: " + status.container().printed())));
        nodes().forEach(node -> {
            Hazards.usesHost(stack.nodes().get(node).service()).ifPresent(hints::add);
            List<String> blocked = ClusterFailure.ofEngine(() -> pods.blocked(node));
            if (!blocked.isEmpty()) {
                hints.add(blockedHint(stack.names().get(node), blocked));
            }
        });
        return hints;
    }

    static String blockedHint(String service, List<String> destinations) {
        boolean discovers = destinations.stream().anyMatch(to -> to.matches("2(2[4-9]|3\\d)\\..*|.*\\.255:\\d+"));
        return service + " tried to reach "
                + destinations.stream().limit(BLOCKED_SHOWN).collect(Collectors.joining(", ")) + (discovers
                        ? ". Multicast and broadcast do not cross regions. Configure a static list of peers."
                        : ". Services cannot reach the host or the Internet, because that would bypass the links.");
    }

    @Override
    public Optional<String> bypass(Duration period) {
        return ClusterFailure.ofEngine(() -> IntStream.range(0, wiring.size())
                .filter(node -> !wiring.get(node).equals(pods.wiring(node)))
                .mapToObj(node -> stack.names().get(node) + " has changed its addresses, routes or packet filter, so"
                        + " its traffic may bypass the links. To run without the service, list it under 'without'.")
                .findFirst().or(() -> sharedStorage(period)));
    }

    private Optional<String> sharedStorage(Duration period) {
        return mounts.shared().entrySet().stream().flatMap(shared -> {
            String service = stack.names().get(shared.getKey());
            return containers.activeFile(pods.container(service), shared.getValue(), period).stream()
                    .map(file -> "services in different regions share the file " + file + " of " + service
                            + ", which is a socket or changed during the test writes. Data may bypass the links that"
                            + " way. If the mount carries no cluster data, list it: shared: " + shared.getValue());
        }).findFirst();
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        platform.ifPresent(RunningPlatform::close);
        synchronized (this) {
            Optional.ofNullable(up).ifPresent(running -> running.cancel(true));
        }
        try {
            Optional.ofNullable(network).ifPresent(Network::close);
        } catch (LinkException stopped) {
            // The router is removed with the pods.
        } finally {
            try {
                ClusterFailure.ofEngine(pods::close);
            } finally {
                synchronized (SUBNETS_IN_USE) {
                    subnets.forEach(SUBNETS_IN_USE::remove);
                    SUBNETS_IN_USE.notifyAll();
                }
            }
        }
    }
}
