package dev.longhaul.results.page.text;

import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Ending;
import dev.longhaul.results.verdict.RunEvaluation;
import java.util.Optional;

/** Says why a run does not exit with 0, for the console, the pages and {@code junit.xml}. */
public final class EndingText {
    private EndingText() {
    }

    /** Returns "Exit code 2: ...", unless the run succeeded or a safety violation speaks for itself. */
    public static Optional<String> of(Facts facts) {
        Ending ending = facts.evaluation().ending();
        String reason = switch (ending.cause()) {
            case SAFETY_VIOLATION, SUCCESS -> "";
            case HARNESS_FAILURE -> "the harness failed";
            case FAILED, MISSED_OBJECTIVE, GIVEN_UP -> criterion(facts, ending.entry().orElseThrow());
            case UNFINISHED -> inconclusive("not every trial finished");
            case MISSING_SHARD -> inconclusive("a part of the plan is missing");

            case UNMEASURED_TOPOLOGY -> inconclusive(unmeasured(facts) + " could not be measured");
            case OPEN_CRITERION -> inconclusive(criterion(facts, ending.entry().orElseThrow()));
            case OPEN_SCHEDULE -> ending.entry().orElseThrow().result().missed()
                    ? "the cluster did not recover from a schedule"
                    : inconclusive("a schedule did not run as planned");
            case MISSING_TRIAL -> inconclusive("planned trials have no valid result");
            case OPEN_SAFETY_CHECK -> inconclusive("a safety check could not be decided");
        };
        return reason.isEmpty() ? Optional.empty() : Optional.of("Exit code " + ending.code() + ": " + reason + ".");
    }

    private static String unmeasured(Facts facts) {
        ChoiceNames names = new ChoiceNames(facts.header());
        return Words.list(facts.evaluation().unmeasuredTopologies().stream().map(names::layout).toList());
    }

    private static String inconclusive(String reason) {
        return reason + ", so the run is inconclusive";
    }

    private static String criterion(Facts facts, RunEvaluation.Entry entry) {
        CriterionResult result = entry.result();
        String where = new ChoiceNames(facts.header()).label(entry.cell());
        if (result.criterion() == Criterion.RECOVERS) {
            return "the cluster did not recover in " + where;
        }
        return result.criterion().isObjective()
                ? ObjectiveText.name(result) + " is " + ObjectiveText.outcome(result.outcome()) + " in " + where
                : "in " + where + ", " + VerdictWords.evidence(facts.evaluation().of(entry.cell()), result);
    }
}
