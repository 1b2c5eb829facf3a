package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;

/** A network for nodes that listen on this host's loopback address. Its proxy server runs inside this process. */
public final class LoopbackNetwork extends ToxiproxyNetwork {
    /** The {@link #description()} of every such network. */
    public static final String DESCRIPTION = "Longhaul's embedded proxy, in process";
    private static final String LOOPBACK = "127.0.0.1:";
    private static final int WARM_UP_ROUNDS = 150;
    /** On a slow host, the rounds would hold up every start for minutes. */
    private static final long WARM_UP_NANOS = 10_000_000_000L;
    private static final int DISCARD_PORT = 9;

    private final EmbeddedToxiproxy server;
    private final ToIntBiFunction<Integer, String> nodePorts;
    private final IntSupplier proxyPorts;

    /**
     * @param server is closed with this network
     * @param nodePorts gives the number of a node's named port
     * @param proxyPorts reserves a port for a proxy, which must find it free again after refusing connections
     */
    public LoopbackNetwork(EmbeddedToxiproxy server, Cluster cluster, ToIntBiFunction<Integer, String> nodePorts,
            IntSupplier proxyPorts) {
        super(new InetSocketAddress(server.host(), server.port()), cluster);
        this.server = server;
        this.nodePorts = nodePorts;
        this.proxyPorts = proxyPorts;
    }

    /** A network that belongs to no cluster. It connects any link of three nodes to the same local port. */
    public static Network to(int port) {
        return new LoopbackNetwork(EmbeddedToxiproxy.start(Settings.defaults()),
                new Cluster("local", World.load("single-zone"), false), (node, name) -> port, () -> 0);
    }

    /**
     * Partitions and heals unused links until the JVM has compiled the Toxiproxy client. Otherwise the requests of the
     * first partition would be three times as far apart, and its trial might not count.
     */
    public static void warmUp() {
        Map<LinkId, Impairment> partition = World.load("single-zone").nodeLinks().stream()
                .collect(Collectors.toMap(link -> link, link -> Impairment.PARTITION));
        try (Network network = to(DISCARD_PORT)) {
            partition.keySet().forEach(link -> network.connect(link, ""));
            long start = System.nanoTime();
            for (int round = 0; round < WARM_UP_ROUNDS && System.nanoTime() - start < WARM_UP_NANOS; round++) {
                network.impair(partition);
                network.heal(partition.keySet());
            }
        }
    }

    @Override
    public Route route(LinkId link, String port) {
        return new Route(LOOPBACK + proxyPorts.getAsInt(), LOOPBACK + nodePorts.applyAsInt(link.to().index(), port));
    }

    @Override
    public String dialed(LinkId link, String port, String bound) {
        return bound;
    }

    @Override
    protected boolean isReachable(LinkId link) {
        return true;
    }

    @Override
    public Set<Capability> supports() {
        return Capability.of(LinkServer.LONGHAUL);
    }

    @Override
    public String description() {
        return DESCRIPTION;
    }

    /** Each cluster has its own server, but all servers are the same code in the same process. */
    @Override
    public Object overheadKey() {
        return LoopbackNetwork.class;
    }

    @Override
    public void close() {
        try (server) {
            super.close();
        }
    }
}
