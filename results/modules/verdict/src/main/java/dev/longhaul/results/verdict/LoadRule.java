package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges whether a product carries the user's load, both in the check before the trials and while a fault lasts. A
 * failure on a saturated host says nothing about it.
 */
final class LoadRule {
    private LoadRule() {
    }

    /** Returns nothing for a built-in node, which is no candidate for a load. */
    static Optional<CriterionResult> of(Run run, Cell cell, Goals goals) {
        if (cell.yardstick()) {
            return Optional.empty();
        }
        long rate = run.header().objectives().get(Criterion.LOAD.key());
        return Optional.of(judge(run, cell, rate).with(new Limit(rate, true, goals.enforced())));
    }

    static List<SustainedLoad> searches(Run run, Cell cell) {
        return run.measurements().stream().filter(SustainedLoad.class::isInstance).map(SustainedLoad.class::cast)
                .filter(search -> search.cell().equals(cell)).toList();
    }

    private static CriterionResult judge(Run run, Cell cell, long rate) {
        List<SustainedLoad> searches = searches(run, cell);
        List<Attempt> stated = searches.stream().flatMap(search -> search.stated().stream()).toList();
        List<Attempt> failed = stated.stream().filter(one -> !one.sustained() && one.rate() <= rate).toList();
        Optional<Attempt> missed = failed.stream().filter(attempt -> !attempt.doubtful()).findFirst();
        if (missed.isPresent()) {
            return result(Finding.Outcome.MISSED, missed.get(), rate);
        }
        boolean notHigher = stated.stream().anyMatch(attempt -> attempt.rate() <= rate);
        if (notHigher && !TestedLoad.queueGrew(run, cell).isEmpty()) {
            return explained(Outcome.MISSED, "the waits kept growing while a fault lasted");
        }
        Optional<Attempt> met = searches.stream()
                .flatMap(search -> Stream.concat(search.attempts().stream(), search.stated().stream()))
                .filter(one -> one.sustained() && Attempt.servesNearlyAll(one.sent(), one.served()))
                .filter(attempt -> attempt.rate() >= rate).findFirst();
        if (met.isEmpty()) {
            return explained(stated.isEmpty() ? Outcome.NOT_MEASURED : Outcome.UNDECIDED, obstacle(failed, stated));
        }
        List<TrialRecord> faults = run.trials().stream()
                .filter(trial -> trial.cell().equals(cell) && trial.kind().awaitsWrites()).toList();
        if (!faults.isEmpty() && faults.stream().noneMatch(TrialRecord::valid)) {
            return explained(Outcome.UNDECIDED, "no valid trial had a fault at that load");
        }
        return TestedLoad.belowStated(run, cell)
                .map(tested -> explained(Outcome.UNDECIDED,
                        "the faults ran at " + Numbers.rough(tested.rate()) + " requests a second"))
                .orElseGet(() -> result(Finding.Outcome.MET, met.get(), rate));
    }

    private static String obstacle(List<Attempt> failed, List<Attempt> stated) {
        if (failed.isEmpty()) {
            return stated.isEmpty() ? "no check tried that load" : "no check has shown level waits at that load";
        }
        return failed.getFirst().hostBusy()
                ? "the host's CPUs were saturated at that load"
                : "Longhaul's client lacked connections for that load";
    }

    private static CriterionResult explained(Outcome outcome, String why) {
        return CriterionResult.of(Criterion.LOAD, outcome).with(outcome, why);
    }

    private static CriterionResult result(Finding.Outcome outcome, Attempt attempt, long limit) {
        double served = attempt.rate() * Math.min(1, (double) attempt.served() / Math.max(1, attempt.sent()));
        String regions = String.join(", ", attempt.lagging());
        String lag = attempt.growth() > 0 ? "the waits of " + regions + " kept growing" : regions + " fell behind";
        return CriterionResult.of(new Finding(Metric.SERVED_LOAD, outcome,
                attempt.sustained() ? attempt.rate() : served, false, Interval.UNKNOWN, limit, attempt.sent(),
                regions.isEmpty() ? "" : lag));
    }
}
