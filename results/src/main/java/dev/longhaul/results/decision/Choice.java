package dev.longhaul.results.decision;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Targets;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What can be chosen in a world, with its figures.
 *
 * @param cell all else that was measured of it
 * @param interruptions what the loss of a node, or a region, cost the clients of each region
 * @param outages one for each trial that lost the active node and tells how long nobody was served
 * @param gaps per fault and client region
 * @param returns how long the clients of a lost region waited after its return, per region
 * @param withdrawn per thing and client region; empty where nothing was withdrawn
 * @param contradictions answers to clients that no correct system gives, lost writes left out
 * @param seenToLead whether any of its nodes ever was; if not, nothing can be said of leaders
 */
public record Choice(CellResult cell, Effort effort, Interruptions interruptions, List<Outage> outages,
        List<Gap> gaps, List<Gap> returns, Lost lost, List<Withdrawn> withdrawn, long contradictions,
        boolean seenToLead) {
    /** Whether a limit is kept. */
    public enum Status {
        /** In every trial. */
        KEPT,
        /** Not in every trial. */
        MISSED,
        /** Not measured, or not long enough. */
        OPEN
    }

    public Choice {
        outages = List.copyOf(outages);
        gaps = List.copyOf(gaps);
        returns = List.copyOf(returns);
        withdrawn = List.copyOf(withdrawn);
    }

    /**
     * Of the regions that a majority could serve, the one that waited longest for its first write, or read, after this fault. Where nobody leads, nodes
     * were hit one after the other: then it is that of the worst of them.
     */
    public Optional<Gap> worst(TrialKind fault, boolean writes) {
        return cell.leaderless()
                ? interruptions.worst(fault, writes).map(Interruptions.Worst::gap)
                : longest(served(fault), writes);
    }

    /**
     * How long clients could not write, or read, after this fault: one time for each trial, that of the region that waited longest in it. A fixed region
     * would lack the trials in which it was cut off itself. Where nobody leads, the trials are those of the worst node.
     */
    public Optional<Sample> downtime(TrialKind fault, boolean writes) {
        return cell.targets().worstTarget(fault, writes).map(Targets.TargetDowntime::times)
                .or(() -> Optional.of(interruptions.downtime(fault, writes, cell.leaderless()))
                        .filter(times -> !times.isEmpty()))
                .or(() -> worst(fault, writes).map(gap -> sample(gap, writes)));
    }

    /** Of the regions that were lost and returned, the one whose clients then waited longest for their first write, or read. */
    public Optional<Gap> returned(boolean writes) {
        return longest(returns.stream(), writes);
    }

    static Optional<Gap> longest(Stream<Gap> gaps, boolean writes) {
        return gaps.filter(gap -> !sample(gap, writes).isEmpty())
                .max(Comparator.comparingLong(gap -> sample(gap, writes).median().orElseThrow().value()));
    }

    /** The times of a gap until the first write, or read. */
    public static Sample sample(Gap gap, boolean writes) {
        return writes ? gap.writes() : gap.reads();
    }

    /** Whether every region that could be served was served in time after this fault, in every trial. */
    public Status service(TrialKind fault, Goals goals) {
        Status proven = within(service(fault).reduce(Sample.EMPTY, Sample::plus), goals.service());
        boolean sure = served(fault).allMatch(gap -> Stream.of(gap.writes(), gap.reads())
                .allMatch(times -> times.longest() + gap.late() <= goals.service()));
        return proven == Status.KEPT && !sure ? Status.OPEN : proven;
    }

    /** The trials behind {@link #service(TrialKind, Goals)}. */
    public List<Outage> outages(TrialKind fault) {
        return outages.stream().filter(outage -> outage.fault() == fault).toList();
    }

    /** The gaps of the regions that a majority could serve. */
    public Stream<Gap> served(TrialKind fault) {
        return gaps.stream().filter(gap -> gap.fault() == fault && !gap.apart());
    }

    /** The times until the first write and the first read, of each region that could be served. */
    public Stream<Sample> service(TrialKind fault) {
        return served(fault).flatMap(gap -> Stream.of(gap.writes(), gap.reads()));
    }

    /** Whether no more acknowledged writes are gone than may be. */
    public Status loss(Goals goals) {
        if (lost.writes() > 0 && (goals.loss() == 0 || lost.reach() > goals.loss())) {
            return Status.MISSED;
        }
        boolean tested = lost.writes() > 0 || lost.examined() > 0 && lost.failures() > 0;
        return tested && lost.coverage().openTrials() == 0 ? Status.KEPT : Status.OPEN;
    }

    /** What counts against the limit: clients get a node's own copy only if they ask for it. */
    public List<Withdrawn> judged() {
        return withdrawn.stream().filter(one -> !one.optional()).toList();
    }

    /** Whether what was withdrawn was refused in time, in every region, cut off or not. */
    public Status revocation(Goals goals) {
        return within(judged().stream().map(Withdrawn::honoured).reduce(Sample.EMPTY, Sample::plus),
                goals.revocation());
    }

    /** How many withdrawals are behind {@link #revocation}: of what was tried least often. */
    public int withdrawals() {
        return revocations().stream().mapToInt(Sample::n).min().orElse(0);
    }

    /** Returns one sample for each situation that was tried, with the longest revocation delay of each trial. */
    public List<Sample> revocations() {
        return Stream.of(Withdrawn.Meanwhile.values())
                .map(situation -> judged().stream().filter(one -> one.meanwhile() == situation)
                        .map(Withdrawn::honoured).reduce(Sample.EMPTY, Sample::plus).longestOfEachTrial())
                .filter(delays -> !delays.isEmpty()).toList();
    }

    private static Status within(Sample sample, long limit) {
        if (LongStream.concat(sample.observed(), sample.censored()).anyMatch(time -> time > limit)) {
            return Status.MISSED;
        }
        return sample.isEmpty() || sample.censoredCount() > 0 ? Status.OPEN : Status.KEPT;
    }

    /** Whether a limit was not kept in some trial. */
    public boolean misses(Goals goals) {
        return Stream.of(service(TrialKind.KILL, goals), service(TrialKind.CUT_OFF, goals),
                service(TrialKind.REGION_LOSS, goals), loss(goals), revocation(goals)).anyMatch(Status.MISSED::equals);
    }

    /** Whether it was back in time each time its active node died, and nothing else that was measured speaks against it. */
    public boolean acceptable(Goals goals) {
        return contradictions == 0 && service(TrialKind.KILL, goals) == Status.KEPT && !misses(goals);
    }
}
