package dev.longhaul.chaos.client;

import java.util.function.Function;
import java.util.function.IntPredicate;

/** Which node a client asks, and how it finds another one. Lives on the client's thread. */
public interface NodeChooser {
    /**
     * How a client looks for the leader. Times are in nanoseconds.
     *
     * @param pause between two status requests
     * @param avoid how long a leader that failed a request gets no other
     * @param full whether a status request to a node has to wait
     * @param interval between two of the client's own requests, which its checks of endpoints do not outnumber
     * @param keyPrefix begins the keys of those checks
     */
    record Search(long pause, long avoid, IntPredicate full, long interval, String keyPrefix) {}

    /**
     * Returns the chooser of a client. The workload, the probes and applications all get theirs here, so they have the
     * same policy. The client must send its requests through {@link #route}.
     *
     * @param transports supplies a second transport for detours
     * @param found runs when there is another node to ask
     */
    static NodeChooser of(LoadSite site, int client, Transport transport, Transport.Maker transports, Search search,
            Runnable found) {
        LoadSite.ClientSite mine = site.clients().get(client);
        if (mine.fixed()) {
            return new EndpointAim(mine.nearest(), mine.balancer(), new RecordedTransport(transport, site, client),
                    "endpoint-check-" + client, search.interval());
        }
        Function<Runnable, NodeChooser> usual = told -> site.stay().isPresent()
                ? new NearestAim(transport, mine, site.leaderless(), site.staysWhileHealthy(), told)
                : new LeaderAim(transport, mine, search, told);
        if (!site.detours() || mine.nearest().size() < 2) {
            return usual.apply(found);
        }
        return new DetourAim(usual, site, client, transport, transports.of(client, node -> {}), search, found);
    }

    /** Returns the transport for the client's requests, given the one that this chooser was created with. */
    default Transport route(Transport direct) {
        return direct;
    }

    /** Returns the chooser for reads that verify writes. A follower's answer need not show whether one was lost. */
    default NodeChooser withoutDetours() {
        return this;
    }

    /** Begins to look for a node. */
    void start();

    /** The node to ask now; {@link Belief#NOBODY}: operations wait. */
    int node();

    /** The node to ask for its own state. */
    int nodeOfStaleReads();

    /** {@code teller} answers that {@code leader} leads in {@code term}; whether there is another node to ask now. */
    boolean learn(int teller, int leader, long term);

    /** The node did not do what a node to ask does. */
    void lost(int node);

    /** A request that was sent at this time has failed. */
    default void failed(int node, long sent) {
        lost(node);
    }

    /** The node has answered a request that was sent at this time with an error. */
    default void erred(int node, long sent) {
        failed(node, sent);
    }

    /** A node that was just lost has refused a write for want of a leader: it still has its own state. */
    default void unled(int node) {
    }

    /** An answer is late. */
    void doubt();

    /** The node has answered an operation. */
    void served(int node);

    /** Looks no more. */
    void stop();
}
