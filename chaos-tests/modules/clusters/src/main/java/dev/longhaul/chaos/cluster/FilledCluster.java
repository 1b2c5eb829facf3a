package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.FillRecord;
import java.util.function.Supplier;

/** What a cluster with a fill offers beyond {@link Cluster}: its store, and control of its links and disks. */
public interface FilledCluster {

    FillRecord fill();

    /** The seed from which the fill's values are derived. */
    long seed();

    DataStore store();

    /** Runs a task while the links have no latency and no packet loss. */
    <T> T withoutLatency(Supplier<T> task);

    /** Limits each link between two nodes to this many bit/s. 0 removes the limit. */
    void limitBandwidth(long bitsPerSecond);

    /** Refuses the clients' connections, as a load balancer does whose nodes are out of service. */
    void refuseClients(boolean refused);

    /** Returns the bytes that the links have carried to a node from other nodes; -1 if they cannot count. */
    long bytesTo(int node);

    /** Deletes the data of a node that is down. */
    void wipe(int node);

    /** Returns the machines of the nodes. They wait for a starting node until this time of the run. */
    DataStore.Machines machines(long deadline);
}
