package dev.longhaul.results.safety.answer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What one check came to.
 *
 * @param name of the invariant, in words
 * @param examined terms, writes, reads or operations that were looked at
 * @param undecided of those, how many the data do not decide
 * @param trials the same for each trial of which something was examined, in the order in which they were met
 * @param whole whether it holds only where nothing is undecided
 * @param remark what else there is to know, for a person: how far an undecided check came; empty for nothing
 */
public record CheckResult(String name, Answer answer, long examined, long undecided, List<Violation> violations,
        List<TrialCheck> trials, boolean whole, String remark) {
    /** {@link #name()} of the search for orders. */
    public static final String LINEARIZABLE = "histories are linearizable";
    /** Name of the check that asks this of leaders. */
    public static final String ONE_LEADER = "at most one leader per term";

    /** UNKNOWN: nothing could be examined, or the data or the limits do not suffice. */
    public enum Answer {
        OK,
        ILLEGAL,
        UNKNOWN,
        /** The property does not hold, but the run's RPO allows every violation. */
        ALLOWED
    }

    public CheckResult {
        violations = List.copyOf(violations);
        trials = List.copyOf(trials);
    }

    /** A result that is not told apart by trial. */
    public CheckResult(String name, Answer answer, long examined, long undecided, List<Violation> violations) {
        this(name, answer, examined, undecided, violations, List.of(), false, "");
    }

    /** The same of these trials alone. */
    public CheckResult within(Predicate<TrialCheck> these) {
        List<TrialCheck> own = trials.stream().filter(these).toList();
        Set<List<String>> names = own.stream().map(TrialCheck::name).collect(Collectors.toSet());
        return part(own, violations.stream().filter(v -> names.contains(name(v))).toList());
    }

    /** The same of each trial alone, by its {@link TrialCheck#name()}. */
    public Map<List<String>, CheckResult> each() {
        Map<List<String>, List<Violation>> found = violations.stream()
                .collect(Collectors.groupingBy(CheckResult::name));
        Map<List<String>, CheckResult> each = new HashMap<>();
        trials.stream().collect(Collectors.groupingBy(TrialCheck::name))
                .forEach((name, own) -> each.put(name, part(own, found.getOrDefault(name, List.of()))));
        return each;
    }

    private static List<String> name(Violation violation) {
        return List.of(violation.cluster(), violation.trial());
    }

    private CheckResult part(List<TrialCheck> own, List<Violation> found) {
        long looked = own.stream().mapToLong(TrialCheck::examined).sum();
        long open = own.stream().mapToLong(TrialCheck::undecided).sum();
        return new CheckResult(name, answer(looked, open, found), looked, open, found, own, whole, "");
    }

    /** Returns this result with a ruling on each violation. */
    public CheckResult ruled(UnaryOperator<Violation> rule) {
        List<Violation> found = violations.stream().map(rule).toList();
        if (found.equals(violations)) {
            return this;
        }
        Map<List<String>, List<Violation>> byTrial = found.stream().collect(Collectors.groupingBy(CheckResult::name));
        List<TrialCheck> own = trials.stream().map(one -> new TrialCheck(one.cluster(), one.trial(),
                answer(one.examined(), one.undecided(), byTrial.getOrDefault(one.name(), List.of())), one.examined(),
                one.undecided(), one.violations())).toList();
        return new CheckResult(name, answer(examined, undecided, found), examined, undecided, found, own, whole,
                remark);
    }

    private Answer answer(long looked, long open, List<Violation> found) {
        Answer strict = answer(looked, open, found.stream().filter(one -> !one.allowed()).count(), whole);
        return strict == Answer.OK && !found.isEmpty() ? Answer.ALLOWED : strict;
    }

    /** ILLEGAL after a violation, UNKNOWN where nothing was examined or too much of it is undecided, else OK. */
    public static Answer answer(long examined, long undecided, long violations, boolean whole) {
        if (violations > 0) {
            return Answer.ILLEGAL;
        }
        return examined == undecided || whole && undecided > 0 ? Answer.UNKNOWN : Answer.OK;
    }
}
