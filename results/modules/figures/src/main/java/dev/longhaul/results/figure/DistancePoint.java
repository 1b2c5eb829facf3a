package dev.longhaul.results.figure;

import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The figures of one configuration at one distance. Times are in nanoseconds.
 *
 * @param rtt the longest RTT between two sites
 * @param simulated whether it comes from a bulk simulation, and not from a run's trials
 * @param silence the length of a leader silence that causes an election
 * @param forecast the elections a month that the topology's disturbances would cause
 * @param stop the leader failures after which writes did not resume
 */
public record DistancePoint(long rtt, boolean simulated, FigureSet figures, Estimate silence, Estimate forecast,
        FigureValue splitBrain, Optional<WriteStop> stop) {

    private static final double HOURS_PER_MONTH = 30 * 24;
    private static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);

    /** Returns the point of a run's trials. */
    public static DistancePoint measured(long rtt, FigureSet figures) {
        // The run's own figure may come from its simulation, but a dot stands for trials.
        List<Tolerance> tolerances = figures.tolerances().real();
        Estimate forecast = figures.forecast().filter(one -> !tolerances.isEmpty())
                .map(one -> one.elections(Forecast.MONTH)).orElse(Estimate.NONE);
        return new DistancePoint(rtt, false, figures, silence(tolerances), forecast, figures.get(Figures.SPLIT_BRAIN),
                WriteStop.of(figures.result()));
    }

    private static Estimate silence(List<Tolerance> tolerances) {
        return tolerances.stream().filter(one -> one.kind() == DisturbanceKind.SILENCE).findFirst()
                .map(Tolerance::estimate).orElse(Estimate.NONE);
    }

    /** @param topology with the disturbances. The first release stored no distance, so there it gives that too. */
    public static DistancePoint simulated(SimulatedCell cell, WorldRecord topology) {
        FigureSet figures = new SweepFigures(cell).figures();
        if (cell.distance().isEmpty()) {
            return new DistancePoint(longestRtt(topology), true, figures, Estimate.NONE, Estimate.NONE,
                    FigureValue.NONE, WriteStop.of(figures.result()));
        }
        SimulatedCell.Distance distance = cell.distance().get();
        List<Tolerance> tolerances = tolerances(distance);
        Estimate forecast = Forecast.of(topology, tolerances, figures::writeDowntime, false)
                .map(one -> one.elections(Forecast.MONTH)).orElse(Estimate.NONE);
        Sample served = Sample.of(distance.splitBrain().observed().stream().mapToLong(Long::longValue),
                distance.splitBrain().censored().stream().mapToLong(Long::longValue));
        return new DistancePoint(distance.rtt(), true, figures, silence(tolerances), forecast,
                distance.tested() == 0 ? FigureValue.NONE : FigureValue.of(served, distance.tested()),
                WriteStop.of(figures.result()));
    }

    static List<Tolerance> tolerances(SimulatedCell.Distance distance) {
        return distance.injections().stream()
                .collect(Collectors.groupingBy(Measurement.Injection::disturbance, TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(kind -> new Tolerance(kind.getKey(), kind.getValue(), true)).toList();
    }

    /**
     * Returns this point with the cause of its {@link #stop()}, if the timers show it.
     *
     * @param topology at this point's distance
     */
    public DistancePoint explainedBy(Cell cell, WorldRecord topology, FollowerTimer timer) {
        return new DistancePoint(rtt, simulated, figures, silence, forecast, splitBrain,
                stop.map(one -> one.explainedBy(cell, topology, timer)));
    }

    /** Returns the longest RTT between two nodes, or between a client and a node. */
    public static long longestRtt(WorldRecord topology) {
        long clients = topology.clientLinks().stream().mapToLong(link -> link.there() + link.back()).max().orElse(0);
        return Math.max(clients, RoundTrips.betweenNodes(topology).longest());
    }

    /** Returns the time to leader after leader partitions, or after kills too if wanted or if there are no others. */
    public Sample timeToLeader(boolean withKills) {
        Sample partitions = figures.get(Figures.timeToLeader(TrialKind.CUT_OFF)).times();
        return withKills || partitions.isEmpty() ? figures.get(Figures.TIME_TO_LEADER).times() : partitions;
    }

    /** Returns the {@link #stop()} of a simulation. Its time to leader ends with a leader that does not last. */
    public Optional<WriteStop> simulatedStop() {
        return simulated ? stop : Optional.empty();
    }

    /** Returns whether a failover was measured, but only its clients could show it. */
    public boolean hidesLeader() {
        return figures.result().leaderless() && timeToLeader(true).isEmpty() && !downtime().isEmpty();
    }

    /** Returns the write downtime after leader partitions, or else after kills. */
    public Sample downtime() {
        Sample partitions = figures.writeDowntime(TrialKind.CUT_OFF);
        return partitions.isEmpty() ? figures.writeDowntime(TrialKind.KILL) : partitions;
    }

    public Quiet steadyState() {
        return figures.result().quiet();
    }

    /** Returns the elections without a fault, and the time observed. No stall of the host explains any of them. */
    public Rate elections() {
        return simulated ? steadyState().elections() : steadyState().spurious();
    }

    /** Returns the same as a number a month. */
    public Estimate steadyElections() {
        return Estimate.of(elections(), HOURS_PER_MONTH);
    }

    /** Returns the sites that a kill, a partition or a region loss hit. */
    public List<String> lostSites() {
        if (simulated) {
            return figures.result().lostRegions().stream().map(LostRegion::region).toList();
        }
        List<String> sites = figures.topology().orElseThrow().nodes();
        return losses().flatMap(List::stream).map(sites::get).distinct().sorted().toList();
    }

    /**
     * Returns the site whose loss leaves the longest RTT to a quorum, if the trials hit only others. Without a visible
     * leader, or with a database behind the nodes, the quorum of the nodes is not what counts.
     */
    public Optional<String> untestedSite() {
        if (simulated || figures.result().leaderless() || losses().findAny().isEmpty()) {
            return Optional.empty();
        }
        WorldRecord topology = figures.topology().orElseThrow();
        QuorumRtts rtts = new QuorumRtts(topology);
        if (!topology.supportLinks().isEmpty() || losses().anyMatch(rtts::isWorst)) {
            return Optional.empty();
        }
        return rtts.worstLeaders().stream().findFirst().map(topology.nodes()::get);
    }

    private Stream<List<Integer>> losses() {
        return figures.trials().filter(one -> LOSSES.contains(one.trial().kind())).flatMap(one -> one.fault().stream())
                .map(FaultRecord::nodes);
    }

    /** Returns whether the cluster had a leader for enough of its steady state to be usable. */
    public boolean hasLeader() {
        return steadyState().leaderlessShare() <= Quiet.LEADERLESS_LIMIT;
    }

    /** Returns the latency of the writes between the same client site and leader site as in another measurement. */
    public Sample writes(WriteLatency route) {
        return figures.writeLatencies().stream()
                .filter(one -> one.client().equals(route.client()) && one.leader().equals(route.leader()))
                .map(WriteLatency::latency).findFirst().orElse(Sample.EMPTY);
    }
}
