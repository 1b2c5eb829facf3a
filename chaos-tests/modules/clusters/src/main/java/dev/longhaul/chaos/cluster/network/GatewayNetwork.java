package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.Reason;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A network for nodes in containers. Its proxy server runs in the gateway container of a {@link PodSet}. */
public final class GatewayNetwork extends ToxiproxyNetwork {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final PodSet pods;
    private final Gateway gateway;
    private final List<LinkId> clientLinks;
    private final ToIntBiFunction<Integer, String> nodePorts;
    private final Object overheadKey;

    /**
     * Waits until the gateway of these open pods responds.
     *
     * @param nodePorts gives the number of a node's named port
     * @param overheadKey see {@link #overheadKey()}
     */
    public GatewayNetwork(PodSet pods, Gateway gateway, Cluster cluster, ToIntBiFunction<Integer, String> nodePorts,
            Object overheadKey) {
        super(gateway.avoidsPublishedPorts(pods)
                ? new InetSocketAddress(pods.gatewayAddress(0), PodSet.CONTROL)
                : pods.control(), cluster);
        this.pods = pods;
        this.gateway = gateway;
        this.nodePorts = nodePorts;
        this.overheadKey = overheadKey;
        clientLinks = cluster.topology().clientLinks();
        try {
            Awaitility.await().atMost(START_TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(10))
                    .ignoreExceptions().until(() -> client(control()).version() != null);
        } catch (ConditionTimeoutException silent) {
            throw new ClusterFailure(
                    Reason.own("the proxy does not respond").quoting(" at " + control() + ". If the container engine"
                            + " publishes ports on another address, set TESTCONTAINERS_HOST_OVERRIDE to that address."),
                    silent);
        }
    }

    @Override
    public Route route(LinkId link, String port) {
        int to = link.to().index();
        int number = nodePorts.applyAsInt(to, port);
        String listen = link.betweenNodes()
                ? pods.gatewayAddress(link.from().index()) + ":" + number
                : "0.0.0.0:" + PodSet.clientPort(clientLinks.indexOf(link));
        // Toxiproxy resolves a name for each connection, and built-in nodes dial a dead peer 100 times a second.
        return new Route(listen, (gateway.builtInNodes() ? pods.nodeAddress(to) : PodSet.realName(to)) + ":" + number);
    }

    @Override
    public String dialed(LinkId link, String port, String bound) {
        if (link.betweenNodes()) {
            return PodSet.peerName(link.to().index()) + ":" + nodePorts.applyAsInt(link.to().index(), port);
        }
        int client = clientLinks.indexOf(link);
        InetSocketAddress address = gateway.avoidsPublishedPorts(pods)
                ? new InetSocketAddress(pods.gatewayAddress(0), PodSet.clientPort(client))
                : ClusterFailure.ofEngine(() -> pods.client(client));
        return address.getHostString() + ":" + address.getPort();
    }

    /** A client's link has a published port, where the engine accepts connections even while the proxy refuses. */
    @Override
    protected boolean isReachable(LinkId link) {
        return link.betweenNodes() && pods.networksAreHere();
    }

    @Override
    public Set<Capability> supports() {
        return Capability.of(gateway.server());
    }

    @Override
    public String description() {
        return gateway.description();
    }

    @Override
    public Object overheadKey() {
        return overheadKey;
    }

    /** If this returns normally, the gateway has no proxies and can serve another cluster. */
    @Override
    public void close() {
        super.close();
        try {
            Awaitility.await().atMost(CLOSE_TIMEOUT).pollDelay(Duration.ZERO).ignoreExceptions()
                    .until(() -> client(control()).getProxies().isEmpty());
        } catch (ConditionTimeoutException dirty) {
            throw new LinkException("the proxy server at " + control() + " still has proxies or does not respond",
                    dirty);
        }
    }
}
