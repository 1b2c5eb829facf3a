package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.cluster.network.Impairment.State;
import dev.longhaul.links.Cut;
import dev.longhaul.links.LinkCounts;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.LinkLoss;
import dev.longhaul.links.Links;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.BackendDescription;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A network with one TCP proxy per link and port, on a server that has Toxiproxy's API. A partition holds all bytes
 * until it ends, and a refusal disables the proxy. Subclasses define where the server runs and its proxies listen.
 */
public abstract class ToxiproxyNetwork implements Network {
    private static final int PORTS_TRIED = 5;
    private static final int DIAL_MILLIS = 1000;

    private final InetSocketAddress control;
    private final World topology;
    private final Links links;
    private final LinkLoss loss;
    private final LinkCounts counts;
    /** Where the first proxy of each connected link listens. */
    private final Map<LinkId, String> listening = new HashMap<>();
    private final Map<LinkId, Impairment> applied = new TreeMap<>();

    /**
     * The cluster that a network serves.
     *
     * @param name the prefix of the proxies' names
     * @param topology supplies the RTTs from which the server derives retransmission times for packet loss
     * @param repliesOnSameConnection false if nodes only send on connections that they dialed, which halves the
     *        requests that a partition takes
     */
    public record Cluster(String name, World topology, boolean repliesOnSameConnection) {}

    /** Extends a runtime's description by the proxy, whose name begins a sentence, and by its limitations. */
    public static BackendDescription describe(BackendDescription runtime, String proxy) {
        return runtime.withNetwork(proxy + " added the latency between regions to all traffic.", List.of(
                "The proxy adds latency by delaying the bytes of each TCP stream, not individual packets. The proxy"
                        + " does not emulate congestion, limited bandwidth or dropped packets.",
                "Longhaul checks the latency between its built-in nodes, but not between a third-party"
                        + " product’s nodes. It does not check the latency between clients and nodes either.",
                "Data that a node sent just before it was killed still reaches the other nodes."));
    }

    /** Where a proxy listens and where it forwards to, each as {@code host:port} from the server's point of view. */
    public record Route(String listen, String upstream) {}

    /** @param control the address of the server's API */
    protected ToxiproxyNetwork(InetSocketAddress control, Cluster cluster) {
        this.control = control;
        topology = cluster.topology();
        links = new Links(client(control), cluster.name() + "-", cluster.repliesOnSameConnection());
        loss = new LinkLoss(links, control);
        counts = new LinkCounts(control);
    }

    static ToxiproxyClient client(InetSocketAddress control) {
        return new ToxiproxyClient(control.getHostString(), control.getPort());
    }

    /** The address of the server's API. */
    public InetSocketAddress control() {
        return control;
    }

    /** Chooses the addresses for a new proxy. */
    public abstract Route route(LinkId link, String port);

    /** The address that the sender dials to reach a proxy that listens at {@code bound}. */
    public abstract String dialed(LinkId link, String port, String bound);

    /** Whether this process can dial the address at which the link's proxy listens. */
    protected abstract boolean isReachable(LinkId link);

    @Override
    public String connect(LinkId link, String port) {
        for (int tried = 1;; tried++) {
            Route route = route(link, port);
            try {
                String bound = links.open(link, listening.containsKey(link) ? port : "", route.listen(),
                        route.upstream());
                listening.putIfAbsent(link, bound);
                return dialed(link, port, bound);
            } catch (LinkException refused) {
                // Another program can take a port between its choice and the bind.
                if (tried == PORTS_TRIED || !refused.getMessage().contains("address already in use")) {
                    throw refused;
                }
            }
        }
    }

    @Override
    public Moment impair(Map<LinkId, Impairment> impairments) {
        Map<LinkId, Impairment> before = new TreeMap<>(applied);
        applied.putAll(impairments);
        List<LinkId> toPartition = entering(State.PARTITIONED, before, impairments);
        List<LinkId> toRefuse = entering(State.REFUSING, before, impairments);
        List<LinkId> toRelease = entering(State.PARTITIONED, applied, before);
        List<LinkId> toAdmit = entering(State.REFUSING, applied, before);
        long now = System.nanoTime();
        Cut cut = toPartition.isEmpty() ? new Cut(now, now, now, toPartition) : links.cut(toPartition);
        ifAny(toRefuse, links::refuse);
        // Delays change before a release, so that the held bytes leave with the new delay.
        impairments.forEach((link, after) -> shape(link, before.getOrDefault(link, Impairment.NONE), after));
        ifAny(toRelease, links::heal);
        ifAny(toAdmit, links::admit);
        return new Moment(cut.firstCall(), cut.betweenNodes(), System.nanoTime());
    }

    /** The links that have the state only in {@code to}. A client's link to a node stands for both directions. */
    private static List<LinkId> entering(State state, Map<LinkId, Impairment> from, Map<LinkId, Impairment> to) {
        return to.keySet().stream().filter(link -> link.to().isNode() && to.get(link).state() == state
                && from.getOrDefault(link, Impairment.NONE).state() != state).toList();
    }

    private static void ifAny(List<LinkId> links, Consumer<List<LinkId>> request) {
        if (!links.isEmpty()) {
            request.accept(links);
        }
    }

    private void shape(LinkId link, Impairment before, Impairment after) {
        if (before.delay() != after.delay()) {
            links.delay(link, after.delay());
        }
        if (before.jitter() != after.jitter()) {
            links.jitter(link, after.jitter());
        }
        if (before.bandwidth() != after.bandwidth()) {
            links.rate(link, after.bandwidth());
        }
        if (before.loss() != after.loss()) {
            // A link also carries the acknowledgments of the reversed link.
            double back = applied.getOrDefault(link.reversed(), Impairment.NONE).loss();
            loss.set(link, after.loss(), back, topology.roundTrip(link));
            if (links.isOpen(link.reversed())) {
                loss.set(link.reversed(), back, after.loss(), topology.roundTrip(link));
            }
        }
    }

    /** Reads the settings back from the server. Where possible, also dials one of the links that should refuse. */
    @Override
    public String verify(Collection<LinkId> which) {
        links.verify(which);
        return "settings verified" + which.stream()
                .filter(link -> applied.getOrDefault(link, Impairment.NONE).state() == State.REFUSING)
                .filter(link -> listening.containsKey(link) && isReachable(link)).findFirst()
                .map(this::expectRefusal).orElse("");
    }

    private String expectRefusal(LinkId link) {
        String[] address = listening.get(link).split(":");
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])), DIAL_MILLIS);
        } catch (IOException refused) {
            return ", and " + link + " refused a test connection";
        }
        throw new LinkException("link " + link + " accepted a test connection that it should have refused");
    }

    @Override
    public Map<LinkId, Long> traffic() {
        return counts.of(links);
    }

    @Override
    public void close() {
        links.close();
    }
}
