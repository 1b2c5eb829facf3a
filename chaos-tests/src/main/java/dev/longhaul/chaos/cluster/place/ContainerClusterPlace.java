package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.NodeContainer;
import dev.longhaul.chaos.engine.PodSet;
import dev.longhaul.chaos.engine.PodShape;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.chaos.network.Network;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.network.toxiproxy.GatewayNetwork;
import dev.longhaul.chaos.network.toxiproxy.GatewayNetwork.Gateway;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.links.LinkException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cluster of containers; its link server is the Toxiproxy in their gateway. */
public final class ContainerClusterPlace implements ClusterPlace {
    private static final String DATA = "/data";

    private final Layout layout;
    private final PodShape shape;
    private final ContainerRunPlace run;
    private final ToxiproxyNetwork.Cluster cluster;
    private final Gateway gateway;
    private final boolean sharesContainers;
    private PodSet pods;
    private Network network;

    /**
     * @param sharesContainers whether they take those that an earlier cluster has left, and leave theirs to a later one
     */
    ContainerClusterPlace(Layout layout, PodShape shape, ContainerRunPlace run, ToxiproxyNetwork.Cluster cluster,
            Gateway gateway, boolean sharesContainers) {
        this.gateway = gateway;
        this.sharesContainers = sharesContainers;
        this.layout = layout;
        this.shape = shape;
        this.run = run;
        this.cluster = cluster;
    }

    @Override
    public void prepare() {
        pods = ClusterFailure.ofEngine(() -> run.pods(shape, cluster.name()));
        if (!sharesContainers) {
            clear();
        }
        // Built-in nodes calibrate their links in every trial, which reveals a gateway that differs from others.
        network = new GatewayNetwork(pods, gateway, cluster, this::number, sharesContainers ? shape : pods);
    }

    public PodSet pods() {
        return pods;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Overheads overheads() {
        return run.overheads();
    }

    /**
     * Behind each published port of the loopback a process of the engine copies the bytes, which takes time and processor. Other systems are reached by
     * those all the same: their certificates and clients may know no other address.
     */
    private boolean goesStraight() {
        return gateway.builtInNodes() && pods.networksAreHere();
    }

    private int number(int node, String name) {
        List<Port> ports = layout.ports(node);
        int number = IntStream.range(0, ports.size()).filter(port -> ports.get(port).name().equals(name)).findFirst()
                .orElseThrow();
        return PodSet.port(number, node);
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return goesStraight()
                ? new InetSocketAddress(pods.nodeAddress(node), number(node, port))
                : ClusterFailure.ofEngine(() -> pods.reached(node, number(node, port)));
    }

    /** The same name for all. */
    @Override
    public String self(int node, String port) {
        return PodSet.peerName(node) + ":" + number(node, port);
    }

    @Override
    public String listen(int node, String port) {
        return "0.0.0.0:" + number(node, port);
    }

    /** A process that goes on to the next cluster finds none of the data of the last. */
    @Override
    public String data(int node) {
        return sharesContainers ? DATA + "/" + cluster.name() : DATA;
    }

    @Override
    public NodeProcess start(int node, Launch launch) {
        return process(node, ClusterFailure.ofEngine(() -> pods.start(node, launch)));
    }

    private NodeProcess process(int node, NodeContainer life) {
        NodeProcess process = pods.helper(node).<NodeProcess>map(helper -> new HelperKilledProcess(life, helper))
                .orElseGet(() -> life.hostPid().isPresent()
                        ? new HostKilledProcess(life)
                        : new EngineKilledProcess(life, clientPort(node)));
        run.started(process, life.supervisor().isPresent());
        return process;
    }

    @Override
    public Optional<NodeProcess> takeOver(int node, Launch launch) {
        return ClusterFailure.ofEngine(() -> pods.takeOver(node, launch)).map(life -> process(node, life));
    }

    @Override
    public boolean keepsProcesses() {
        return sharesContainers && pods.processesSeen();
    }

    @Override
    public boolean hasSpares(int node) {
        return pods.hasSpares(node);
    }

    @Override
    public boolean sparesAreForAll() {
        return false;
    }

    @Override
    public void prepareSpare(int node, SpareStart start) throws InterruptedException {
        pods.prepareSpare(node, start);
    }

    private Optional<InetSocketAddress> clientPort(int node) {
        return layout.ports(node).stream().filter(Port::forClients).findFirst().map(port -> reached(node, port.name()));
    }

    @Override
    public Ran run(int process, List<String> command, Duration within) {
        return ClusterFailure.ofEngine(() -> pods.life(process).run(command, within));
    }

    @Override
    public void clear() {
        if (!endNodes()) {
            throw new ClusterFailure("the container engine did not remove the containers of cluster " + cluster.name());
        }
    }

    private boolean endNodes() {
        return sharesContainers ? pods.vacate(DATA) : pods.removeNodes();
    }

    @Override
    public String printed(int node) {
        NodeContainer life = pods.life(node);
        return life == null ? "" : life.printed();
    }

    /** Pods and gateway serve the next cluster, unless something is left on the gateway. */
    @Override
    public void close() {
        if (pods == null) {
            return;
        }
        if (closeNetwork() && endNodes()) {
            run.leave(pods);
        } else {
            ClusterFailure.ofEngine(pods::close);
        }
    }

    /** Returns whether the gateway is fit for another cluster. */
    private boolean closeNetwork() {
        try {
            if (network != null) {
                network.close();
            }
            return network != null;
        } catch (LinkException leftOver) {
            return false;
        }
    }
}
