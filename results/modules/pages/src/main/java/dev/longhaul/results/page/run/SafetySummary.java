package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ViolationGroup;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ViolationText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The safety results on the first screen: the main checks, and each violation with the operation that exposed it. */
final class SafetySummary {
    private static final int LISTED = 2;

    private SafetySummary() {
    }

    /** Returns the three checks that most readers ask about, and any other check that did not pass. */
    static List<Value> checks(Facts facts) {
        List<Value> checks = new ArrayList<>();
        for (CheckResult check : facts.analysis.safety().checks()) {
            String property = switch (check.name()) {
                case CheckResult.ONE_LEADER -> "One leader per term";
                case Safety.NOTHING_LOST -> "No acknowledged write lost";
                case Safety.FILL_KEPT -> "No key of the fill lost";
                case CheckResult.LINEARIZABLE -> "Linearizable";
                default -> "";
            };
            if (check.examined() > 0 && (!property.isEmpty() || check.answer() != CheckResult.Answer.OK)) {
                checks.add(check(check, property).link("safety")
                        .note(check.name().equals(Safety.NOTHING_LOST) ? lossCaveat(facts) : ""));
            }
        }
        return checks;
    }

    private static String lossCaveat(Facts facts) {
        return facts.analysis.cells().stream().map(one -> facts.figures(one.cell()))
                .filter(figures -> !figures.lossCaveat().isEmpty())
                .map(figures -> figures.lossCoverage().unchecked() > 0 ? "some unchecked" : figures.lossCaveat())
                .distinct().collect(Collectors.joining(", "));
    }

    private static Value check(CheckResult check, String property) {
        String name = property.isEmpty() ? Words.sentence(check.name()) : property;
        return switch (check.answer()) {
            case OK -> Value.of(name).status(Status.PASS).note(check.name().equals(CheckResult.LINEARIZABLE)
                    ? Words.count(check.examined(), "operation", "operations")
                    : "");
            case ALLOWED -> Value.of(ViolationText.name(check.violations().get(0).kind()) + " (allowed by the RPO)");
            case ILLEGAL -> Value.of(ViolationText.name(check.violations().stream().filter(one -> !one.allowed())
                    .findFirst().orElseThrow().kind())).status(Status.UNSAFE);
            case UNKNOWN -> Value.of("Check undecided: " + check.name()).status(Status.UNKNOWN);
        };
    }

    /** Returns the violations, the most serious kind first. */
    private static List<ViolationGroup> bySeverity(Facts facts) {
        return ViolationGroup.of(facts.analysis.safety().violations()).stream()
                .sorted(Comparator.comparing(ViolationGroup::kind, ViolationText.BY_SEVERITY)).toList();
    }

    /** Returns the most serious kind of violation in a few words, for a title. */
    static Optional<String> worst(Facts facts) {
        return RpoText.objection(facts.analysis.safety().violations()).map(Words::sentence)
                .or(() -> bySeverity(facts).stream().findFirst().map(group -> ViolationText.name(group.kind())));
    }

    /** Adds a banner for the first violation of each of the most serious kinds. */
    static void addViolations(Section top, Facts facts) {
        List<ViolationGroup> groups = bySeverity(facts);
        List<ViolationGroup> shown = groups.stream().map(ViolationGroup::kind).distinct().limit(LISTED)
                .map(kind -> groups.stream().filter(group -> group.kind() == kind).findFirst().orElseThrow()).toList();
        shown.forEach(group -> top.error(Prose.of(ViolationText.describe(group, true) + where(facts, group))));
        if (groups.size() > shown.size()) {
            top.note(Prose.of("The ").figure("Safety", "safety").text(" section lists the other violations."));
        }
    }

    private static String where(Facts facts, ViolationGroup group) {
        return facts.analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> facts.analysis.cells().size() > 1
                        && trial.trial().equals(group.violations().get(0).trial()))
                .findFirst().map(trial -> " (" + facts.label(trial.cell()) + ", trial " + trial.trial() + ")")
                .orElse("");
    }
}
