package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Latency;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;

/** Judges the objectives for throughput and latency. */
final class ApplicationObjectives {

    private ApplicationObjectives() {
    }

    /** Returns the result of an objective that the user has set, if it is one of these two and was measured. */
    static Optional<CriterionResult> judge(Run run, Cell cell, Criterion objective) {
        ApplicationFigures figures = ApplicationFigures.of(run, cell);
        long limit = run.header().objectives().get(objective.key());
        Optional<Finding> finding = switch (objective) {
            case THROUGHPUT -> figures.capacity(Measurement.MIX).map(mix -> throughput(mix, limit));
            case LATENCY -> figures.slowest().map(slowest -> latency(slowest, limit));
            default -> Optional.empty();
        };
        // One measurement of some seconds meets an objective, but does not confirm it.
        return finding.map(CriterionResult::of).map(one -> one.met() ? one.with(CriterionResult.Outcome.MET, "") : one);
    }

    private static Finding throughput(Capacity mix, long limit) {
        // Between the last rate that passed and the first that failed, nothing is known.
        boolean missed = !mix.lowerBound()
                && mix.steps().stream().anyMatch(step -> step.rate() > mix.rate() && step.rate() <= limit);
        return new Finding(Metric.THROUGHPUT, status(mix.rate() >= limit, missed), mix.rate(),
                mix.lowerBound(), Interval.UNKNOWN, limit, mix.requests(), mix.lowerBound() ? "a lower bound" : "");
    }

    private static Finding latency(Latency slowest, long limit) {
        long p99 = slowest.requests().p99();
        boolean fails = ApplicationFigures.failsOften(slowest);
        return new Finding(Metric.OPERATION_LATENCY, status(!fails && p99 <= limit, p99 > limit), p99,
                fails, Interval.UNKNOWN, limit, slowest.requests().total(),
                slowest.operation() + " from " + slowest.client());
    }

    private static Finding.Outcome status(boolean met, boolean missed) {
        return met ? Finding.Outcome.MET : missed ? Finding.Outcome.MISSED : Finding.Outcome.NOT_MEASURED;
    }

    /** Returns whether a configuration that was not stopped has no valid trial of a planned application suite. */
    static boolean lacksTrials(Run run, List<Cell> stopped) {
        return run.header().cells().stream().filter(planned -> !stopped.contains(planned.cell()))
                .anyMatch(planned -> planned.trials().keySet().stream()
                        .filter(TrialKind::measuresApplication).anyMatch(kind -> run.trials().stream()
                                .noneMatch(one -> one.valid() && one.outcome() == TrialRecord.Outcome.OK
                                        && one.kind() == kind
                                        && one.cell().equals(planned.cell()))));
    }
}
