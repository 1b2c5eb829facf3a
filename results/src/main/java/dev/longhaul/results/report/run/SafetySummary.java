package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.check.Safety;
import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.measure.summary.ViolationGroup;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.Status;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The safety results on the first screen: the main checks, and each violation with the operation that exposed it. */
final class SafetySummary {
    private static final int LISTED = 2;
    private static final int LONGEST_VALUE = 28;

    private SafetySummary() {
    }

    /** Returns the three checks that most readers ask about, and any other check that did not pass. */
    static List<Value> checks(Facts facts) {
        List<Value> checks = new ArrayList<>();
        for (CheckResult check : facts.analysis.safety().checks()) {
            String property = switch (check.name()) {
                case CheckResult.ONE_LEADER -> "One leader per term";
                case Safety.NOTHING_LOST -> "No acknowledged write lost";
                case CheckResult.LINEARIZABLE -> "Linearizable";
                default -> "";
            };
            if (check.examined() > 0 && (!property.isEmpty() || check.answer() != CheckResult.Answer.OK)) {
                checks.add(check(check, property).link("safety"));
            }
        }
        return checks;
    }

    private static Value check(CheckResult check, String property) {
        String name = property.isEmpty() ? Words.sentence(check.name()) : property;
        return switch (check.answer()) {
            case OK -> Value.of(name).status(Status.PASS).note(check.name().equals(CheckResult.LINEARIZABLE)
                    ? Words.count(check.examined(), "operation", "operations")
                    : "");
            case ILLEGAL -> Value.of(name(check.violations().get(0).kind())).status(Status.UNSAFE);
            case UNKNOWN -> Value.of("Check undecided: " + check.name()).status(Status.UNKNOWN);
        };
    }

    /** Returns the violations, the most serious kind first. */
    private static List<ViolationGroup> bySeverity(Facts facts) {
        return ViolationGroup.of(facts.analysis.safety().violations()).stream()
                .sorted(Comparator.comparing(ViolationGroup::kind)).toList();
    }

    /** Returns the most serious kind of violation in a few words, for a title. */
    static Optional<String> worst(Facts facts) {
        return bySeverity(facts).stream().findFirst().map(group -> name(group.kind()));
    }

    /** Adds a banner for the first violation of each of the most serious kinds. */
    static void addViolations(Section top, Facts facts) {
        List<ViolationGroup> groups = bySeverity(facts);
        List<ViolationGroup> shown = groups.stream().map(ViolationGroup::kind).distinct().limit(LISTED)
                .map(kind -> groups.stream().filter(group -> group.kind() == kind).findFirst().orElseThrow()).toList();
        shown.forEach(group -> top.error(Prose.of(describe(group, true) + where(facts, group))));
        if (groups.size() > shown.size()) {
            top.note(Prose.of("The ").figure("Safety", "safety").text(" section lists the other violations."));
        }
    }

    private static String where(Facts facts, ViolationGroup group) {
        return facts.analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> facts.analysis.cells().size() > 1
                        && trial.trial().equals(group.violations().get(0).trial()))
                .findFirst().map(trial -> " (" + Words.cell(trial.cell()) + ", trial " + trial.trial() + ")")
                .orElse("");
    }

    /** Returns "‼ 26 acknowledged writes to key stock (v21 to v46) were lost: a read at 17.3 s returned v20." */
    static String describe(ViolationGroup group, boolean withTime) {
        List<Violation> all = group.violations();
        String when = withTime ? " at " + seconds(group.exposedAt()) + " s" : "";
        Optional<Operation> read = group.witness().filter(operation -> !operation.writes());
        if (group.kind() == Violation.Kind.LOST_WRITE && read.isPresent()) {
            String values = written(all.get(0)) + (all.size() == 1 ? "" : " to " + written(all.get(all.size() - 1)));
            return Status.UNSAFE.symbol() + " " + Words.count(all.size(), "acknowledged write", "acknowledged writes")
                    + " to key " + group.key() + " (" + values + ") " + (all.size() == 1 ? "was" : "were")
                    + " lost: a read from " + read.get().client() + when + " returned " + quoted(read.get().value())
                    + ".";
        }
        return Status.UNSAFE.symbol() + " " + name(group.kind()) + when + ": " + all.get(0).detail()
                + (all.size() == 1 ? "." : " (and " + Numbers.count(all.size() - 1) + " more).");
    }

    private static String name(Violation.Kind kind) {
        return switch (kind) {
            case SAME_TERM_LEADERS -> "Two leaders in one term";
            case BROKEN_INVARIANT -> "Invariant violated in simulation";
            case LOST_WRITE -> "Acknowledged writes lost";
            case STALE_READ, STALE_LOCAL_READ -> "Stale read";
            case NOT_LINEARIZABLE -> "History not linearizable";
            case DUPLICATED_EFFECT -> "Write applied twice";
            case READ_BACKWARDS -> "Monotonic reads violated";
            case OWN_WRITE_MISSED -> "Read-your-writes violated";
            case TWO_HOLDERS -> "Lock held by two clients";
        };
    }

    /** Returns seconds since the run began, to the millisecond, so that close events keep their order. */
    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
    }

    private static String written(Violation violation) {
        return quoted(violation.evidence().get(0).value());
    }

    private static String quoted(String value) {
        if (value.isEmpty()) {
            return "no value";
        }
        return "“" + (value.length() <= LONGEST_VALUE ? value : value.substring(0, LONGEST_VALUE - 1) + "…") + "”";
    }
}
