package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.ContainerNetwork;
import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.regions.Site;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The containers and networks of one cluster. Each node has a {@link Pod}, and one gateway is the only route between
 * the pods. The gateway is a TCP proxy or the packet router.
 *
 * <p>With a proxy, each pod has a network of its own, and the gateway is in all of them. In network {@code i}, the name
 * {@code n<i>} is the node itself and every other {@code n<j>} is the gateway, where link {@code i-j} listens on the
 * ports of node {@code j}. All nodes can therefore use the same peer addresses. The gateway reaches a node as
 * {@code real-n<j>}.
 *
 * <p>With the packet router, all pods share one network, and {@code n<j>} is the real address of node {@code j}. Each
 * client region has a pod too. {@link PacketPods} routes each pod's traffic through the gateway.
 */
public final class PodSet implements PacketEnds, AutoCloseable {
    /** The port of the proxy's API in the gateway. */
    public static final int CONTROL = 8474;
    private static final int FIRST_PORT = 7000;
    /** The number of nodes that distinct port numbers allow. */
    private static final int MAX_NODES = 100;
    private static final int FIRST_CLIENT = 9000;

    private final String creator;
    private final Owner owner;
    private final Images images;
    private final PodShape shape;
    private List<PodNetwork> networks = List.of();
    private List<Pod> pods = List.of();
    private List<UnreapedContainer> clientPods = List.of();
    private UnreapedContainer gateway;
    private boolean processesSeen;
    private boolean networksHere;

    /**
     * @param label the run's label
     * @param name the cluster's name, unique within the run
     */
    public PodSet(Engine engine, Images images, String label, String name, PodShape shape) {
        this.owner = new Owner(engine, label, "longhaul-" + label.substring(0, 8) + "-" + name);
        this.creator = name;
        this.images = images;
        this.shape = shape;
    }

    /** The name of the cluster that the containers' labels carry, even after another cluster has taken them over. */
    public String creator() {
        return creator;
    }

    /** Creates the networks, the pods and the gateway. A failure leaves nothing behind. */
    public void open() {
        open(Optional.empty());
    }

    /** @param pace if present, the pods start one at a time, each after a call of it */
    public void open(Optional<Runnable> pace) {
        String name = owner.cluster();
        List<Integer> nodes = IntStream.range(0, shape.nodes()).boxed().toList();
        CompletableFuture<UnreapedContainer> starting = CompletableFuture.completedFuture(null);
        try {
            networks = EngineException.translating("creating the networks of " + name, () -> createNetworks(nodes));
            starting = EngineCalls.begin(this::startGateway);
            pods = EngineException.translating("starting the pods of " + name,
                    () -> EngineCalls.each(nodes, this::startPod, pace));
            clientPods = EngineException.translating("starting the client pods of " + name, () -> EngineCalls
                    .each(IntStream.range(0, shape.clientPods().orElse(0)).boxed().toList(), this::startClientPod,
                            pace));
            gateway = EngineException.translating("starting the gateway of " + name, starting::get);
            boolean sharedHere = !shape.direct()
                    || EngineException.translating("connecting the nodes of " + name, this::connectPods).isHere();
            processesSeen = owner.engine().onThisKernel()
                    && EngineException.translating("inspecting the gateway of " + name,
                            () -> NodeContainer.seen(owner.client(), gateway.getContainerId(), owner.mark()))
                            .isPresent();
            networksHere = processesSeen && sharedHere && networks.stream().allMatch(PodNetwork::isHere);
        } catch (EngineException failed) {
            starting.exceptionally(alsoFailed -> null).join();
            try {
                close();
            } catch (EngineException also) {
                failed.addSuppressed(also);
            }
            throw failed;
        }
    }

    /** Returns the network of each node. */
    private List<PodNetwork> createNetworks(List<Integer> nodes) {
        if (shape.carriesPackets()) {
            PodNetwork shared = PodNetwork.create(owner.client(), owner.cluster(), owner.labels(),
                    nodes.size() + shape.clientPods().getAsInt());
            return nodes.stream().map(shared::forPod).toList();
        }
        return EngineCalls.each(nodes,
                node -> PodNetwork.create(owner.client(), owner.cluster() + "-n" + node, owner.labels(), 1));
    }

    private UnreapedContainer startGateway() {
        if (shape.carriesPackets()) {
            RouterContainer router = new RouterContainer(owner, shape.gateway());
            router.join(networks.get(0).id(), networks.get(0).gateway(), List.of());
            router.open();
            return router;
        }
        ProxyContainer started = new ProxyContainer(owner, shape, networks);
        started.open();
        return started;
    }

    private Pod startPod(int node) {
        return new Pod(owner, images, shape, node, networks.get(node), published(node), this::processesSeen);
    }

    private List<Integer> published(int node) {
        return shape.published().get(node).stream().map(port -> port(port, node)).toList();
    }

    private UnreapedContainer startClientPod(int region) {
        Map<Integer, String> nodes = new TreeMap<>();
        IntStream.range(0, shape.nodes())
                .forEach(node -> published(node).forEach(port -> nodes.put(port, nodeAddress(node))));
        return PacketPods.startForClients(owner, shape.gateway(), clientNetwork(region), nodes);
    }

    private PodNetwork clientNetwork(int region) {
        return networks.get(0).forPod(shape.nodes() + region);
    }

    /** Puts all pods into one more network, in which the nodes reach each other without the gateway. */
    private PodNetwork connectPods() {
        PodNetwork shared = PodNetwork.create(owner.client(), owner.cluster() + "-shared", owner.labels(), 1);
        for (int node = 0; node < pods.size(); node++) {
            owner.client().connectToNetworkCmd().withContainerId(pod(node).holder().getContainerId())
                    .withNetworkId(shared.id())
                    .withContainerNetwork(new ContainerNetwork().withAliases(peerName(node))).exec();
        }
        return shared;
    }

    /** The pod in which a node starts and restarts. */
    public Pod pod(int node) {
        return pods.get(node);
    }

    /** Where the harness reaches the proxy's API. */
    public InetSocketAddress control() {
        return gateway.published(CONTROL);
    }

    /** Where the harness reaches a published port of a node. */
    public InetSocketAddress reached(int node, int port) {
        return pod(node).holder().published(port);
    }

    /** Where the harness reaches the client link that listens on {@link #clientPort} in the gateway. */
    public InetSocketAddress client(int link) {
        return gateway.published(clientPort(link));
    }

    /** Controls the packet router. Only pods that {@link PodShape#carriesPackets()} have one. */
    @Override
    public RouterClient router() {
        return ((RouterContainer) gateway).client();
    }

    /** The id of a client region's pod, whose network namespace a container can join. */
    public String clientPod(int region) {
        return clientPods.get(region).getContainerId();
    }

    /**
     * Starts a client program in a client region's pod. Without a region, the program joins the router's network
     * namespace, whose own packets cross no link.
     */
    public Process startClient(OptionalInt region, String image, ClientLaunch launch) {
        return ClientContainer.start(owner,
                region.isPresent() ? clientPod(region.getAsInt()) : gateway.getContainerId(),
                image, launch);
    }

    @Override
    public Map<String, String> addresses(Site site) {
        return Map.of(networks.get(0).id(), site.isNode() ? nodeAddress(site.index()) : clientAddress(site.index()));
    }

    @Override
    public List<String> retransmittingTo(int node) {
        return pod(node).retransmittingTo();
    }

    /** The address from which the nodes see a client region connect. */
    public String clientAddress(int region) {
        return clientNetwork(region).pod();
    }

    /**
     * Where the harness reaches a node's published port over the links of a client region. The pod's own address is
     * better than its published port, where the engine accepts connections even during a partition.
     */
    @Override
    public InetSocketAddress throughClientPod(int region, int port) {
        return networksHere
                ? new InetSocketAddress(clientAddress(region), port)
                : clientPods.get(region).published(port);
    }

    /** Whether the harness can reach {@link #gatewayAddress} and {@link #nodeAddress} without a published port. */
    public boolean networksAreHere() {
        return networksHere;
    }

    /** Whether the containers' processes run on this kernel, and the harness may signal them. */
    public boolean processesSeen() {
        return processesSeen;
    }

    /** The port of a client link in the gateway. */
    public static int clientPort(int link) {
        return FIRST_CLIENT + link;
    }

    /**
     * The number of a node's port, both in its container and in the gateway. No two nodes share a number.
     *
     * @param port the port's index among the node's ports
     */
    public static int port(int port, int node) {
        return FIRST_PORT + port * MAX_NODES + node;
    }

    /** The host name by which a node and its peers reach the node. */
    public static String peerName(int node) {
        return "n" + node;
    }

    /** The host name by which the gateway reaches a node. */
    public static String realName(int node) {
        return "real-" + peerName(node);
    }

    /** The gateway's address in a node's network, where that node's outgoing links listen. */
    public String gatewayAddress(int node) {
        return networks.get(node).gateway();
    }

    /** A node's address. Other nodes can reach it only through the packet router. */
    public String nodeAddress(int node) {
        return networks.get(node).pod();
    }

    /** Whether a cluster of the given shape can reuse these pods. */
    public boolean fits(PodShape wanted) {
        return shape.equals(wanted);
    }

    /** Calls {@link Pod#removeNode} on all pods at once, and returns whether all calls succeeded. */
    public boolean removeNodes() {
        return !EngineCalls.each(pods, Pod::removeNode).contains(false);
    }

    /** Calls {@link Pod#vacate} on all pods at once, and returns whether all calls succeeded. */
    public boolean vacate(String data) {
        return !EngineCalls.each(pods, pod -> pod.vacate(data)).contains(false);
    }

    /**
     * Removes all containers and networks.
     *
     * @throws EngineException if the engine does not respond; the run's final sweep tries again
     */
    @Override
    public void close() {
        Sweep.partly(owner.client(), owner.cluster());
    }
}
