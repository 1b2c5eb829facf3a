package dev.longhaul.chaos.cluster.simulated;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.Simulated;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.BackendDescription;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/** Clusters in virtual time: one begins where the one before it ended, so that a run's lines are in order. Used by one thread. */
public final class SimulatedBackend implements Backend {
    public static final String NAME = SIMULATED;
    private static final BackendDescription DESCRIPTION = new BackendDescription(BackendDescription.Kind.SIMULATED,
            "simulation", "in simulation", "The node’s code ran in a simulation of time, network and disks. The same"
                    + " seed gives exactly the same figures.",
            List.of());

    private final IntFunction<List<Invariant>> invariants;
    private final Map<String, Measured> measured;
    /** The scheduler reads the time while a cluster opens or closes on another thread. */
    private final List<SimulatedCluster> open = new CopyOnWriteArrayList<>();
    private final String reason;
    private long now;
    private long events;
    private int clusters;

    /** See {@link Backend#simulated(IntFunction, Map, int)}. */
    public SimulatedBackend(IntFunction<List<Invariant>> invariants, Map<String, Measured> measured, int clusters) {
        this(invariants, measured, clusters, "as requested");
    }

    /** @param reason why the run is simulated */
    public SimulatedBackend(IntFunction<List<Invariant>> invariants, Map<String, Measured> measured, int clusters,
            String reason) {
        this.reason = reason;
        this.invariants = invariants;
        this.measured = measured;
        this.clusters = clusters;
    }

    Measured measured(World world) {
        return measured.getOrDefault(world.name(), Measured.NOTHING);
    }

    List<Invariant> invariants(int nodes) {
        return invariants.apply(nodes);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public BackendDescription description() {
        return DESCRIPTION;
    }

    @Override
    public String reason() {
        return reason;
    }

    @Override
    public Map<String, String> facts() {
        return new TreeMap<>(SimulatedCluster.facts(measured.values()));
    }

    @Override
    public long now() {
        return open.stream().mapToLong(SimulatedCluster::now).max().orElse(now);
    }

    @Override
    public void goOn(long time, int taken) {
        now = time;
        clusters = taken;
    }

    @Override
    public long deadline(long budget) {
        return Long.MAX_VALUE;
    }

    @Override
    public String links(boolean own) {
        return "simulated";
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        if (names.equals(List.of(ImageNames.NODE))) {
            return new Images.Image("", "", List.of());
        }
        throw new ClusterFailure("only the built-in node can be simulated. Use the 'containers' backend for other"
                + " systems.");
    }

    @Override
    public long events() {
        return events + open.stream().mapToLong(SimulatedCluster::events).sum();
    }

    @Override
    public boolean sideBySide() {
        return false;
    }

    @Override
    public Set<FaultKind> supports() {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind -> kind.needsPackets() || kind.needsProduct());
        return Collections.unmodifiableSet(kinds);
    }

    @Override
    public Cluster cluster(World world, NodeOptions options, Streams random, RunSink sink) {
        return start(world, new RaftNodes(options), random, sink);
    }

    private Cluster start(World world, SimulatedNodes nodes, Streams random, RunSink sink) {
        Capability.refusalWithoutPackets(world).ifPresent(why -> {
            throw new ClusterFailure(why);
        });
        SimulatedCluster cluster = new SimulatedCluster(this, "c" + ++clusters, now(), world, nodes, random, sink);
        open.add(cluster);
        try {
            cluster.start();
        } catch (RuntimeException failed) {
            cluster.close();
            throw failed;
        }
        return cluster;
    }

    @Override
    public Cluster cluster(World world, SystemUnderTest system, NodeOptions options, Streams random, RunSink sink) {
        system.requireRoles(world);
        Simulated nodes = system.simulated().orElseThrow(() -> new ClusterFailure(
                system.name() + " cannot be simulated. Use --cluster=containers."));
        return start(world, new PaxosNodes(nodes), random, sink);
    }

    void closed(SimulatedCluster cluster) {
        now = Math.max(now, cluster.now());
        events += cluster.events();
        open.remove(cluster);
    }

    @Override
    public void close() {
        List.copyOf(open).forEach(SimulatedCluster::close);
    }

    @Override
    public void abort() {
        // Nothing outlives the process, and only the thread that runs a simulation may close it.
    }
}
