package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.NodeContainer;
import dev.longhaul.chaos.engine.PodSet;
import dev.longhaul.chaos.engine.PodShape;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A cluster of containers; its link server is the Toxiproxy in their gateway. */
public final class ContainerClusterPlace implements ClusterPlace {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    private static final Duration PROXIES_TOLD_WITHIN = Duration.ofSeconds(5);

    private static final String DATA = "/data";

    private final World world;
    private final Layout layout;
    private final PodShape shape;
    private final ContainerRunPlace run;
    private final String cluster;
    private final boolean own;
    private final boolean sharesContainers;
    private PodSet pods;

    /**
     * @param own whether its nodes are Longhaul's own
     * @param sharesContainers whether they take those that an earlier cluster has left, and leave theirs to a later one
     */
    ContainerClusterPlace(Layout layout, PodShape shape, ContainerRunPlace run, String cluster,
            boolean own, boolean sharesContainers) {
        this.own = own;
        this.sharesContainers = sharesContainers;
        this.world = layout.world();
        this.layout = layout;
        this.shape = shape;
        this.run = run;
        this.cluster = cluster;
    }

    @Override
    public void prepare() {
        pods = ClusterFailure.ofEngine(() -> run.pods(shape, cluster));
        if (!sharesContainers) {
            clear();
        }
        try {
            Awaitility.await().atMost(ANSWER_WITHIN).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10))
                    .ignoreExceptions().until(() -> linkServer().version() != null);
        } catch (ConditionTimeoutException silent) {
            throw new ClusterFailure("the proxy does not respond at " + control() + ". If the container engine"
                    + " publishes ports on another address, set TESTCONTAINERS_HOST_OVERRIDE to that address.", silent);
        }
    }

    public PodSet pods() {
        return pods;
    }

    @Override
    public InetSocketAddress control() {
        return goesStraight() ? new InetSocketAddress(pods.gatewayAddress(0), PodSet.CONTROL) : pods.control();
    }

    /**
     * Behind each published port of the loopback a process of the engine copies the bytes, which takes time and processor. Other systems are reached by
     * those all the same: their certificates and clients may know no other address.
     */
    private boolean goesStraight() {
        return own && pods.networksAreHere();
    }

    @Override
    public Optional<Overhead> overhead() {
        // where nodes reach each other directly there is nothing to measure, and no delay to take it off from
        if (shape.direct()) {
            return Optional.of(DelaySchedule.DEFAULT_OVERHEAD);
        }
        // Longhaul's own nodes time their links at each trial: a gateway that differs from its like is seen there
        return run.overhead(pods).or(() -> sharesContainers ? run.overhead(shape) : Optional.empty());
    }

    @Override
    public Object measuresLinksFor() {
        return sharesContainers ? run : this;
    }

    @Override
    public void measured(Overhead overhead) {
        run.measured(pods, overhead);
    }

    @Override
    public Route route(LinkId link, String port) {
        int to = link.to().index();
        String listen = link.betweenNodes()
                ? pods.gatewayAddress(link.from().index()) + ":" + number(to, port)
                : "0.0.0.0:" + PodSet.clientPort(number(link));
        // for a name Toxiproxy asks the engine at each connection, and a dead node is dialled a hundred times a second
        return new Route(listen, (own ? pods.nodeAddress(to) : PodSet.realName(to)) + ":" + number(to, port));
    }

    private int number(int node, String name) {
        List<Port> ports = layout.ports(node);
        int number = IntStream.range(0, ports.size()).filter(port -> ports.get(port).name().equals(name)).findFirst()
                .orElseThrow();
        return PodSet.port(number, node);
    }

    /** Place of a client's link among all clients' links. */
    private int number(LinkId link) {
        return world.clientLinks().indexOf(link);
    }

    @Override
    public String dialled(LinkId link, String port, String bound) {
        if (link.betweenNodes()) {
            return self(link.to().index(), port);
        }
        InetSocketAddress address = goesStraight()
                ? new InetSocketAddress(pods.gatewayAddress(0), PodSet.clientPort(number(link)))
                : ClusterFailure.ofEngine(() -> pods.client(number(link)));
        return address.getHostString() + ":" + address.getPort();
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
        return sharesContainers ? DATA + "/" + cluster : DATA;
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
            throw new ClusterFailure("the container engine did not remove the containers of cluster " + cluster);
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
        if (endNodes() && withoutLinks()) {
            run.leave(pods);
        } else {
            ClusterFailure.ofEngine(pods::close);
        }
    }

    private boolean withoutLinks() {
        try {
            return Awaitility.await().atMost(PROXIES_TOLD_WITHIN).pollDelay(Duration.ZERO).ignoreExceptions()
                    .until(() -> linkServer().getProxies(), told -> true).isEmpty();
        } catch (ConditionTimeoutException silent) {
            return false;
        }
    }
}
