package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Everything measured of one cell; lists are in a fixed order and empty where nothing was measured.
 *
 * @param lostRegions whether writes went on, one for each region whose leader was lost while clients were writing
 * @param clockError the stamps of a node are exact to this, ns: the largest error of the offset of its clock; empty where the nodes' clock is
 *            the harness's, so that there is none
 * @param twin its simulated twin, if one ran
 * @param leaderless whether no node of its system ever leads: all that is about leaders is empty, and the nodes were hit one after the other
 * @param timer the election timer of its nodes
 * @param targets the figures by node, service and region
 */
public record CellResult(Cell cell, SortedMap<TrialKind, TrialCount> trials, Quiet quiet, List<Recovery> recoveries,
        List<SplitBrain> splitBrain, List<WriteLatency> writes, List<Availability> availability,
        List<TrafficRate> traffic, List<LostRegion> lostRegions, OptionalLong clockError, Optional<Twin> twin,
        Context context, boolean leaderless, FollowerTimer timer, Targets targets) {
    /**
     * What the figures must be read against.
     *
     * @param writes the write latencies of the system in this topology, over all its configurations
     * @param replacement the most nanoseconds that a failover takes if its first election succeeds
     * @param violations of safety, in the trials
     * @param simulated whether the trials ran in virtual time
     */
    public record Context(WorldWrites writes, long replacement, int violations, boolean simulated) {}

    /** Returns the same results for nodes with another election timer. */
    public CellResult timedBy(FollowerTimer other) {
        return new CellResult(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions,
                clockError, twin, context, leaderless, other, targets);
    }

    /** Returns the longest leader pause that cannot cause an election, ns. */
    public long toleratedPause() {
        return timer.toleratedPause(cell.timeouts());
    }

    /** Returns the time to leader of all leader kills and leader partitions. */
    public Sample timeToLeader() {
        return Stream.of(TrialKind.KILL, TrialKind.CUT_OFF).flatMap(kind -> recovery(kind).stream())
                .map(Recovery::timeToLeader).reduce(Sample.EMPTY, Sample::plus);
    }

    /** The recovery of a kind of trial, if it was measured. */
    public Optional<Recovery> recovery(TrialKind kind) {
        return recoveries.stream().filter(r -> r.kind() == kind).findFirst();
    }
}
