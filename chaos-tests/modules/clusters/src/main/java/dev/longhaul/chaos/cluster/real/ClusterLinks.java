package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.place.ClusterPlace;
import dev.longhaul.chaos.cluster.place.Layout;
import dev.longhaul.chaos.network.Capability;
import dev.longhaul.chaos.network.Network;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The links of a cluster, as proxies on the proxy server of its place.
 *
 * @deprecated use {@link Network}
 */
@Deprecated
public final class ClusterLinks implements AutoCloseable {
    private final EmulatedLinks links;
    private final Supplier<Network> newNetwork;
    private final String clientPort;
    /** Null unless {@link #open()} has created it. */
    private Network network;

    /** Opens nothing yet. */
    public ClusterLinks(World world, SystemUnderTest system, String cluster, long origin, Journal journal,
            Streams random, ClusterPlace place) {
        links = new EmulatedLinks(new Layout(world, system), cluster, origin, journal, random.named("delays").seed());
        newNetwork = () -> new PlaceNetwork(place,
                new ToxiproxyNetwork.Cluster(cluster, world, system.answersRideBack()));
        clientPort = system.clientPort();
    }

    /** A view of the links of a running cluster. */
    ClusterLinks(EmulatedLinks links, Network network, String clientPort) {
        this.links = links;
        this.network = network;
        this.clientPort = clientPort;
        newNetwork = () -> network;
    }

    /** Opens every link of the topology, without delay. */
    public void open() {
        network = newNetwork.get();
        links.connect(network, clientPort);
    }

    /** The current RTT of two nodes in nanoseconds. */
    public long roundTrip(int a, int b) {
        return links.roundTrip(a, b);
    }

    @Override
    public void close() {
        links.close();
        try {
            if (network != null) {
                network.close();
            }
        } catch (LinkException leftOver) {
            // Closing the place removes what is left.
        }
    }

    /** Proxies at the addresses that a place chooses. The place keeps its server. */
    private static final class PlaceNetwork extends ToxiproxyNetwork {
        private final ClusterPlace place;

        PlaceNetwork(ClusterPlace place, Cluster cluster) {
            super(place.control(), cluster);
            this.place = place;
        }

        @Override
        public Route route(LinkId link, String port) {
            ClusterPlace.Route route = place.route(link, port);
            return new Route(route.listen(), route.upstream());
        }

        @Override
        public String dialed(LinkId link, String port, String bound) {
            return place.dialled(link, port, bound);
        }

        @Override
        protected boolean isReachable(LinkId link) {
            return false;
        }

        @Override
        public Set<Capability> supports() {
            return place.network().supports();
        }

        @Override
        public String description() {
            return place.network().description();
        }

        @Override
        public Object overheadKey() {
            return place.measuresLinksFor();
        }
    }
}
