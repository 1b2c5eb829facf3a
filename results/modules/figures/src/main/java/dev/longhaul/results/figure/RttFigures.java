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
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The figures of one system at one distance, for the tables of {@code longhaul distance}. Samples are in nanoseconds.
 *
 * @param rtt the longest one, in milliseconds
 * @param real measured on real nodes, not simulated
 * @param elections in steady state
 * @param leaderless the share of steady state without a leader
 * @param localWrites write latency for clients in the leader's region
 * @param remoteWrites write latency for clients in the other regions
 * @param downtime write downtime after a leader failure
 * @param paused leader pauses that triggered an election
 * @param degraded for each level of packet loss or slow links, the minutes in which an election began
 * @param stop the leader failures after which writes did not resume
 */
public record RttFigures(double rtt, boolean real, Rate elections, double leaderless, Sample localWrites,
        Sample remoteWrites, Sample downtime, Proportion paused, SortedMap<LinkTrouble, Proportion> degraded,
        Optional<WriteStop> stop) {
    private static final double MILLISECOND = 1e6;
    private static final double HOURS_PER_MONTH = 30 * 24;

    /** @param point the figures of the same cell */
    public static RttFigures simulated(SimulatedCell cell, DistancePoint point) {
        List<Disturbance> disturbances = new SweepFigures(cell).disturbances();
        SortedMap<LinkTrouble, Proportion> degraded = new TreeMap<>();
        disturbances.forEach(one -> LinkTrouble.of(one.fault()).ifPresent(level -> degraded.put(level, one.elected())));
        Proportion paused = disturbances.stream().filter(one -> LinkTrouble.of(one.fault()).isEmpty())
                .map(Disturbance::elected).findFirst().orElse(Proportion.of(0, 0));
        return of(point, paused, degraded);
    }

    public static RttFigures real(DistancePoint point) {
        return of(point, Proportion.of(0, 0), new TreeMap<>());
    }

    private static RttFigures of(DistancePoint point, Proportion paused, SortedMap<LinkTrouble, Proportion> degraded) {
        CellResult result = point.figures().result();
        // A simulated partition ends with the first write of any client, so it only bounds the others' downtime.
        Sample afterKills = point.figures().writeDowntime(TrialKind.KILL);
        Sample downtime = point.simulated() && !afterKills.isEmpty() ? afterKills : point.downtime();
        return new RttFigures(point.rtt() / MILLISECOND, !point.simulated(), point.elections(),
                result.quiet().leaderlessShare(), writes(result, true), writes(result, false), downtime, paused,
                degraded, point.stop());
    }

    private static Sample writes(CellResult result, boolean local) {
        return result.writes().stream().filter(pair -> pair.led() && pair.client().equals(pair.leader()) == local)
                .map(WriteLatency::latency).reduce(Sample.EMPTY, Sample::plus);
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

    /** Returns whether writes usually resumed, whichever site the failed leader was in. */
    public boolean resumes() {
        return stop.filter(WriteStop::isUsual).isEmpty();
    }

    public Estimate electionsPerMonth() {
        return Estimate.of(elections, HOURS_PER_MONTH);
    }
}
