package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The place of one cluster: addresses of its nodes, the server of its links, and how a node starts there. Ports go by their names. */
public sealed interface ClusterPlace extends AutoCloseable permits ProcessClusterPlace, ContainerClusterPlace {
    /** Makes what must be there before links are opened and nodes started; all addresses are known from then on. */
    void prepare();

    /** Speaks to the link server. */
    default ToxiproxyClient linkServer() {
        return new ToxiproxyClient(control().getHostString(), control().getPort());
    }

    /** Where the link server is told what to do. */
    InetSocketAddress control();

    /** What the two directed links of a pair were measured to add to its round trip themselves; empty until then. */
    Optional<Overhead> overhead();

    /** Keeps what was measured, for this cluster and for later ones whose links are on the same server. */
    void measured(Overhead overhead);

    /** Whose links add the same: with this locked one cluster measures it for all. */
    default Object measuresLinksFor() {
        return this;
    }

    /** Where the proxy of a link to a port listens, and where it leads, {@code host:port} each as the link server sees them. */
    Route route(LinkId link, String port);

    /** See {@link #route}. */
    record Route(String listen, String upstream) {}

    /**
     * Where the link's sender dials, {@code host:port}.
     *
     * @param bound where the link's proxy listens, as its server tells
     */
    String dialled(LinkId link, String port, String bound);

    /** See {@link Ground#reached}. */
    InetSocketAddress reached(int node, String port);

    /** Where a node dials itself, {@code host:port}. */
    String self(int node, String port);

    /** See {@link Ground#listen}. */
    String listen(int node, String port);

    /** See {@link Ground#data}. */
    String data(int node);

    /** Starts a node, or starts it again with the data it has. */
    NodeProcess start(int node, Launch launch);

    /**
     * The same by a process that has started and rehearsed already, and so takes next to nothing.
     *
     * @return empty if none waits for that
     */
    Optional<NodeProcess> takeOver(int node, Launch launch);

    /** Has a process ready for the next {@link #takeOver}, if one can be had here; returns when it waits. */
    void prepareSpare(int node, SpareStart start) throws InterruptedException;

    /** Whether one may be had for a node just now. */
    boolean hasSpares(int node);

    /** Whether a process that has been a node here can be one of the next cluster. */
    default boolean keepsProcesses() {
        return false;
    }

    /** Whether such a process can be any node, and not just the one that it was prepared for. */
    boolean sparesAreForAll();

    /** See {@link Ground#run}. */
    Ran run(int process, List<String> command, Duration within);

    /** Removes the data of all nodes, none of which runs any more; addresses and link server stay. */
    void clear();

    /** The last lines that a node printed. */
    String printed(int node);

    /** Ends all that is left; nothing of it remains. */
    @Override
    void close();
}
