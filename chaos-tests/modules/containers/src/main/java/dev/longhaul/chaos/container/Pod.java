package dev.longhaul.chaos.container;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The containers of one node. An idle container holds the node's address and published ports, so both survive a
 * restart. The node's own container joins the idle container's network namespace.
 */
public final class Pod {
    private final Owner owner;
    private final Images images;
    private final int node;
    private final boolean carriesPackets;
    private final BooleanSupplier processesVisible;
    private final UnreapedContainer holder;
    private final Optional<PodHelper> helper;
    private final PodKernel kernel;
    private volatile NodeDefinition container;
    private volatile NodeContainer latest;
    private volatile Optional<PreparedData> prepared = Optional.empty();
    /** A spare process may be suspended while it warms up, so it must not become the node yet. */
    private volatile boolean spareWarmingUp;

    /** Starts the idle container. It runs the helper if its image has a shell, or else an unused proxy. */
    Pod(Owner owner, Images images, PodShape shape, int node, PodNetwork network, List<Integer> published,
            BooleanSupplier processesVisible) {
        this.owner = owner;
        this.images = images;
        this.node = node;
        carriesPackets = shape.carriesPackets();
        this.processesVisible = processesVisible;
        boolean hasShell = shape.carriesPackets() || !images.node().supervisable().isEmpty();
        if (shape.carriesPackets()) {
            holder = PacketPods.forNode(owner, shape.gateway(), network);
        } else if (hasShell) {
            holder = new UnreapedContainer(owner, images.node().name())
                    .withCreateContainerCmdModifier(create -> PodHelper.runIn(create, ""));
        } else {
            holder = new UnreapedContainer(owner, images.toxiproxy().name()).withCommand("-host=127.0.0.1");
        }
        kernel = new PodKernel(owner, holder, hasShell, shape.sysctls().getOrDefault(node, Map.of()));
        kernel.configure();
        holder.startIn(network, network.pod(), List.of(PodSet.peerName(node), PodSet.realName(node)), published);
        helper = hasShell ? PodHelper.attach(owner.client(), holder.getContainerId()) : Optional.empty();
        kernel.verify();
    }

    /** Reads the kernel version and the TCP settings in this pod; empty if the pod has no shell. */
    public Map<String, String> kernel() {
        return kernel.read();
    }

    UnreapedContainer holder() {
        return holder;
    }

    /**
     * Starts the node, or restarts it in its container with the data that it has.
     *
     * @throws EngineException if the container does not start, or its program exits at once
     */
    public NodeContainer start(Launch launch) {
        String entryPoint = launch.program().isEmpty() ? " (the image's entry point must start the node)" : "";
        latest = EngineException.translating(
                "starting node " + node + " of " + owner.cluster() + " from image " + launch.image() + entryPoint,
                () -> latest == null
                        ? create(launch).loggingFrom(Optional.of(Instant.EPOCH))
                        : latest.again(launch.arguments(), owner.mark(), isSupervised(launch)));
        return latest;
    }

    /** Starts a node that has exited in a new container with the same {@code /data}. A failure keeps the old one. */
    public NodeContainer replace(Launch launch) {
        NodeDefinition old = container;
        try {
            latest = EngineException.translating("starting node " + node + " from image " + launch.image(),
                    () -> create(launch).loggingFrom(Optional.of(Instant.EPOCH)));
        } catch (EngineException failed) {
            container = old;
            throw failed;
        }
        Sweep.containers(owner.client(), Stream.ofNullable(old).map(NodeDefinition::getContainerId).toList());
        return latest;
    }

    /** Runs a command that writes {@code /data} for the node's next container; see {@link PreparedData#run}. */
    public Ran prepareData(Launch launch, List<String> command, Path file, String path, Duration timeout) {
        return EngineException.translating("running " + command.get(0) + " for node " + node, () -> {
            prepared = Optional.of(PreparedData.create(owner));
            String user = isSupervised(launch) ? owner.engine().harnessUser().orElse("") : launch.user();
            return prepared.get().run(new Launch(launch.image(), List.of(), List.of(), launch.environment(), Map.of(),
                    user, List.of()), command, file, path, timeout);
        });
    }

    private NodeContainer create(Launch launch) {
        boolean supervised = isSupervised(launch);
        boolean helped = !supervised && helper.isPresent() && !NodeDefinition.needsPid1(owner.client(), launch);
        Launch actual = supervised
                ? new Launch(launch.image(), Supervisor.entryPoint(launch.arguments()), images.node().supervisable(),
                        launch.environment(), launch.files(), owner.engine().harnessUser().orElse(""),
                        launch.capabilities())
                : launch;
        container = new NodeDefinition(owner, actual, holder.getContainerId(), helped);
        latest().filter(any -> prepared.isEmpty()).map(NodeContainer::id).ifPresent(container::inheritData);
        prepared.ifPresent(data -> container
                .withCreateContainerCmdModifier(create -> create.getHostConfig().withBinds(data.mount())));
        if (carriesPackets) {
            container.confineToLinks();
        }
        container.start();
        return processesVisible.getAsBoolean() && !helped
                ? NodeContainer.of(owner.client(), container.getContainerId(), owner.mark(), supervised)
                : NodeContainer.elsewhere(owner.client(), container.getContainerId());
    }

    /**
     * Only the built-in node's image is known to have a shell for the supervisor. The supervisor outlives the node, so
     * the harness must also see the node's process to notice its exit.
     */
    private boolean isSupervised(Launch launch) {
        return processesVisible.getAsBoolean() && launch.program().isEmpty()
                && launch.image().equals(images.node().name()) && !images.node().supervisable().isEmpty();
    }

    /** The node's current or last start; empty if the node has no container. */
    public Optional<NodeContainer> latest() {
        return Optional.ofNullable(latest);
    }

    /** The helper that can signal the node; empty if the node's container has its own PID namespace. */
    public Optional<PodHelper> helper() {
        return helper.filter(present -> container != null && container.sharesPids());
    }

    /** Starts a disk injector beside the running node, from the image of the idle container. */
    public DiskInjector diskInjector(BiConsumer<String, String> hits) {
        NodeContainer running = latest().orElseThrow(() -> new EngineException("the node is not running"));
        return new DiskInjector(owner, holder.getContainerInfo().getConfig().getImage(), running.id(),
                helper().isPresent(), "", hits);
    }

    /** Returns the IPv4 addresses to which a TCP connection is retransmitting. Only pods with packet links can tell. */
    public List<String> retransmittingTo() {
        return helper.map(PodHelper::retransmittingTo).orElse(List.of());
    }

    /** Whether the node's container has a supervisor, which can start a spare process. */
    public boolean isSupervised() {
        return supervisor().isPresent();
    }

    private Optional<Supervisor> supervisor() {
        return latest().flatMap(NodeContainer::supervisor);
    }

    /** Starts a spare process and waits for its warm-up. Returns false if one exists or there is no supervisor. */
    public boolean prepareSpare(SpareStart watcher) throws InterruptedException {
        Optional<Supervisor> supervisor = supervisor().filter(present -> !present.hasSpare());
        if (supervisor.isEmpty()) {
            return false;
        }
        spareWarmingUp = true;
        try {
            Optional<SpareNode> spare = supervisor.get().prepare();
            while (spare.isPresent() && !spare.get().isReady()) {
                watcher.goesOn(spare.get().process().pid());
            }
            return spare.isPresent();
        } finally {
            spareWarmingUp = false;
        }
    }

    /** Whether a spare or retired process is waiting to become the node. */
    public boolean hasWaitingProcess() {
        return supervisor().filter(present -> present.rests() || !spareWarmingUp && present.isSpareReady()).isPresent();
    }

    /** Starts the node in a waiting process; empty if no process is waiting. */
    public Optional<NodeContainer> takeOver(Launch launch) {
        Optional<NodeContainer> next = hasWaitingProcess() ? latest.takeOver(launch.arguments()) : Optional.empty();
        next.ifPresent(started -> latest = started);
        return next;
    }

    /** Removes the node's container with its data, and returns whether the container is gone. */
    public boolean removeNode() {
        List<String> ids = Stream.ofNullable(container).map(NodeDefinition::getContainerId).filter(Objects::nonNull)
                .toList();
        container = null;
        latest = null;
        Optional<PreparedData> data = prepared;
        prepared = Optional.empty();
        return Sweep.containers(owner.client(), ids) && data.map(PreparedData::remove).orElse(true);
    }

    /**
     * Stops the node and deletes its data, and returns whether that succeeded. A supervised container stays, with its
     * waiting processes.
     *
     * @param data the data directory in the container
     */
    public boolean vacate(String data) {
        return supervisor().filter(present -> present.vacate(data)).isPresent() || removeNode();
    }
}
