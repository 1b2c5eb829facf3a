package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.LinkTrouble;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The figures of one system in a topology whose regions are all the same RTT apart. Samples are in nanoseconds.
 *
 * @param rtt in milliseconds
 * @param real measured on real nodes, not simulated
 * @param elections in steady state
 * @param leaderless the share of steady state without a leader
 * @param localWrites write latency for clients in the leader's region
 * @param remoteWrites write latency for clients in the other regions
 * @param downtime write downtime after a leader kill
 * @param paused leader pauses that triggered an election
 * @param degraded for each level of packet loss or slow links, the minutes in which an election began
 */
public record RttFigures(double rtt, boolean real, Rate elections, double leaderless, Sample localWrites,
        Sample remoteWrites, Sample downtime, Proportion paused, SortedMap<LinkTrouble, Proportion> degraded) {
    private static final double MILLISECOND = 1e6;
    private static final double HOURS_PER_MONTH = 30 * 24;

    public static RttFigures simulated(SimulatedCell cell, List<WorldRecord> topologies) {
        SweepFigures figures = new SweepFigures(cell);
        SortedMap<LinkTrouble, Proportion> degraded = new TreeMap<>();
        figures.disturbances()
                .forEach(one -> LinkTrouble.of(one.fault()).ifPresent(level -> degraded.put(level, one.elected())));
        Proportion paused = figures.disturbances().stream().filter(one -> LinkTrouble.of(one.fault()).isEmpty())
                .map(Disturbance::elected).findFirst().orElse(Proportion.of(0, 0));
        CellResult result = figures.result();
        return new RttFigures(rtt(result, topologies), false, result.quiet().elections(),
                result.quiet().leaderlessShare(), writes(result, true), writes(result, false),
                figures.figures().writeDowntime(TrialKind.KILL), paused, degraded);
    }

    /** Write downtime is the figure that the run's own report shows. */
    public static RttFigures real(FigureSet figures, List<WorldRecord> topologies) {
        CellResult result = figures.result();
        return new RttFigures(rtt(result, topologies), true, result.quiet().elections(),
                result.quiet().leaderlessShare(), writes(result, true), writes(result, false),
                figures.writeDowntime(TrialKind.KILL), Proportion.of(0, 0), new TreeMap<>());
    }

    private static Sample writes(CellResult result, boolean local) {
        return result.writes().stream().filter(pair -> pair.led() && pair.client().equals(pair.leader()) == local)
                .map(WriteLatency::latency).reduce(Sample.EMPTY, Sample::plus);
    }

    private static double rtt(CellResult result, List<WorldRecord> topologies) {
        return topologies.stream().filter(topology -> topology.name().equals(result.cell().world())).findFirst()
                .orElseThrow().links().stream()
                .filter(link -> link.from() == 0 && link.to() == 1 || link.from() == 1 && link.to() == 0)
                .mapToLong(LinkRecord::delay).sum() / MILLISECOND;
    }

    /** Returns whether nothing was measured, for example because the system did not start. */
    public boolean isEmpty() {
        return elections.nanos() == 0 && localWrites.isEmpty() && remoteWrites.isEmpty() && downtime.isEmpty();
    }

    /** Returns whether the cluster had a leader for enough of the time to be usable. */
    public boolean hasLeader() {
        return leaderless <= Quiet.LEADERLESS_LIMIT;
    }

    /** Returns whether one leader lasted through all of steady state. */
    public boolean stable() {
        return hasLeader() && elections.events() == 0;
    }

    public Estimate electionsPerMonth() {
        return Estimate.of(elections, HOURS_PER_MONTH);
    }
}
