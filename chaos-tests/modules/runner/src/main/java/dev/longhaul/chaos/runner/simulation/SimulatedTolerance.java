package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.chaos.trial.ToleranceTrial;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a tolerance search on the built-in node in virtual time. */
public final class SimulatedTolerance {
    private static final double PROBE_RATE = 10;

    private SimulatedTolerance() {
    }

    /**
     * Measures one setting on the caller's thread. The same arguments give the same result.
     *
     * @param cell the timeouts and protections
     * @param measured the link delays and disk syncs of a real run, or {@link Measured#NOTHING}
     * @param clients whether they work; an idle cluster tolerates up to one heartbeat less, and shows no downtime
     * @param workload its rate changes how often a deposed leader wins again
     */
    public static Tolerance measure(World world, Measured measured, Cell cell, ElectionTimer timer, Clients clients,
            Workload workload, DisturbanceKind kind, long seed) {
        Streams random = new Streams(seed).named(cell.label() + " " + kind);
        Trials trials = new Trials(cell.timeouts(), world, clients).withWorkload(workload).timedBy(timer)
                .withProbes(PROBE_RATE);
        List<Injection> injections = new ArrayList<>();
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of(world.name(), measured));
                Cluster cluster = backend.cluster(world,
                        new NodeOptions(cell.timeouts(), cell.protection()).timedBy(timer), random.named("cluster"),
                        line -> {})) {
            new ToleranceTrial(trials, "t1", kind, ToleranceTrial.MAX_INJECTIONS, Long.MAX_VALUE,
                    line -> injections.add((Injection) line)).run(cluster, random);
        }
        return new Tolerance(kind, injections, true);
    }
}
