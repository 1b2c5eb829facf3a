package dev.longhaul.chaos.client;

import java.util.List;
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
     */
    record Search(long pause, long avoid, IntPredicate full, long interval) {}

    /** Returns the chooser that the system's clients use. It runs {@code found} when there is another node to ask. */
    static NodeChooser of(LoadSite site, int client, Transport transport, Search search,
            Runnable found) {
        LoadSite.ClientSite mine = site.clients().get(client);
        if (mine.fixed()) {
            return among(mine.nearest(), site, client, transport, search.interval());
        }
        return site.stay().isPresent()
                ? new NearestAim(transport, mine, site.leaderless(), site.staysWhileHealthy(), found)
                : new LeaderAim(transport, mine, search, found);
    }

    /** Returns a chooser that tries these nodes in turn. See {@link Search#interval}. */
    static NodeChooser among(List<Integer> nodes, LoadSite site, int client, Transport transport, long interval) {
        return new EndpointAim(nodes, site.clients().get(client).balancer(),
                new RecordedTransport(transport, site, client), "endpoint-check-" + client, interval);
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
