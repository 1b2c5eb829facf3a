package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges whether a product carries the user's load. A failure on a saturated host says nothing about it. */
final class LoadRule {

    private static final String NOT_TRIED = "no check tried that load. For over 100 requests a second from each site,"
            + " use the Throughput suite";

    private LoadRule() {
    }

    /** Returns nothing for a built-in node, which is no candidate for a load. */
    static Optional<CriterionResult> of(Run run, Cell cell, Goals goals) {
        if (cell.yardstick()) {
            return Optional.empty();
        }
        long rate = run.header().objectives().get(Criterion.LOAD.key());
        List<SustainedLoad> searches = run.measurements().stream().filter(SustainedLoad.class::isInstance)
                .map(SustainedLoad.class::cast).filter(search -> search.cell().equals(cell)).toList();
        return Optional.of(judge(searches, rate).with(new Limit(rate, true, goals.enforced())));
    }

    private static CriterionResult judge(List<SustainedLoad> searches, long rate) {
        List<Attempt> failed = searches.stream().flatMap(search -> search.stated().stream())
                .filter(attempt -> !attempt.sustained() && attempt.rate() <= rate).toList();
        Optional<Attempt> missed = failed.stream().filter(attempt -> !attempt.hostBusy()).findFirst();
        if (missed.isPresent()) {
            return result(Finding.Outcome.MISSED, missed.get(), rate);
        }
        Optional<Attempt> met = searches.stream()
                .flatMap(search -> Stream.concat(search.attempts().stream(), search.stated().stream()))
                .filter(attempt -> attempt.sustained() && attempt.rate() >= rate).findFirst();
        if (met.isPresent()) {
            return result(Finding.Outcome.MET, met.get(), rate);
        }
        return CriterionResult.of(Criterion.LOAD, Outcome.NOT_MEASURED).with(Outcome.NOT_MEASURED,
                failed.isEmpty() ? NOT_TRIED : "the host's CPUs were saturated at that load");
    }

    private static CriterionResult result(Finding.Outcome outcome, Attempt attempt, long limit) {
        double served = attempt.rate() * Math.min(1, (double) attempt.served() / Math.max(1, attempt.sent()));
        return CriterionResult.of(new Finding(Metric.SERVED_LOAD, outcome,
                attempt.sustained() ? attempt.rate() : served, false, Interval.UNKNOWN, limit, attempt.sent(),
                attempt.lagging().isEmpty() ? "" : String.join(", ", attempt.lagging()) + " fell behind"));
    }
}
