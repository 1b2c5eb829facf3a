package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PacketEnds;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.links.packet.LinkProfile;
import dev.longhaul.links.packet.LinkProfile.Action;
import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.PacketEffects;
import dev.longhaul.regions.Site;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Reason;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntBiFunction;

/**
 * A network for nodes in containers that delays and drops IP packets, so that the nodes' own TCP retransmits, backs off
 * and times out. Nodes dial each other's real addresses, and a link carries all ports and protocols between its ends.
 */
public final class PacketNetwork implements Network {
    private static final long KILOBYTE = 1000;

    private final PacketEnds pods;
    private final RouterClient router;
    private final RouterWatch watch;
    private final String description;
    private final ToIntBiFunction<Integer, String> nodePorts;
    private final Object overheadKey;
    private final Map<LinkId, LinkProfile> applied = new ConcurrentHashMap<>();
    private volatile HubLinks hub = new HubLinks(List.of());
    private volatile boolean closed;

    /**
     * Takes over the router of these open pods.
     *
     * @param nodePorts gives the number of a node's named port
     * @param settings gives the seed of the random jitter and loss, and the stall watch
     */
    public PacketNetwork(PacketEnds pods, String description, ToIntBiFunction<Integer, String> nodePorts,
            Settings settings, Object overheadKey) {
        this.pods = pods;
        this.description = description;
        this.nodePorts = nodePorts;
        this.overheadKey = overheadKey;
        router = pods.router();
        try {
            router.clear(settings.seed());
            watch = new RouterWatch(router, settings.stallThreshold(), settings.stallListener());
        } catch (LinkException silent) {
            throw new ClusterFailure(new Reason(silent.getMessage(), "the packet router failed"), silent);
        }
    }

    /** Links nodes in these regions to the pod that follows them. Call this before the first link is connected. */
    public PacketNetwork withHub(List<String> regions) {
        hub = new HubLinks(regions);
        return this;
    }

    /** Extends a runtime's description by this network and its limitations. */
    public static BackendDescription describe(BackendDescription runtime) {
        return runtime.withLinks(LinkKind.PACKETS).withNetwork(
                "Longhaul’s packet router added the latency between regions to every IP packet.",
                List.of("All nodes share one Linux kernel. A kernel with different TCP behavior may give "
                        + "different results.",
                        "The links carry only IPv4 unicast, and have no competing traffic.",
                        "Longhaul checks the latency between its built-in nodes, but not between a third-party"
                                + " product’s nodes. It does not check the latency between clients and nodes either."));
    }

    @Override
    public boolean carriesAllPorts() {
        return true;
    }

    @Override
    public String connect(LinkId link, String port) {
        if (!applied.containsKey(link)) {
            heal(List.of(link, link.reversed()));
        }
        int number = nodePorts.applyAsInt(link.to().index(), port);
        if (link.betweenNodes()) {
            return PodSet.peerName(link.to().index()) + ":" + number;
        }
        InetSocketAddress address = ClusterFailure.ofEngine(() -> pods.throughClientPod(link.from().index(), number));
        return address.getHostString() + ":" + address.getPort();
    }

    /** All links change at one instant, between the first call and the last return. */
    @Override
    public Moment impair(Map<LinkId, Impairment> impairments) {
        if (closed) {
            throw new LinkException("the packet network is closed");
        }
        Map<Long, LinkProfile> profiles = new TreeMap<>();
        boolean partitionsNodes = false;
        for (Map.Entry<LinkId, Impairment> link : impairments.entrySet()) {
            LinkProfile after = profile(link.getValue());
            LinkProfile before = applied.put(link.getKey(), after);
            keys(link.getKey()).forEach(key -> profiles.put(key, after));
            partitionsNodes |= link.getKey().betweenNodes() && after.action() == Action.DROP
                    && (before == null || before.action() != Action.DROP);
        }
        hub.given(this::isOpen)
                .forEach((link, state) -> keys(link).forEach(key -> profiles.put(key, profile(state))));
        long firstCall = System.nanoTime();
        router.set(profiles);
        long lastReturn = System.nanoTime();
        return new Moment(firstCall, partitionsNodes ? lastReturn : firstCall, lastReturn);
    }

    /** Whether no fault blocks a link. */
    public boolean isOpen(LinkId link) {
        return !applied.containsKey(link) || applied.get(link).action() == Action.FORWARD;
    }

    private static LinkProfile profile(Impairment impairment) {
        Action action = switch (impairment.state()) {
            case OPEN -> Action.FORWARD;
            case PARTITIONED -> Action.DROP;
            case REFUSING -> Action.REJECT;
        };
        PacketEffects packets = impairment.packets();
        return new LinkProfile(action, impairment.delay(), impairment.jitter(), impairment.bandwidth() * KILOBYTE,
                impairment.loss(), packets.burst(), packets.duplication(), packets.reordering(), packets.mtu(),
                packets.icmp());
    }

    RouterClient router() {
        return router;
    }

    /** The router has one link for each network that both ends are in. */
    List<Long> keys(LinkId link) {
        Map<String, String> destinations = pods.addresses(link.to());
        return pods.addresses(link.from()).entrySet().stream().filter(from -> destinations.containsKey(from.getKey()))
                .map(from -> RouterClient.link(from.getValue(), destinations.get(from.getKey()))).toList();
    }

    @Override
    public String verify(Collection<LinkId> links) {
        Map<Long, RouterClient.Status> actual = router.links();
        for (LinkId link : links) {
            for (long key : keys(link)) {
                LinkProfile profile = actual.containsKey(key) ? actual.get(key).profile() : null;
                if (applied.containsKey(link) && !applied.get(link).equals(profile)) {
                    throw new LinkException("the packet router has " + (profile == null ? "no settings" : profile)
                            + " for link " + link + ", but should have " + applied.get(link));
                }
            }
        }
        return "settings verified";
    }

    @Override
    public void check() {
        if (!closed) {
            watch.check();
        }
    }

    /** Counts the payload of packets, as proxies do, but includes retransmissions. */
    @Override
    public Map<LinkId, Long> traffic() {
        Map<Long, RouterClient.Status> actual = router.links();
        Map<LinkId, Long> bytes = new TreeMap<>();
        applied.keySet().stream().filter(LinkId::betweenNodes).forEach(link -> keys(link).stream()
                .filter(actual::containsKey)
                .forEach(key -> bytes.merge(link, actual.get(key).deliveredBytes(), Long::sum)));
        return bytes;
    }

    @Override
    public boolean retransmits() {
        List<Site> nodes = applied.keySet().stream().filter(LinkId::betweenNodes).map(LinkId::from).distinct().toList();
        List<String> addresses = nodes.stream().flatMap(node -> pods.addresses(node).values().stream()).toList();
        return ClusterFailure
                .ofEngine(() -> nodes.stream().flatMap(node -> pods.retransmittingTo(node.index()).stream())
                        .anyMatch(addresses::contains));
    }

    @Override
    public Set<Capability> supports() {
        return Capability.of(LinkServer.PACKETS);
    }

    @Override
    public String description() {
        return description;
    }

    @Override
    public Object overheadKey() {
        return overheadKey;
    }

    /** If this returns normally, the router has no links and can serve another cluster. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            router.clear(0);
        }
    }
}
