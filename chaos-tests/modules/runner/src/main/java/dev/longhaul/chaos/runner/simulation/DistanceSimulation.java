package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Simulates one setting with its topology stretched to a given RTT: the built-in node runs with the system's timers.
 *
 * @param own the topology before it is stretched
 * @param cell names the results, and has the system's own timeouts
 * @param syncs the disk syncs that a real run measured; empty for the usual ones
 * @param disturbances those whose tolerance to measure
 */
public record DistanceSimulation(World own, SystemChoice system, Cell cell, List<Long> syncs, Workload workload,
        List<DisturbanceKind> disturbances, long seed) {

    private static final long MONTH = TimeUnit.DAYS.toNanos(30);

    /**
     * How much is simulated at one RTT.
     *
     * @param failovers of each kind
     * @param heartbeats the length of the steady state, up to a month. Heartbeats are what takes CPU time.
     * @param elections this many end the steady state early
     * @param writes windows of writes under each leader
     * @param rotates whether the leader fails in each site in turn, and not wherever the last election has put it
     */
    public record Effort(List<TrialKind> kinds, List<NamedSchedule> schedules, int failovers, long heartbeats,
            int elections, int writes, boolean rotates) {}

    /** Returns the timeouts that the simulated nodes get. */
    public Timeouts timeouts() {
        return cell.yardstick() ? cell.timeouts() : system.simulated().nodeTimeouts(cell.timeouts());
    }

    /** @param rtt the longest RTT between two sites, in nanoseconds */
    public SimulatedCell at(long rtt, Effort effort) {
        World world = Distances.at(own, rtt);
        Cell played = new Cell(world.name(), timeouts(), cell.protection());
        ElectionTimer timer = system.simulated().timer();
        Measured disks = new Measured(new TreeMap<>(), syncs);
        Extent extent = new Extent(effort.kinds, effort.schedules, effort.failovers, effort.failovers, 0, 0.5,
                Clients.WORKING, Math.min(MONTH, effort.heartbeats * timeouts().heartbeat()), effort.elections,
                effort.writes, timer);
        List<Integer> rotation = effort.rotates ? rotation(world, timer) : List.of();
        Twin.Detailed result = Twin.inDetail(world, disks, played, extent, rotation, seed);
        List<Measurement.Injection> injections = new ArrayList<>();
        if (SimulatedCells.result(result.totals()).quiet().leaderlessShare() <= Quiet.LEADERLESS_LIMIT) {
            disturbances.forEach(kind -> injections.addAll(SimulatedTolerance
                    .measure(world, disks, played, timer, Clients.WORKING, workload, kind, seed).injections()));
        }
        Sample served = result.twoLeaders().served();
        return result.totals().at(new SimulatedCell.Distance(rtt, Distances.longest(own), result.twoLeaders().tested(),
                new SimulatedCell.Times(served.observed().boxed().toList(), served.censored().boxed().toList()),
                injections));
    }

    /** Returns the nodes that can keep the role of leader. */
    private List<Integer> rotation(World world, ElectionTimer timer) {
        return world.nodesWith(NodeRole.VOTER).stream()
                .filter(node -> timeouts().adaptive()
                        || world.commitBound(node) < timer.quorumTimeout(timeouts().min()))
                .toList();
    }
}
