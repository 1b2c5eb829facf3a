package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * The cluster of a test, and its only clock: in virtual time waiting is running, and nothing goes on while the test does anything else. One
 * thread. Each method may throw {@link dev.longhaul.chaos.cluster.ClusterFailure} when a node ended by itself or the harness cannot go on.
 */
public final class TestCluster {
    private static final long NOT_LOST = -1;

    private final Cluster cluster;
    private final long cap;
    private final boolean takesLoads;
    private final Path directory;
    private final Placement placement;
    private Runnable goingOn = () -> {};
    private long lostTerm = NOT_LOST;

    /**
     * @param cap most nanoseconds until somebody leads
     * @param takesLoads whether Longhaul's clients speak to the nodes
     * @param services the services of a Compose project, by node id
     */
    TestCluster(Cluster cluster, long cap, boolean takesLoads, Path directory, List<String> services) {
        this.placement = new Placement(List.of(cluster.world()), List.of(services), List.of(cluster.instances()));
        this.cluster = cluster;
        this.cap = cap;
        this.takesLoads = takesLoads;
        this.directory = directory;
    }

    /** What has to be done before the test lets time go by. */
    void beforeGoingOn(Runnable first) {
        goingOn = first;
    }

    /** The regions of the nodes and the clients, and the latencies between them. */
    public World topology() {
        return cluster.world();
    }

    /** {@code processes}, {@code containers} or {@code simulated}. */
    public String backend() {
        return cluster.backend().name();
    }

    /**
     * Where a client of the test's own reaches a node: over the link from its region, which delays and can be cut.
     *
     * @param region one of the world's client regions
     * @param node from 0
     * @return {@code host:port}
     */
    public String address(String region, int node) {
        int client = ClientRegions.demand(region, topology().clients());
        if (node < 0 || node >= topology().nodes().size()) {
            throw new IllegalArgumentException("node " + node + " does not exist. The cluster has nodes 0 to "
                    + (topology().nodes().size() - 1) + ".");
        }
        if (cluster.addresses().isEmpty()) {
            throw new IllegalStateException("simulated nodes have no network addresses. Use cluster = \"processes\".");
        }
        InetSocketAddress address = cluster.addresses().get(client).get(node);
        return address.getHostString() + ":" + address.getPort();
    }

    /**
     * The node that runs a service of a Compose project, as the target of a fault.
     *
     * @throws IllegalArgumentException if the system has no such service
     */
    public Target.Node service(String name) {
        if (placement.service(name) instanceof Target.Node node) {
            return node;
        }
        throw new IllegalArgumentException("'" + name + "' is a supporting process, not a node. Use Target.service(\""
                + name + "\").");
    }

    /** Time since the run's origin, by which the run directory stamps. */
    public Duration now() {
        return Duration.ofNanos(cluster.now());
    }

    /** Lets this time go by. */
    public void advance(Duration time) {
        goingOn.run();
        cluster.advanceTo(cluster.now() + time.toNanos());
    }

    /**
     * Waits until the goal holds; it is tested after each event of a node and each acknowledged operation.
     *
     * @param atMost for so long
     * @return whether it holds
     */
    public boolean await(Duration atMost, Predicate<ClusterView> goal) {
        goingOn.run();
        return cluster.await(cluster.now() + atMost.toNanos(), goal);
    }

    /**
     * Waits until a majority recognises a leader; after a fault that took the leader away, until it recognises one of a later term.
     *
     * @return the leader
     * @throws AssertionError if there is none after max(10 s, 10 T_max)
     */
    public int awaitLeader() {
        if (cluster.view().isLeaderless()) {
            throw new IllegalStateException((takesLoads
                    ? "awaitLeader() does not apply to a leaderless system"
                    : "awaitLeader() cannot identify the leader of a custom service")
                    + ". Direct faults at Target.node(...) or a Target.Region instead.");
        }
        goingOn.run();
        if (!cluster.await(cluster.now() + cap, this::leads)) {
            throw new AssertionError("no " + (lostTerm == NOT_LOST ? "" : "new ") + "leader was elected within "
                    + Numbers.duration(cap) + ". Run directory: " + directory.toAbsolutePath());
        }
        return leader().orElseThrow();
    }

    private boolean leads(ClusterView view) {
        return view.recognisedLeader().isPresent() && view.recognisedTerm() > lostTerm;
    }

    /** Whether a leader has been seen since the latest one was taken away. */
    boolean leads() {
        return leads(cluster.view());
    }

    /** The leader that a majority recognises now. */
    public OptionalInt leader() {
        return cluster.view().recognisedLeader();
    }

    /** The nodes as their events up to now show them. */
    public ClusterView view() {
        return cluster.view();
    }

    /** Whether somebody leads, where somebody has to. */
    boolean isLed(ClusterView view) {
        return view.isLeaderless() || view.recognisedLeader().isPresent();
    }

    /** Whether Longhaul's clients speak to the nodes. */
    boolean takesLoads() {
        return takesLoads;
    }

    /** Most nanoseconds until somebody leads. */
    long cap() {
        return cap;
    }

    /** The leader of this term is taken away. */
    void lost(long term) {
        lostTerm = term;
    }

    /** Whoever was taken away is back. */
    void found() {
        lostTerm = NOT_LOST;
    }
}
