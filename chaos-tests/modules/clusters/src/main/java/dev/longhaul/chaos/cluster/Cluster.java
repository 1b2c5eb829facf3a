package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.application.ClientHost;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A running set of nodes over the links of a world, and the only clock that a trial sees. All times are ns since the run's origin.
 *
 * <p>One thread runs a cluster's trial; the methods are not to be called from two threads at once. Each may throw {@link ClusterFailure}
 * when a node ended without having been killed, or when the harness itself cannot go on.
 */
public interface Cluster extends AutoCloseable {
    /**
     * Starts all nodes of a cluster and waits until each has answered.
     *
     * @param backend where it runs; closing that closes the cluster, too
     * @param random of this cluster: delays, nodes, faults and clients each draw from a stream of their own
     * @param sink takes its lines from now on
     * @throws ClusterFailure if it could not be started; nothing of it is left then
     */
    static Cluster open(Backend backend, World world, NodeOptions options, Streams random, RunSink sink) {
        return backend.cluster(world, options, random, sink);
    }

    /** Now. */
    long now();

    /** Waits, or runs, until {@code time}; returns at once when that has passed. */
    void advanceTo(long time);

    /**
     * Waits, or runs, until the goal holds or {@code deadline} comes. The goal is tested at once, after each run event and after each
     * acknowledged operation of a load.
     *
     * @return whether it holds
     */
    boolean await(long deadline, Predicate<ClusterView> goal);

    /** The nodes as their events up to now show them. */
    ClusterView view();

    /** The nodes when the latest fault was aimed at them: {@link #apply} may have to wait before it begins. */
    ClusterView aimedAt();

    /** Carries a fault out and returns when it is in effect. {@link Fault.Restart} returns at once: await the node's {@code up}. */
    Effect apply(Fault fault);

    /**
     * Undoes a fault and verifies that by probe: killed nodes answer again, paused ones go on, cut pairs exchange messages. Idempotent.
     *
     * @return the effect with {@code healBegun} and {@code healed}; {@code healed} is 0 where it could not be verified
     */
    Effect heal(Effect effect);

    /**
     * Waits briefly until no other cluster is starting processes, if the heal of a fault will start some. The fault
     * goes on meanwhile, so call it only if no figure depends on the fault's length. {@link #heal} itself never waits.
     */
    default void awaitTurnToHeal(Effect effect) {
    }

    /**
     * Does what whoever runs the system has to do after a fault or after its end, and records that; returns when it is done. Nothing where the
     * system does all by itself.
     *
     * @return what was not done, and why; empty if all was
     */
    default Optional<Reason> attend(Effect fault, ManualStep.Purpose purpose) {
        return Optional.empty();
    }

    /**
     * After a fault that is over: holds what was read of who leads to what the nodes themselves say.
     *
     * @throws RuntimeException if it cannot be believed
     */
    default void compareLeaders() {
    }

    /** Whether the system relies on an operator to return from this fault. */
    default boolean needsOperator(Effect fault) {
        return false;
    }

    /** The nodes that run and do not vote yet, for they began without data. Where one of them is needed for a majority there is none. */
    default List<Integer> notVotingYet() {
        return List.of();
    }

    /** Whether a fault costs nobody anything: trials may then repeat one whose moment was not exact, and cut nodes off so that another leads. */
    default boolean faultsAreCheap() {
        return true;
    }

    /** Whether a partition drops real packets, so that TCP backs off and a recovery takes longer after a long fault. */
    default boolean dropsPackets() {
        return false;
    }

    /** Whether a TCP connection between two nodes is known to be waiting for its retransmission timer. */
    default boolean retransmits() {
        return false;
    }

    /** Waits until the supporting processes pass their health checks. At the deadline, describes one that fails. */
    default Optional<Reason> awaitHealthy(long deadline) {
        return Optional.empty();
    }

    /** Empty if the system does not place its supporting processes. */
    default Optional<CompanionPlacement> placement() {
        return Optional.empty();
    }

    /** Until {@link #awaitSteady}, a heal does not wait for a restarted node to return to its normal timeouts. */
    default void deferSteady() {
    }

    /** Waits until every node is up and uses its normal timeouts, and returns whether that happened in time. */
    default boolean awaitSteady() {
        return true;
    }

    /** Suspends the warm-up of the run's pre-started processes until the next calibration, or for {@code nanos}. */
    default void suspendSpares(long nanos) {
    }

    /** Returns whether a restart of this node would now wait for a pre-started process to warm up. */
    default boolean lacksSpare(int node) {
        return false;
    }

    /** Asks whoever leads to hand its leadership to a node; whether anybody was asked. Await what comes of it. */
    default boolean handOver(int node) {
        return false;
    }

    /** The cluster's fill, and the means to move it; empty if the cluster has none. */
    default Optional<FilledCluster> filled() {
        return Optional.empty();
    }

    /** Empty unless Longhaul has started the cluster from a product's descriptor or a Compose file. */
    default Optional<NodeControl> control() {
        return Optional.empty();
    }

    /** Starts open-loop clients, one in each client region of the world. */
    Load start(Workload workload);

    /** The cluster's probes; empty if it supports none. */
    default Optional<Probes> probes() {
        return Optional.empty();
    }

    /** Returns the probes if they are running, without creating them. */
    default Optional<Probes> runningProbes() {
        return probes().filter(Probes::isRunning);
    }

    /** Sets up named operations, and returns what their clients need; empty if the cluster takes no real load. */
    default Optional<ClientHost> clientHost(List<String> operations, long rateCap) {
        return Optional.empty();
    }

    /** Returns true once for a cluster that Longhaul has just formed, and whose replicas may not be in sync yet. */
    default boolean takeUnsettled() {
        return false;
    }

    /**
     * Begins to use, at each node, what can be withdrawn from people; empty where that cannot be tried.
     *
     * @param name unique in the run
     */
    default Optional<Withdrawals> withdrawals(String name) {
        return Optional.empty();
    }

    /**
     * Where each client of the world reaches each node, over a link of its own; by client and node. Empty in virtual time, where nothing has an address.
     */
    default List<List<InetSocketAddress>> addresses() {
        return List.of();
    }

    /** The nodes through which a client's request can reach a node: the node itself, or else a load balancer. */
    default List<Integer> entries(int client, int node) {
        return List.of(node);
    }

    /** The container whose network namespace is a client region's; empty unless the links carry packets. */
    default Optional<String> clientContainer(int client) {
        return Optional.empty();
    }

    /** The {@code HOST:PORT} of a node for a program in a {@link #clientContainer}. */
    default Optional<String> addressInRegion(int node) {
        return Optional.empty();
    }

    /** See {@link Deployment#secrets()}. */
    default Map<String, String> secrets() {
        return Map.of();
    }

    /** Measures the round trip of each pair of nodes against what is configured; pairs with a node down or a link cut are left out. */
    Calibration calibrate();

    /** The faults that {@link #apply} can carry out. */
    Set<FaultKind> supports();

    /** The last lines that a node printed, without secrets; empty where nothing is known of them. */
    default String printed(int node) {
        return "";
    }

    /** With what a node of another system last ended by itself, and what it printed before; empty if it never did. */
    default Reason lastWords(int node) {
        return Reason.NONE;
    }

    /** Messages and bytes sent from each node to each other since the cluster's start, over all lives of the nodes; empty where that is not known. */
    List<Traffic> traffic();

    /** Takes what the trial is waiting for. Nobody waits for virtual time, so the default forgets it. */
    default Activity activity() {
        return new Activity();
    }

    /** From now on lines carry this trial; empty for none. */
    void trial(String name);

    /** Everything that a fault can hit: the nodes, and then the supporting processes. */
    default List<ServiceInstance> instances() {
        return ServiceInstance.of(world().nodes(), List.of(), List.of());
    }

    /** The nodes and supporting processes that a fault has hit. */
    default List<ServiceInstance> hitBy(Effect effect) {
        return effect.nodes().stream().map(instances()::get).toList();
    }

    /**
     * Multiplies the delays between sites, as they were at the start, by a factor. No fault may be active.
     *
     * @throws ClusterFailure if Longhaul does not emulate the cluster's links
     */
    default void stretch(double factor) {
        throw new ClusterFailure("the links of cluster " + id() + " cannot change their delays");
    }

    /** The world it runs in. */
    World world();

    /** Its name in the run, for example {@code c3}. */
    String id();

    /** Where it runs. */
    Backend backend();

    /** Ends all of it; nothing is left. Idempotent. */
    @Override
    void close();
}
