package dev.longhaul.results.measure;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;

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
        Verdict verdict, boolean leaderless, FollowerTimer timer, Targets targets) {
    /** Creates a result without targets. */
    public CellResult(Cell cell, SortedMap<TrialKind, TrialCount> trials, Quiet quiet, List<Recovery> recoveries,
            List<SplitBrain> splitBrain, List<WriteLatency> writes, List<Availability> availability,
            List<TrafficRate> traffic, List<LostRegion> lostRegions, OptionalLong clockError, Optional<Twin> twin,
            Verdict verdict, boolean leaderless, FollowerTimer timer) {
        this(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions, clockError, twin,
                verdict, leaderless, timer, Targets.NONE);
    }

    /** Of nodes whose election timer is reset by each heartbeat. */
    public CellResult(Cell cell, SortedMap<TrialKind, TrialCount> trials, Quiet quiet, List<Recovery> recoveries,
            List<SplitBrain> splitBrain, List<WriteLatency> writes, List<Availability> availability,
            List<TrafficRate> traffic, List<LostRegion> lostRegions, OptionalLong clockError, Optional<Twin> twin,
            Verdict verdict, boolean leaderless) {
        this(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions, clockError, twin,
                verdict, leaderless, FollowerTimer.RESET);
    }

    /** Of a system that has leaders. */
    public CellResult(Cell cell, SortedMap<TrialKind, TrialCount> trials, Quiet quiet, List<Recovery> recoveries,
            List<SplitBrain> splitBrain, List<WriteLatency> writes, List<Availability> availability,
            List<TrafficRate> traffic, List<LostRegion> lostRegions, OptionalLong clockError, Optional<Twin> twin,
            Verdict verdict) {
        this(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions, clockError, twin,
                verdict, false);
    }

    /** Of losses of which is not known whose region they struck. */
    public CellResult(Cell cell, SortedMap<TrialKind, TrialCount> trials, Quiet quiet, List<Recovery> recoveries,
            List<SplitBrain> splitBrain, List<WriteLatency> writes, List<Availability> availability,
            List<TrafficRate> traffic, OptionalLong clockError, Optional<Twin> twin, Verdict verdict) {
        this(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, List.of(), clockError, twin,
                verdict);
    }

    /** The same cell judged so. */
    CellResult with(Verdict judged) {
        return new CellResult(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions,
                clockError, twin, judged, leaderless, timer, targets);
    }

    /** Returns the same results for nodes with another election timer. */
    public CellResult timedBy(FollowerTimer other) {
        return new CellResult(cell, trials, quiet, recoveries, splitBrain, writes, availability, traffic, lostRegions,
                clockError, twin, verdict, leaderless, other, targets);
    }

    /** Returns the longest leader pause that cannot cause an election, ns. */
    public long toleratedPause() {
        return timer.toleratedPause(cell.timeouts());
    }

    /** Whether nothing speaks against it but that it ran without protections: that shows what they are for, and nobody is to take it. */
    public boolean showsRisk() {
        return cell.protection().equals("none") && verdict.kind().usable();
    }

    /** Returns the time to leader of all leader kills and leader partitions. */
    public Sample timeToLeader() {
        return RealFindings.timeToLeader(this);
    }

    /** The recovery of a kind of trial, if it was measured. */
    public Optional<Recovery> recovery(TrialKind kind) {
        return recoveries.stream().filter(r -> r.kind() == kind).findFirst();
    }
}
