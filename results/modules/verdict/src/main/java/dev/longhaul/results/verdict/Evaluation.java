package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Criterion.Role;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The results of one configuration, and the only rule that combines them into a status.
 *
 * @param thorough whether the run was long enough to catch rare events, which a pass requires
 */
public record Evaluation(CellResult configuration, List<CriterionResult> results, boolean thorough) {
    private record Rule(Status status, Predicate<CriterionResult> applies) {}

    /** The first rule that applies to any result decides. A tuning default matters only if the cluster works. */
    private static final List<Rule> RULES = List.of(
            new Rule(Status.UNSAFE, one -> one.missed() && one.criterion().role() == Role.SAFETY),
            new Rule(Status.FAIL, one -> one.missed() && one.criterion().role() == Role.REQUIREMENT),
            new Rule(Status.MISSES_OBJECTIVE, one -> one.missed() && !isTuningDefault(one)),
            new Rule(Status.UNKNOWN, one -> one.open() && one.limit().chosen()),
            new Rule(Status.UNKNOWN, one -> one.open() && one.criterion().role() == Role.REQUIREMENT),
            new Rule(Status.UNKNOWN, Evaluation::isUndecidedService),
            new Rule(Status.UNKNOWN, one -> one.criterion() == Criterion.SAFETY && one.outcome() == Outcome.UNDECIDED),
            new Rule(Status.MISSES_OBJECTIVE, CriterionResult::missed));

    public Evaluation {
        results = results.stream().sorted(Comparator.comparing(CriterionResult::criterion)).toList();
    }

    /** Judges a configuration of a bulk simulation, which has only totals and the default objectives. */
    public static Evaluation ofTotals(CellResult configuration) {
        return new TuningCriteria(configuration, Objectives.of(Map.of())).evaluate();
    }

    private static boolean isTuningDefault(CriterionResult result) {
        return result.criterion().role() == Role.TUNING_OBJECTIVE && !result.limit().chosen();
    }

    /** An objective that may have been missed allows no pass, whether or not the user set its limit. */
    private static boolean isUndecidedService(CriterionResult result) {
        return result.criterion().role() == Role.SERVICE_OBJECTIVE && result.outcome() == Outcome.UNDECIDED;
    }

    private Optional<Rule> rule() {
        return RULES.stream().filter(rule -> results.stream().anyMatch(rule.applies)).findFirst();
    }

    /** Returns the status before Control or Fragile can replace it. */
    Status verdict() {
        boolean confirmed = thorough && results.stream()
                .allMatch(one -> one.outcome() == Outcome.CONFIRMED || one.outcome() == Outcome.NOT_APPLICABLE);
        return rule().map(Rule::status).orElse(confirmed ? Status.PASS : Status.PROVISIONAL);
    }

    /** Returns whether the cluster is safe and meets the basic requirements. It may still miss an objective. */
    boolean works() {
        return verdict().passes() || verdict() == Status.MISSES_OBJECTIVE;
    }

    /** Returns the status that every output shows. */
    public Status status() {
        if (cell().protection().equals("none") && works()
                && deciding().stream().allMatch(Evaluation::isTuningDefault)) {
            return Status.CONTROL;
        }
        boolean fragile = cell().own() && !configuration.leaderless() && result(Criterion.STEADY_STATE).isPresent()
                && configuration.toleratedPause() < Pauses.USUAL;
        return fragile && verdict().passes() ? Status.FRAGILE : verdict();
    }

    /** Returns the result that keeps the configuration from passing. */
    public Optional<CriterionResult> deciding() {
        return rule().flatMap(rule -> results.stream().filter(rule.applies).findFirst());
    }

    /** Returns whether only the simulation shows that the configuration works, or that it does not. */
    public boolean simulated() {
        if (verdict() == Status.FAIL) {
            return deciding().orElseThrow().simulated();
        }
        return works() && deciding().stream().allMatch(one -> isTuningDefault(one) || one.simulated())
                && Stream.of(Criterion.ELECTS_LEADER, Criterion.STEADY_STATE)
                        .anyMatch(criterion -> result(criterion).filter(CriterionResult::simulated).isPresent());
    }

    public Cell cell() {
        return configuration.cell();
    }

    public Optional<CriterionResult> result(Criterion criterion) {
        return results.stream().filter(one -> one.criterion() == criterion).findFirst();
    }

    /** Returns the results of the objectives, without safety and the requirements. */
    public List<CriterionResult> objectives() {
        return results.stream().filter(one -> one.criterion().isObjective()).toList();
    }
}
