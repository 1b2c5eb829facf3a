package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.List;

/** Makes evaluations with a chosen verdict. */
public final class Evaluations {
    private Evaluations() {
    }

    public static Evaluation of(CellResult configuration, Status verdict) {
        CriterionResult result = switch (verdict) {
            case UNSAFE -> CriterionResult.of(Criterion.SAFETY, Outcome.MISSED);
            case FAIL -> CriterionResult.of(Criterion.KEEPS_LEADER, Outcome.MISSED);
            case MISSES_OBJECTIVE -> CriterionResult.of(Criterion.WRITE_FACTOR, Outcome.MISSED);
            default -> CriterionResult.of(Criterion.WRITE_FACTOR, Outcome.CONFIRMED);
        };
        return new Evaluation(configuration, List.of(result), verdict == Status.PASS);
    }
}
