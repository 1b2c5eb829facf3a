package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.fault.Effect;
import java.util.Optional;

/**
 * What trials wait for before a fault, after it, and when it is over. With a leader: that one is recognised. Where nobody leads: that the clients of
 * each region are served.
 */
public interface Service {
    /** That of the system whose cluster it is. */
    static Service of(Cluster cluster) {
        return cluster.view().isLeaderless() ? ofClients(cluster) : new RecognisedLeader();
    }

    /** What the clients of each region say, whether anybody leads or not. */
    static Service ofClients(Cluster cluster) {
        return new ServedRegions(cluster.world());
    }

    /**
     * Whether it is there.
     *
     * @param load of the clients at work; empty: there are none
     * @param since ns since the run's origin: what clients began before it does not count
     */
    boolean isThere(ClusterView view, Optional<Load> load, long since);

    /**
     * Whether it is there again while a fault lasts.
     *
     * @param before the nodes when the fault was aimed at them
     */
    boolean isBack(ClusterView view, ClusterView before, Optional<Load> load, Effect fault);

    /** Whether it has come to rest while a fault lasts: no node or client goes by what was before. */
    boolean isSettled(ClusterView view, ClusterView before, Optional<Load> load, Effect fault);

    /** Whether every node has its part in it. */
    boolean isWhole(ClusterView view);

    /** Whether the nodes have shown what has to be seen of them before anything is measured. */
    boolean isSeen(ClusterView view);

    /** What is wanting where it is not there, for people. */
    String wanting();
}
