package dev.longhaul.results.evaluation;

import dev.longhaul.results.evaluation.Criterion.Role;
import dev.longhaul.results.evaluation.CriterionResult.Outcome;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.record.Cell;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The results of one configuration, and the only rule that combines them into a status.
 *
 * @param thorough whether the run was long enough to catch rare events, which a pass requires
 */
@API(status = API.Status.INTERNAL)
public record Evaluation(CellResult configuration, List<CriterionResult> results, boolean thorough) {
    private record Rule(Verdict.Kind kind, Predicate<CriterionResult> applies) {}

    /** The first rule that applies to any result decides. A tuning default matters only if the cluster works. */
    private static final List<Rule> RULES = List.of(
            new Rule(Verdict.Kind.UNSAFE, one -> one.missed() && one.criterion().role() == Role.SAFETY),
            new Rule(Verdict.Kind.UNFIT, one -> one.missed() && one.criterion().role() == Role.REQUIREMENT),
            new Rule(Verdict.Kind.AT_A_COST, one -> one.missed() && !isTuningDefault(one)),
            new Rule(Verdict.Kind.NOT_ENOUGH_DATA, one -> one.open() && one.limit().chosen()),
            new Rule(Verdict.Kind.NOT_ENOUGH_DATA, one -> one.open() && one.criterion().role() == Role.REQUIREMENT),
            new Rule(Verdict.Kind.AT_A_COST, CriterionResult::missed));

    public Evaluation {
        results = results.stream().sorted(Comparator.comparing(CriterionResult::criterion)).toList();
    }

    /** Judges by the tuning criteria alone, as a sweep does. */
    public static Evaluation tuning(CellResult configuration) {
        Verdict verdict = configuration.verdict();
        return tuning(configuration, verdict.findings(), verdict.kind() == Verdict.Kind.FITS);
    }

    /** Judges the findings of a configuration that has no {@link Verdict} yet. */
    public static Evaluation tuning(CellResult configuration, List<Verdict.Finding> findings, boolean thorough) {
        // Few runs fail the leader often enough in each region. That leaves a doubt only if writes did stop.
        return new Evaluation(configuration, findings.stream().map(CriterionResult::of)
                .filter(one -> one.criterion() != Criterion.WRITES_RESUME || !one.open()
                        || one.value() < one.limit().value())
                .toList(), thorough);
    }

    private static boolean isTuningDefault(CriterionResult result) {
        return result.criterion().role() == Role.TUNING_OBJECTIVE && !result.limit().chosen();
    }

    private Optional<Rule> rule() {
        return RULES.stream().filter(rule -> results.stream().anyMatch(rule.applies)).findFirst();
    }

    /** Returns the status as the released {@link Verdict} names it. */
    public Verdict.Kind kind() {
        boolean confirmed = thorough && results.stream()
                .allMatch(one -> one.outcome() == Outcome.CONFIRMED || one.outcome() == Outcome.NOT_APPLICABLE);
        return rule().map(Rule::kind).orElse(confirmed ? Verdict.Kind.FITS : Verdict.Kind.NOTHING_AGAINST);
    }

    /** Returns the status that every output shows. */
    public Status status() {
        if (cell().protection().equals("none") && kind().usable()
                && deciding().stream().allMatch(Evaluation::isTuningDefault)) {
            return Status.CONTROL;
        }
        boolean fragile = cell().own() && !configuration.leaderless() && result(Criterion.STEADY_STATE).isPresent()
                && configuration.toleratedPause() < Pauses.USUAL;
        return switch (kind()) {
            case FITS -> fragile ? Status.FRAGILE : Status.PASS;
            case NOTHING_AGAINST -> fragile ? Status.FRAGILE : Status.PROVISIONAL;
            case AT_A_COST -> Status.MISSES_OBJECTIVE;
            case UNFIT -> Status.FAIL;
            case UNSAFE -> Status.UNSAFE;
            case NOT_ENOUGH_DATA -> Status.UNKNOWN;
        };
    }

    /** Returns the result that keeps the configuration from passing. */
    public Optional<CriterionResult> deciding() {
        return rule().flatMap(rule -> results.stream().filter(rule.applies).findFirst());
    }

    /** Returns whether only the simulation shows that the configuration works, or that it does not. */
    public boolean simulated() {
        if (kind() == Verdict.Kind.UNFIT) {
            return deciding().orElseThrow().simulated();
        }
        return kind().usable() && deciding().stream().allMatch(one -> isTuningDefault(one) || one.simulated())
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
