package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.client.HostLoad;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Gateway;
import dev.longhaul.chaos.cluster.network.PacketNetwork;
import dev.longhaul.chaos.cluster.network.ToxiproxyNetwork;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ForeignContainers;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.container.PodShape;
import dev.longhaul.chaos.container.RemoteEngine;
import dev.longhaul.chaos.container.Sweep;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.LinkKind;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs nodes in containers. Pods take seconds to create, so a cluster leaves its pods to the next one that fits. */
public final class ContainerProvider implements RuntimeProvider {
    static final Type TYPE = new Type("containers", true, Set.of(FaultKind.values()),
            options -> new ContainerProvider(ContainerSetup.find(options)));
    /** With room for the clients of this many regions and nodes, the usual topologies can share pods. */
    private static final int USUAL_REGIONS = 3;
    private static final int USUAL_CLIENT_LINKS = USUAL_REGIONS * USUAL_REGIONS;

    private final ContainerSetup setup;
    private final List<PodSet> idle = new CopyOnWriteArrayList<>();
    /** The cluster that now uses the pods that another has left, by their creator; empty while they are idle. */
    private final Map<String, Optional<String>> successors = new ConcurrentHashMap<>();
    private final AtomicInteger creating = new AtomicInteger();
    private final AtomicInteger created = new AtomicInteger();
    private final Set<String> killMethods = new ConcurrentSkipListSet<>();
    private final Map<String, Map<String, String>> kernels = new ConcurrentHashMap<>();
    private RunContext run;
    private volatile boolean supervised;
    private volatile boolean expectsKills;

    public ContainerProvider(ContainerSetup setup) {
        this.setup = setup;
    }

    String label() {
        return run.label();
    }

    Path folder() {
        return run.folder().path();
    }

    public ContainerSetup setup() {
        return setup;
    }

    @Override
    public Type type() {
        return TYPE;
    }

    @Override
    public String platform() {
        return setup.engine().name();
    }

    @Override
    public List<String> cleanupCommand(String label) {
        return Sweep.command(label);
    }

    @Override
    public void open(RunContext context) {
        run = context;
    }

    @Override
    public BackendDescription description() {
        BackendDescription runtime = new BackendDescription(BackendDescription.Kind.EMULATED, "containers",
                "in containers", "Each node ran in its own container on one host.", List.of());
        if (setup.gateway(true).server() == LinkServer.PACKETS) {
            return PacketNetwork.describe(runtime);
        }
        LinkKind proxy = usesToxiproxy() ? LinkKind.TOXIPROXY : LinkKind.LONGHAUL;
        return ToxiproxyNetwork.describe(runtime.withLinks(setup.direct() ? LinkKind.NONE : proxy),
                usesToxiproxy() ? "Toxiproxy" : "Longhaul’s proxy");
    }

    private boolean usesToxiproxy() {
        return setup.builtInProxy().equals(setup.images().toxiproxy());
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>();
        facts.put("engine", setup.engine().name());
        facts.put("kernel", setup.engine().system());
        facts.put(EngineFacts.CORES, Integer.toString(setup.engine().size().cores()));
        facts.put(EngineFacts.MEMORY, setup.engine().size().memoryText());
        if (!setup.engine().onThisKernel()) {
            facts.put(EngineFacts.LOCATION, EngineFacts.REMOTE);
        }
        if (!setup.images().node().name().isEmpty()) {
            facts.put("node_image", setup.images().node().text());
        }
        boolean packets = setup.builtInProxy().router();
        facts.put(packets ? "packets_image" : usesToxiproxy() ? "toxiproxy_image" : "links_image",
                setup.builtInProxy().text());
        setup.whyNoPackets().ifPresent(why -> facts.put(LinkKind.FALLBACK_FACT, why));
        facts.put("how_nodes_start", "one container per node, "
                + (packets
                        ? "which reaches its peers only through the packet router"
                        : "on a private network shared only with the proxy")
                + (supervised ? ", with a supervisor shell that restarts the node in the same container" : ""));
        if (!killMethods.isEmpty()) {
            facts.put("how_nodes_are_killed", String.join("; ", killMethods));
        }
        return facts;
    }

    @Override
    public Optional<RemoteEngine> remoteEngine() {
        Images.Image image = setup.builtInProxy().router() ? setup.builtInProxy() : setup.images().node();
        return setup.engine().onThisKernel()
                ? Optional.empty()
                : Optional.of(new RemoteEngine(setup.engine(), run.label(), image.name()));
    }

    @Override
    public Predicate<String> foreignContainers() {
        return new ForeignContainers(setup.engine(), run.label());
    }

    @Override
    public Function<String, Optional<String>> containerClusters() {
        ForeignContainers containers = new ForeignContainers(setup.engine(), run.label());
        return id -> containers.cluster(id).flatMap(creator -> successors.getOrDefault(creator, Optional.of(creator)));
    }

    /** Records for {@link #facts()} how a node was started and how it can be killed. */
    void started(ContainerProcess process) {
        if (process.container.supervisor().isPresent()) {
            supervised = true;
        }
        killMethods.add(process.killMethod(setup.engine()));
    }

    @Override
    public Map<String, String> kernel(String system) {
        return kernels.getOrDefault(system, Map.of());
    }

    /** Records for {@link #kernel} what the first node of a system's first cluster has. */
    void recordKernel(String system, Supplier<Map<String, String>> kernel) {
        if (!kernels.containsKey(system)) {
            kernels.put(system, kernel.get());
        }
    }

    @Override
    public String networkDescription(boolean builtInNodes) {
        return setup.gateway(builtInNodes).description();
    }

    @Override
    public Set<Capability> networkCapabilities() {
        return Capability.of(setup.gateway(true).server());
    }

    @Override
    public Launch builtInNode() {
        return new Launch(setup.images().node().name(), List.of(), List.of(), Map.of(), Map.of());
    }

    @Override
    public Optional<ImageRecord> nodeImage() {
        return Optional.of(setup.images().node()).filter(image -> !image.name().isEmpty()).map(Images.Image::record);
    }

    @Override
    public Images.Image image(List<String> names, String hint) {
        return names.equals(List.of(ImageNames.NODE))
                ? setup.images().node()
                : Images.anyOf(setup.engine(), names, hint);
    }

    @Override
    public void expectKills() {
        expectsKills = true;
    }

    @Override
    public NodeRuntime create(ClusterSpec cluster) {
        Layout layout = cluster.layout();
        Gateway gateway = setup.gateway(cluster.hasBuiltInNodes());
        List<List<Integer>> published = IntStream.range(0, layout.size()).mapToObj(layout::ports)
                .map(ports -> IntStream.range(0, ports.size()).filter(port -> ports.get(port).forClients()).boxed()
                        .toList())
                .toList();
        int clientLinks = Math.max(layout.whole().clientLinks().size(), expectsKills ? USUAL_CLIENT_LINKS : 0);
        PodShape shape = gateway.server() == LinkServer.PACKETS
                ? new PodShape(published, 0, gateway.image().name(), false,
                        OptionalInt.of(Math.max(layout.world().clients().size(), expectsKills ? USUAL_REGIONS : 0)))
                : new PodShape(published, clientLinks, gateway.image().name(), setup.direct());
        return new ContainerRuntime(this, cluster, shape.withSysctls(cluster.sysctls()), gateway,
                expectsKills && cluster.hasBuiltInNodes() && !cluster.filled());
    }

    /** Returns pods that an earlier cluster has left, or new ones. */
    PodSet acquire(PodShape shape, String cluster) {
        for (PodSet pods : idle) {
            if (pods.fits(shape) && idle.remove(pods)) {
                successors.put(pods.creator(), Optional.of(cluster));
                return pods;
            }
        }
        creating.incrementAndGet();
        try {
            PodSet pods = new PodSet(setup.engine(), setup.images(), run.label(), cluster, shape);
            // A trial that is waiting for a timeout leaves the CPUs idle, but an overload would discard it.
            boolean othersMayRun = created.getAndIncrement() > idle.size();
            pods.open(shape.carriesPackets() && (othersMayRun || HostLoad.isShared())
                    ? Optional.of(HostLoad::awaitRoom)
                    : Optional.empty());
            return pods;
        } finally {
            creating.decrementAndGet();
        }
    }

    /** Takes back pods in which no node runs, and whose gateway has no links. */
    void release(PodSet pods) {
        successors.put(pods.creator(), Optional.empty());
        idle.add(pods);
    }

    /** The janitor sweeps again if something is left or may still appear. */
    @Override
    public void close() {
        try {
            if (Sweep.untilNothing(setup.engine(), run.label()) && creating.get() == 0) {
                run.janitor().swept();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (EngineException unresponsive) {
            // The janitor tries again.
        }
    }
}
