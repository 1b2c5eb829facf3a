package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.Ran;
import dev.longhaul.chaos.engine.SpareStart;
import dev.longhaul.chaos.network.Network;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.chaos.runtime.ContainerRuntime;
import dev.longhaul.chaos.runtime.NodeRuntime;
import dev.longhaul.chaos.runtime.ProcessRuntime;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** @deprecated use {@link NodeRuntime} */
@Deprecated
public sealed interface ClusterPlace extends AutoCloseable permits ClusterPlaceFacade {
    /** Presents a runtime as the released class that corresponds to it. */
    static ClusterPlace of(NodeRuntime runtime, Layout layout, Overheads overheads) {
        if (runtime instanceof ContainerRuntime containers) {
            return new ContainerClusterPlace(containers, layout, overheads);
        }
        return runtime instanceof ProcessRuntime
                ? new ProcessClusterPlace(runtime, layout, overheads)
                : new ClusterPlaceFacade(runtime, layout, overheads);
    }

    /** Makes what must be there before links are opened and nodes started; all addresses are known from then on. */
    void prepare();

    /** The network between the nodes, from {@link #prepare()} on. It is closed with this place. */
    Network network();

    /** The measured overheads of all networks of the run. */
    Overheads overheads();

    /** @deprecated use {@link #network()} */
    @Deprecated
    default ToxiproxyClient linkServer() {
        return new ToxiproxyClient(control().getHostString(), control().getPort());
    }

    /** @deprecated use {@link #network()} */
    @Deprecated
    default InetSocketAddress control() {
        return ((ToxiproxyNetwork) network()).control();
    }

    /** @deprecated use {@link Overheads#get} */
    @Deprecated
    default Optional<Overhead> overhead() {
        return overheads().get(network());
    }

    /** @deprecated use {@link Overheads#put} */
    @Deprecated
    default void measured(Overhead overhead) {
        overheads().put(network(), overhead);
    }

    /** @deprecated use {@link Network#overheadKey()} */
    @Deprecated
    default Object measuresLinksFor() {
        return network().overheadKey();
    }

    /** @deprecated use {@link Network#connect} */
    @Deprecated
    default Route route(LinkId link, String port) {
        ToxiproxyNetwork.Route route = ((ToxiproxyNetwork) network()).route(link, port);
        return new Route(route.listen(), route.upstream());
    }

    /** Where a proxy listens and where it forwards to, as {@code host:port}. */
    record Route(String listen, String upstream) {}

    /** @deprecated use {@link Network#connect} */
    @Deprecated
    default String dialled(LinkId link, String port, String bound) {
        return ((ToxiproxyNetwork) network()).dialed(link, port, bound);
    }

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
