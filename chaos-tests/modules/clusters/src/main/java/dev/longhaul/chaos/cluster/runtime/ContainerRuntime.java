package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.cluster.network.Gateway;
import dev.longhaul.chaos.cluster.network.GatewayNetwork;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.network.PacketNetwork;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.container.DiskInjector;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.Pod;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.container.PodShape;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.SpareStart;
import dev.longhaul.links.LinkException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** A cluster in the containers of a {@link PodSet}. Its proxy or packet router runs in the pods' gateway. */
public final class ContainerRuntime implements NodeRuntime {
    private static final String DATA = "/data";

    private final ContainerProvider provider;
    private final ClusterSpec cluster;
    private final PodShape shape;
    private final Gateway gateway;
    private final boolean reusesContainers;
    private PodSet pods;
    private Network network;
    private boolean closed;

    /** @param reusesContainers whether the nodes' containers, and not only their pods, pass from cluster to cluster */
    ContainerRuntime(ContainerProvider provider, ClusterSpec cluster, PodShape shape, Gateway gateway,
            boolean reusesContainers) {
        this.provider = provider;
        this.cluster = cluster;
        this.shape = shape;
        this.gateway = gateway;
        this.reusesContainers = reusesContainers;
    }

    @Override
    public void prepare() {
        pods = ClusterFailure.ofEngine(() -> provider.acquire(shape, cluster.name()));
        ClusterFailure.ofEngine(() -> provider.recordKernel(cluster.system().name(), pods.pod(0)::kernel));
        if (!reusesContainers) {
            requireRemoved(pods.removeNodes());
        }
        // Built-in nodes calibrate their links in every trial, which reveals a gateway that differs from others.
        Object overheadKey = reusesContainers ? shape : pods;
        network = shape.carriesPackets()
                ? new PacketNetwork(pods, gateway.description(), this::number, cluster.proxySettings(), overheadKey)
                : new GatewayNetwork(pods, gateway, cluster.links(), this::number, overheadKey);
    }

    public PodSet pods() {
        return pods;
    }

    @Override
    public Network network() {
        return network;
    }

    private int index(int node, String port) {
        return cluster.layout().ports(node).stream().map(Port::name).toList().indexOf(port);
    }

    private int number(int node, String port) {
        return PodSet.port(index(node, port), node);
    }

    @Override
    public Address address(int node, String port) {
        int number = number(node, port);
        Optional<InetSocketAddress> direct = Optional.empty();
        if (gateway.avoidsPublishedPorts(pods)) {
            direct = Optional.of(new InetSocketAddress(pods.nodeAddress(node), number));
        } else if (shape.published().get(node).contains(index(node, port))) {
            direct = Optional.of(ClusterFailure.ofEngine(() -> pods.reached(node, number)));
        }
        return new Address("0.0.0.0:" + number, PodSet.peerName(node) + ":" + number, direct);
    }

    @Override
    public Optional<String> ip(int node) {
        return Optional.of(pods.nodeAddress(node));
    }

    /** A process that an earlier cluster has left must not find that cluster's data. */
    @Override
    public String dataDirectory(int node) {
        return reusesContainers ? DATA + "/" + cluster.name() : DATA;
    }

    @Override
    public NodeProcess start(int node, Launch launch) {
        return process(node, ClusterFailure.ofEngine(() -> pods.pod(node).start(launch)));
    }

    @Override
    public NodeProcess replace(int node, Launch launch, LaunchChange change) {
        return process(node, ClusterFailure.ofEngine(() -> pods.pod(node).replace(change.applyTo(launch))));
    }

    private NodeProcess process(int node, NodeContainer container) {
        ContainerProcess process = pods.pod(node).helper().map(helper -> ContainerProcess.viaHelper(container, helper))
                .orElseGet(() -> container.hostPid().isPresent()
                        ? ContainerProcess.viaHost(container)
                        : ContainerProcess.viaEngine(container, clientAddress(node)));
        provider.started(process);
        return process;
    }

    private Optional<InetSocketAddress> clientAddress(int node) {
        return cluster.layout().ports(node).stream().filter(Port::forClients).findFirst()
                .flatMap(port -> address(node, port.name()).direct());
    }

    @Override
    public Ran exec(int node, List<String> command, Duration timeout) {
        NodeContainer container = pods.pod(node).latest().orElseThrow(() -> new ClusterFailure("cannot run "
                + command.get(0) + " on node " + node + " of cluster " + cluster.name() + ": the node is not running"));
        return ClusterFailure.ofEngine(() -> container.run(command, timeout));
    }

    @Override
    public Process startClient(OptionalInt region, ClientLaunch launch) {
        if (!shape.carriesPackets()) {
            return NodeRuntime.super.startClient(region, launch);
        }
        return ClusterFailure.ofEngine(() -> pods.startClient(region,
                provider.image(launch.images(), "pull the image from a registry").name(), launch));
    }

    @Override
    public Optional<String> clientContainer(int region) {
        return shape.carriesPackets() ? Optional.of(pods.clientPod(region)) : Optional.empty();
    }

    @Override
    public DiskInjector diskInjector(int node, BiConsumer<String, String> hits) {
        return ClusterFailure.ofEngine(() -> pods.pod(node).diskInjector(hits));
    }

    @Override
    public String logs(int node) {
        return pods.pod(node).latest().map(NodeContainer::printed).orElse("");
    }

    @Override
    public void wipe(int node) {
        requireRemoved(reusesContainers ? pods.pod(node).vacate(DATA) : pods.pod(node).removeNode());
    }

    @Override
    public Ran prepareData(int node, Launch launch, List<String> command, Path file, String path, Duration timeout) {
        return ClusterFailure.ofEngine(() -> pods.pod(node).prepareData(launch, command, file, path, timeout));
    }

    private void requireRemoved(boolean removed) {
        if (!removed) {
            throw new ClusterFailure("the container engine did not remove the containers of cluster " + cluster.name());
        }
    }

    @Override
    public Optional<SpareSource> spares() {
        return cluster.hasBuiltInNodes() && pods != null ? Optional.of(new SupervisedSpares()) : Optional.empty();
    }

    /** The supervisor in each node's container keeps one spare, which can become only that node. */
    private final class SupervisedSpares implements SpareSource {
        @Override
        public boolean canPrepare(int node) {
            return pods.pod(node).isSupervised();
        }

        @Override
        public boolean prepare(int node, SpareStart watcher) throws InterruptedException {
            return pods.pod(node).prepareSpare(watcher);
        }

        @Override
        public Optional<Spare> claim(int node) {
            Pod pod = pods.pod(node);
            Spare spare = launch -> ClusterFailure.ofEngine(() -> pod.takeOver(launch))
                    .map(container -> process(node, container));
            return pod.hasWaitingProcess() ? Optional.of(spare) : Optional.empty();
        }

        @Override
        public boolean reusesProcesses() {
            return reusesContainers && pods.processesSeen();
        }
    }

    /** Leaves the pods to the next cluster if they are clean, and removes them otherwise. */
    @Override
    public void close() {
        if (pods == null || closed) {
            return;
        }
        closed = true;
        if (closeNetwork() && (reusesContainers ? pods.vacate(DATA) : pods.removeNodes())) {
            provider.release(pods);
        } else {
            ClusterFailure.ofEngine(pods::close);
        }
    }

    /** Returns whether the gateway is fit for another cluster. */
    private boolean closeNetwork() {
        try {
            Optional.ofNullable(network).ifPresent(Network::close);
            return network != null;
        } catch (LinkException leftOver) {
            return false;
        }
    }
}
