package dev.longhaul.results.figure;

import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.TrialResult;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * The phases of one failover, in nanoseconds.
 *
 * @param detection from the fault until a node starts an election
 * @param election from then until a candidate wins
 * @param recognition from then until a quorum follows the winner
 * @param firstWrite from then until any client's first acknowledged write; empty if no client was writing
 * @param unfinished whether the trial ended without a leader or without a write, so the last phase is a lower bound
 */
public record FailoverPhases(TrialResult trial, long detection, long election, long recognition,
        OptionalLong firstWrite, boolean unfinished) {
    /** Returns at most {@code limit} of the trials that count in time to leader, spread from fastest to slowest. */
    public static List<FailoverPhases> of(List<TrialResult> trials, int limit) {
        List<TrialResult> sorted = ExactTrials.ofLeader(trials).stream()
                .sorted(Comparator.comparingLong(trial -> trial.takeover().orElseThrow().total())).toList();
        int n = Math.min(limit, sorted.size());
        return IntStream.range(0, n)
                .mapToObj(i -> of(sorted.get((int) Math.round(i * (sorted.size() - 1.0) / Math.max(1, n - 1)))))
                .toList();
    }

    private static FailoverPhases of(TrialResult trial) {
        Takeover failover = trial.takeover().orElseThrow();
        if (failover.censored()) {
            long detection = failover.candidacy() > failover.inEffect() ? failover.detection() : failover.total();
            return new FailoverPhases(trial, detection, failover.total() - detection, 0, OptionalLong.empty(), true);
        }
        Sample writes = trial.firstWrite().values().stream().reduce(Sample.EMPTY, Sample::plus);
        boolean noWrite = writes.observedCount() == 0 && !writes.isEmpty();
        OptionalLong firstWrite = (noWrite ? writes.censored().max() : writes.observed().min()).stream()
                .map(time -> Math.max(0, time - failover.total())).findFirst();
        return new FailoverPhases(trial, failover.detection(), failover.election(), failover.recognition(), firstWrite,
                noWrite);
    }
}
