package dev.longhaul.chaos.engine;

import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ContainerNetwork.Ipam;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Ports.Binding;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.images.PullPolicy;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * The containers of one cluster. Each node has a network of its own, and a pod: a container that does nothing but hold the node's place in that
 * network with its address and published port, so that both stay when the node is killed and started again. One gateway, with the real Toxiproxy,
 * is in all the networks and carries the name of every other node in each of them: it is the only way between nodes.
 *
 * <p>In network {@code i} the name {@code n<j>} is the gateway, where link {@code i-j} listens on each port of that node, and {@code n<i>} the node
 * itself: all nodes can be told the same addresses. The gateway finds a node as {@code real-n<j>}.
 */
public final class PodSet implements AutoCloseable {
    /** @deprecated each node has ports of its own, see {@link #port} */
    @Deprecated
    public static final int REST = 8080;
    /** The port of the link server's API in the gateway. */
    public static final int CONTROL = 8474;
    private static final int FIRST_PORT = 7000;
    /** Nodes that could be told apart by their port numbers. */
    private static final int MOST_NODES = 100;
    private static final int FIRST_CLIENT = 9000;

    private final Engine engine;
    private final Images images;
    private final String label;
    private final String name;
    private final PodShape shape;
    private final int size;
    private final List<PodNetwork> networks = new ArrayList<>();
    private final List<GenericContainer<?>> pods = new ArrayList<>();
    private final Map<Integer, GenericContainer<?>> nodes = new ConcurrentHashMap<>();
    private final Map<Integer, NodeContainer> lives = new ConcurrentHashMap<>();
    private final Map<Integer, PodHelper> helpers = new ConcurrentHashMap<>();
    /** Nodes whose spare process may still be told to stand still: it must not be the node by then. */
    private final Set<Integer> watched = ConcurrentHashMap.newKeySet();
    private GenericContainer<?> gateway;
    private boolean processesSeen;
    private boolean networksHere;

    /**
     * @param label the run's
     * @param name of the cluster, unique within the run
     */
    public PodSet(Engine engine, Images images, String label, String name, PodShape shape) {
        this.engine = engine;
        this.images = images;
        this.label = label;
        this.name = "longhaul-" + label.substring(0, 8) + "-" + name;
        this.shape = shape;
        this.size = shape.nodes();
    }

    /** @deprecated its {@link PodShape} also says which ports are published; here it is {@link #REST} alone */
    @Deprecated
    public PodSet(Engine engine, Images images, String label, String name, int size, int clientLinks) {
        this(engine, images, label, name,
                new PodShape(Collections.nCopies(size, List.of(REST)), clientLinks, images.toxiproxy().name()));
    }

    /** Makes networks, pods and gateway; addresses are known when this returns. Where it fails nothing is left. */
    public void open() {
        List<Integer> ids = IntStream.range(0, size).boxed().toList();
        CompletableFuture<GenericContainer<?>> gate = CompletableFuture.completedFuture(null);
        try {
            networks.addAll(EngineException.translating("creating the networks of " + name,
                    () -> EngineCalls.each(ids,
                            node -> PodNetwork.create(engine.client(), name + "-n" + node, labels()))));
            gate = EngineCalls.begin(this::startGateway);
            pods.addAll(EngineException.translating("starting the pods of " + name,
                    () -> EngineCalls.each(ids, this::startPod)));
            gateway = EngineException.translating("starting the proxy container of " + name, gate::get);
            if (shape.direct()) {
                wire();
            }
            processesSeen = engine.onThisKernel() && EngineException.translating("inspecting the proxy container of "
                    + name,
                    () -> NodeContainer.seen(engine.client(), gateway.getContainerId(), mark()).isPresent());
            networksHere = processesSeen && networks.stream().allMatch(PodNetwork::isHere);
        } catch (EngineException failed) {
            gate.exceptionally(alsoFailed -> null).join();
            try {
                close();
            } catch (EngineException also) {
                failed.addSuppressed(also);
            }
            throw failed;
        }
    }

    /** A network that all pods share, in which each has the name by which the others dial it. */
    private void wire() {
        PodNetwork shared = EngineException.translating("connecting the nodes of " + name, () -> {
            PodNetwork made = PodNetwork.create(engine.client(), name + "-shared", labels());
            for (int node = 0; node < size; node++) {
                engine.client().connectToNetworkCmd().withContainerId(pods.get(node).getContainerId())
                        .withNetworkId(made.id())
                        .withContainerNetwork(new ContainerNetwork().withAliases(peerName(node))).exec();
            }
            return made;
        });
        networks.add(shared);
    }

    /** Everything of this cluster carries its name, too: it can be removed by that however far its making came. */
    private Map<String, String> labels() {
        return Map.of(Engine.LABEL, label, Engine.CLUSTER_LABEL, name);
    }

    private GenericContainer<?> startGateway() {
        List<Integer> published = new ArrayList<>(List.of(CONTROL));
        for (int link = 0; link < shape.clientLinks(); link++) {
            published.add(clientPort(link));
        }
        GenericContainer<?> container = new Gateway(shape.gateway());
        described(container, networks.get(0), networks.get(0).gateway(), othersThan(0), published).start();
        return container;
    }

    /** Attached to all networks before it starts: ports published by then stay as they are. */
    private final class Gateway extends UnreapedContainer {
        Gateway(String image) {
            super(present(image));
            withCommand("-host=0.0.0.0");
            // nobody reads them, and while a node is dead Toxiproxy logs hundreds of lines a second
            withEnv("LOG_LEVEL", "fatal");
            // with its small heap it would collect after every few connections
            withEnv("GOGC", "400");
            // If the harness can see this process, it can also see a supervised node, which has the same user.
            engine.harnessUser().ifPresent(user -> withCreateContainerCmdModifier(create -> create.withUser(user)));
        }

        @Override
        protected void containerIsCreated(String id) {
            for (int node = 1; node < size; node++) {
                PodNetwork network = networks.get(node);
                engine.client().connectToNetworkCmd().withContainerId(id).withNetworkId(network.id())
                        .withContainerNetwork(new ContainerNetwork().withAliases(othersThan(node))
                                .withIpamConfig(new Ipam().withIpv4Address(network.gateway())))
                        .exec();
            }
        }
    }

    /** The names under which the gateway stands for other nodes in this node's network. */
    private List<String> othersThan(int node) {
        return shape.direct()
                ? List.of()
                : IntStream.range(0, size).filter(other -> other != node).mapToObj(PodSet::peerName).toList();
    }

    /** The node's image has a shell for the helper. Without that image, a Toxiproxy that nobody dials holds the pod. */
    private GenericContainer<?> startPod(int node) {
        boolean hasShell = !images.node().supervisable().isEmpty();
        GenericContainer<?> pod = hasShell
                ? new UnreapedContainer(present(images.node().name())).withCreateContainerCmdModifier(PodHelper::runIn)
                : new UnreapedContainer(present(images.toxiproxy().name())).withCommand("-host=127.0.0.1");
        described(pod, networks.get(node), networks.get(node).pod(), List.of(peerName(node), realName(node)),
                shape.published().get(node).stream().map(port -> port == REST ? REST : port(port, node)).toList())
                .start();
        if (hasShell) {
            PodHelper.attach(engine.client(), pod.getContainerId()).ifPresent(helper -> helpers.put(node, helper));
        }
        return pod;
    }

    /**
     * An image that the engine has, as {@link Images} found it, under this very name: a prefix for images of a hub, which Testcontainers may be told,
     * is not for what was built here.
     */
    static RemoteDockerImage present(String image) {
        return new RemoteDockerImage(DockerImageName.parse(image))
                .withImageNameSubstitutor(ImageNameSubstitutor.noop())
                .withImagePullPolicy(name -> ImageSource.mayPull(image) && PullPolicy.defaultPolicy().shouldPull(name));
    }

    /** Readiness is awaited by whoever needs it: images without a shell cannot be asked from inside. */
    private static final class NoWait extends AbstractWaitStrategy {
        @Override
        protected void waitUntilReady() {
            // nothing to wait for
        }
    }

    private GenericContainer<?> described(GenericContainer<?> container, PodNetwork network, String address,
            List<String> aliases, List<Integer> published) {
        return container.withLabels(labels()).withEnv(Engine.RUN, label).waitingFor(new NoWait())
                .withExposedPorts(published.toArray(Integer[]::new))
                .withCreateContainerCmdModifier(create -> {
                    HostConfig host = create.getHostConfig();
                    host.withNetworkMode(network.id());
                    host.withPortBindings(published.stream().map(port -> new PortBinding(
                            Binding.bindIp(engine.publishedOn()), ExposedPort.tcp(port))).toList());
                    create.withAliases(aliases).withIpv4Address(address);
                });
    }

    /** Where the harness controls the links. */
    public InetSocketAddress control() {
        return published(gateway, CONTROL);
    }

    /** Where the harness reaches a published port of a node. */
    public InetSocketAddress reached(int node, int port) {
        return published(pods.get(node), port);
    }

    /** Whether the harness can dial {@link #gatewayAddress} and {@link #nodeAddress}, and needs no published port. */
    public boolean networksAreHere() {
        return networksHere;
    }

    /** @deprecated {@link #reached} with {@link #REST} */
    @Deprecated
    public InetSocketAddress rest(int node) {
        return reached(node, REST);
    }

    /** Where the harness dials a client's link that listens on {@link #clientPort} in the gateway. */
    public InetSocketAddress client(int link) {
        return published(gateway, clientPort(link));
    }

    private InetSocketAddress published(GenericContainer<?> container, int port) {
        Ports ports = EngineException.translating("reading the published ports of " + name,
                () -> container.getContainerInfo().getNetworkSettings().getPorts());
        Binding[] bindings = ports.getBindings().get(ExposedPort.tcp(port));
        if (bindings == null || bindings.length == 0) {
            throw new EngineException("port " + port + " of " + name + " is not published");
        }
        return new InetSocketAddress(engine.host(), Integer.parseInt(bindings[0].getHostPortSpec()));
    }

    /** The port of a client's link in the gateway. */
    public static int clientPort(int link) {
        return FIRST_CLIENT + link;
    }

    /**
     * The number of a node's port, in its container and in the gateway; every node has others.
     *
     * @param port its place among all ports of a node
     */
    public static int port(int port, int node) {
        return FIRST_PORT + port * MOST_NODES + node;
    }

    /** @deprecated the first {@link #port} */
    @Deprecated
    public static int peerPort(int node) {
        return port(0, node);
    }

    /** The name by which a node and its peers dial it. */
    public static String peerName(int node) {
        return "n" + node;
    }

    /** The name by which the gateway finds a node. */
    public static String realName(int node) {
        return "real-" + peerName(node);
    }

    /** Address of the gateway in a node's network, where that node's links listen. */
    public String gatewayAddress(int node) {
        return networks.get(node).gateway();
    }

    /** Address of a node in its own network, which no other node can reach. */
    public String nodeAddress(int node) {
        return networks.get(node).pod();
    }

    /**
     * Starts a node's container, or the node again, in its container with the data it has.
     *
     * @throws EngineException if it does not start, or its program ends at once
     */
    public NodeContainer start(int node, Launch launch) {
        String entryPoint = launch.program().isEmpty() ? " (the image's entry point must start the node)" : "";
        return EngineException.translating("starting node " + node + " of " + name + " from image " + launch.image()
                + entryPoint, () -> {
                    NodeContainer before = lives.get(node);
                    boolean supervised = supervised(launch);
                    NodeContainer life = before == null
                            ? first(node, launch, supervised).loggingFrom(Optional.of(Instant.EPOCH))
                            : before.again(launch.arguments(), mark(), supervised);
                    lives.put(node, life);
                    return life;
                });
    }

    /** Whether a node's container is there, and can have a spare process: it has a supervisor. */
    public boolean hasSpares(int node) {
        return supervisor(node).isPresent();
    }

    private Optional<Supervisor> supervisor(int node) {
        return Optional.ofNullable(lives.get(node)).flatMap(NodeContainer::supervisor);
    }

    /** Starts a process that can be the node's next life, unless there is one or none can be had; returns when it has rehearsed. */
    public void prepareSpare(int node, SpareStart start) throws InterruptedException {
        Optional<Supervisor> supervisor = supervisor(node);
        if (supervisor.isEmpty() || supervisor.get().hasSpare()) {
            return;
        }
        watched.add(node);
        try {
            Optional<SpareNode> spare = supervisor.get().prepare();
            while (spare.isPresent() && !spare.get().isReady()) {
                start.goesOn(spare.get().process().pid());
            }
        } finally {
            watched.remove(node);
        }
    }

    /** Has the process that waits for it be the node again; empty if none does. */
    public Optional<NodeContainer> takeOver(int node, Launch launch) {
        Optional<NodeContainer> next = Optional.ofNullable(lives.get(node))
                .filter(life -> life.rests() || !watched.contains(node))
                .flatMap(life -> life.takeOver(launch.arguments()));
        next.ifPresent(life -> lives.put(node, life));
        return next;
    }

    /** @deprecated a {@link Launch} also says which image; here it is that of Longhaul's own node */
    @Deprecated
    public NodeContainer start(int node, List<String> arguments) {
        return start(node, new Launch(images.node().name(), List.of(), arguments, Map.of(), Map.of()));
    }

    private NodeContainer first(int node, Launch launch, boolean supervised) {
        boolean helped = !supervised && helpers.containsKey(node) && !NodeDefinition.needsPid1(engine.client(), launch);
        Launch actual = supervised
                ? new Launch(launch.image(), Supervisor.entryPoint(launch.arguments()), images.node().supervisable(),
                        launch.environment(), launch.files(), engine.harnessUser().orElse(""), launch.capabilities())
                : launch;
        GenericContainer<?> container = new NodeDefinition(engine.client(), actual, pods.get(node).getContainerId(),
                helped).withLabels(labels()).withEnv(Engine.RUN, label).waitingFor(new NoWait());
        nodes.put(node, container);
        container.start();
        return processesSeen && !helped
                ? NodeContainer.of(engine.client(), container.getContainerId(), mark(), supervised)
                : NodeContainer.elsewhere(engine.client(), container.getContainerId());
    }

    /** The helper that can signal the node's current container; empty if that container has its own PID namespace. */
    public Optional<PodHelper> helper(int node) {
        return nodes.get(node) instanceof NodeDefinition container && container.sharesPids()
                ? Optional.of(helpers.get(node))
                : Optional.empty();
    }

    private String mark() {
        return Engine.RUN + "=" + label;
    }

    /**
     * Of Longhaul's own node alone it is known that its image has a shell. Where processes are not seen nobody could tell a node's end from that of
     * its supervisor, which outlives it.
     */
    private boolean supervised(Launch launch) {
        return processesSeen && launch.program().isEmpty() && launch.image().equals(images.node().name())
                && !images.node().supervisable().isEmpty();
    }

    /** Whether the processes of its containers are on this kernel, and the harness may signal them. */
    public boolean processesSeen() {
        return processesSeen;
    }

    /** The present or latest life of a node. */
    public NodeContainer life(int node) {
        return lives.get(node);
    }

    /** Whether a cluster of this shape can have it. */
    public boolean fits(PodShape wanted) {
        return shape.equals(wanted);
    }

    /** @deprecated a {@link PodShape} says more */
    @Deprecated
    public boolean fits(int nodeCount, int links) {
        return size == nodeCount && shape.clientLinks() == links;
    }

    /** Removes the nodes with their data; pods and gateway stay. Whether all of them are gone. */
    public boolean removeNodes() {
        boolean gone = Sweep.containers(engine.client(), ids(nodes.values()));
        nodes.clear();
        lives.clear();
        return gone;
    }

    /**
     * Ends Longhaul's own nodes and removes their data. Their containers stay where all have a supervisor, with the processes that have rehearsed
     * there: the next cluster of such nodes is up at once.
     *
     * @param data the folder in each container
     * @return whether nothing of the nodes is left
     */
    public boolean vacate(String data) {
        boolean stay = lives.keySet().equals(nodes.keySet()) && lives.values().stream()
                .allMatch(life -> life.supervisor().filter(by -> by.vacate(data)).isPresent());
        return stay || removeNodes();
    }

    private static List<String> ids(Collection<GenericContainer<?>> containers) {
        return containers.stream().map(GenericContainer::getContainerId).filter(Objects::nonNull).toList();
    }

    /**
     * Removes all of it.
     *
     * @throws EngineException if the engine does not answer; the sweep of the run looks again
     */
    @Override
    public void close() {
        Sweep.partly(engine.client(), name);
    }
}
