package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.Burst;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges whether a product serves again within the RTO after the user's burst of reads. */
final class BurstRule {
    private BurstRule() {
    }

    /** Returns nothing for a built-in node, which is no candidate for a load. */
    static Optional<CriterionResult> of(Run run, Cell cell, Goals goals) {
        if (cell.yardstick()) {
            return Optional.empty();
        }
        Set<String> valid = run.trials().stream().filter(trial -> trial.valid() && trial.cell().equals(cell))
                .map(TrialRecord::trial).collect(Collectors.toSet());
        List<Burst> slowestFirst = run.measurements().stream().filter(Burst.class::isInstance).map(Burst.class::cast)
                .filter(burst -> valid.contains(burst.trial()))
                .sorted(Comparator.comparingLong(burst -> -burst.recovery().nanos())).toList();
        long clients = run.header().objectives().get(Criterion.BURST.key());
        long rto = goals.service();
        return Optional.of(judge(slowestFirst, clients, rto).with(new Limit(rto, true, goals.enforced())));
    }

    /** A smaller burst can miss the objective, and a larger one can meet it. */
    private static CriterionResult judge(List<Burst> bursts, long clients, long rto) {
        for (Burst burst : bursts) {
            if (burst.recovery().nanos() > rto && burst.clients() <= clients) {
                return result(Finding.Outcome.MISSED, burst, rto, bursts.size());
            }
        }
        for (Burst burst : bursts) {
            if (burst.recovery().nanos() <= rto && !burst.recovery().open() && burst.clients() >= clients) {
                // One trial meets an objective, but does not confirm it.
                return result(Finding.Outcome.MET, burst, rto, bursts.size()).with(Outcome.MET, "");
            }
        }
        return CriterionResult.of(Criterion.BURST, Outcome.NOT_MEASURED).with(Outcome.NOT_MEASURED, bursts.isEmpty()
                ? ""
                : "the burst had only " + bursts.getFirst().clients() + " of " + clients + " reads open at once");
    }

    private static CriterionResult result(Finding.Outcome outcome, Burst burst, long rto, int trials) {
        return CriterionResult.of(new Finding(Metric.BURST_RECOVERY, outcome, burst.recovery().nanos(),
                burst.recovery().open(), Interval.UNKNOWN, rto, trials, burst.clients() + " clients"));
    }
}
