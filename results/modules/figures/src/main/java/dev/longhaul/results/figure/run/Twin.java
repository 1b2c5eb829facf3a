package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.Difference.Figure;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;

/**
 * The simulated twin of a cell, measured: what real trials are too few for. Times in ns.
 *
 * @param seed of its streams
 * @param losses one a kind of trial
 * @param lostRegions whether writes went on, one for each region whose leader was lost while clients were writing
 * @param elections of its quiet time
 * @param campaigns terms of the quiet time in which somebody became Candidate
 * @param spurious those of the elections whose leader was up and connected to a majority
 * @param failedRounds terms of the quiet time that elected nobody
 * @param leaderless part of the quiet time without a leader with a recognised majority
 * @param leaderlessShare of the quiet time, 0 to 1; 0 where there was none
 * @param open elections open at its end
 * @param episodes slow episodes of links that began in it
 * @param events that were simulated
 * @param wall what it took on a real clock
 * @param broken invariants of the simulator that did not hold
 * @param agreement the twin ("after") over the real trials ("before"): per kind of trial the medians, then the means of time-to-leader, then
 *            the elections of quiet operation; a figure that one of them has not is left out
 */
public record Twin(long seed, List<Loss> losses, List<LostRegion> lostRegions, Rate elections, Rate campaigns,
        Rate spurious, long failedRounds,
        long leaderless, double leaderlessShare, int open, long episodes, long events, long wall,
        int broken, List<Difference> agreement) {
    /** Least simulated quiet time for a verdict of "fits", ns: four days without an event bound their rate below one a day. */
    public static final long LEAST_QUIET = 4L * 24 * 3600 * 1_000_000_000;
    /** As many elections make their rate known well enough, however short the time. */
    public static final int ENOUGH_ELECTIONS = 400;
    private static final double YEAR = 365.25 * 24 * 3600e9;

    /**
     * Losing the leader in one way.
     *
     * @param cap where the censored ones ended
     * @param firstWriteP99 of the client region that waited longest; 0: not known
     * @param dualLeaders intervals with two leaders of different terms
     * @param dualLongest longest of these; 0 without any
     * @param sameTerm intervals with two leaders of one term: violations
     */
    public record Loss(TrialKind kind, Sample timeToLeader, long cap, long firstWriteP99, int dualLeaders,
            long dualLongest, int sameTerm) {}

    public Twin {
        losses = List.copyOf(losses);
        lostRegions = List.copyOf(lostRegions);
        agreement = List.copyOf(agreement);
    }

    /** Quiet time, ns. */
    public long quiet() {
        return elections.nanos();
    }

    /** The simulated failovers of a kind, if there were any. */
    public Optional<Loss> loss(TrialKind kind) {
        return losses.stream().filter(l -> l.kind() == kind && !l.timeToLeader().isEmpty()).findFirst();
    }

    /** Kinds of trials in which two nodes led one term at once, and invariants of the simulator that did not hold. */
    public int violations() {
        return broken + (int) losses.stream().filter(l -> l.sameTerm() > 0).count();
    }

    /** Whether its quiet time says enough for a verdict. */
    public boolean longEnough() {
        return quiet() >= LEAST_QUIET || elections.events() >= ENOUGH_ELECTIONS;
    }

    /** Losses of a node, where nobody leads: there, they and not the quiet time say enough for a verdict. */
    public int lostNodes() {
        return lostRegions.stream().mapToInt(LostRegion::losses).sum();
    }

    /** Time without a leader in a year at this share, ns. */
    public double leaderlessPerYear() {
        return quiet() == 0 ? Double.NaN : leaderlessShare * YEAR;
    }

    /** Whether the real trials tell it from themselves by more than chance, all figures considered: then it decides nothing. */
    public boolean disagrees() {
        int compared = (int) agreement.stream().filter(d -> !d.ratio().equals(Interval.UNKNOWN)).count();
        return agreement.stream().anyMatch(d -> d.differsAmong(compared));
    }

    /** How a figure agrees; {@code about} is the kind of trial in small letters, or empty. */
    public Optional<Difference> agreement(Figure figure, String about) {
        return agreement.stream().filter(d -> d.figure() == figure && d.about().equals(about)).findFirst();
    }
}
