package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.stream.LongStream;

/** Counts what a fault that need not take the leader away does, trial by trial. */
final class DisturbanceTally {
    private final String fault;
    private final int planned;
    private int run;
    private int failedToRecover;
    private int valid;
    private int elected;
    private final LongStream.Builder observed = LongStream.builder();
    private final LongStream.Builder censored = LongStream.builder();

    DisturbanceTally(String fault, int planned) {
        this.fault = fault;
        this.planned = planned;
    }

    void accept(TrialResult result) {
        run++;
        Outcome outcome = result.trial().outcome();
        if (!result.trial().valid() || outcome == Outcome.FAILED_TO_START || result.fault().isEmpty()) {
            return;
        }
        valid++;
        failedToRecover += outcome == Outcome.NOT_HEALED || outcome == Outcome.NOT_RECOVERED ? 1 : 0;
        Span span = new Span(result.fault().get().inEffect(), result.trial().phases().to());
        elected += result.elections().stream().anyMatch(election -> span.contains(election.from())) ? 1 : 0;
        long without = result.leaderless().stream().mapToLong(span::overlap).sum();
        boolean nobodyAtItsEnd = result.leaderless().stream().anyMatch(one -> one.contains(span.to() - 1)
                && one.to() >= span.to());
        (nobodyAtItsEnd ? censored : observed).add(without);
    }

    private Proportion share() {
        return Proportion.of(elected, valid);
    }

    /** Whether half of the interval of the share of elections is at most that. */
    boolean precise(double half) {
        Interval interval = share().interval();
        return interval.high() - interval.low() <= 2 * half;
    }

    Disturbance result() {
        return new Disturbance(fault, planned, run, failedToRecover, share(),
                Sample.of(observed.build(), censored.build()));
    }
}
