package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import java.util.Optional;

/**
 * Holds a descriptor's product to the {@link FaultStandard}. A Compose project's own verdict does that already, because
 * all its trials are faults of the standard.
 */
final class CoverageRule {
    private CoverageRule() {
    }

    /** Returns a single point of failure, or the doubt about an untested fault. */
    static Optional<CriterionResult> of(RunHeader run, CellResult result, Goals goals) {
        Targets targets = result.targets();
        int found = targets.byRole().singlePoints().size();
        Proportion tested = targets.coverage();
        if (!targets.required().isEmpty() || found == 0 && tested.hits() == tested.n()) {
            return Optional.empty();
        }
        // A run that the user has narrowed or sharded was not meant to cover the standard, and keeps its exit code.
        boolean whole = new Applicability(run).plans(result.cell(), TrialKind.ROLE_FAULT) && Shard.of(run).isEmpty();
        return Optional.of(CriterionResult.of(new Finding(Metric.SINGLE_POINTS,
                found > 0 ? Finding.Outcome.MISSED : Finding.Outcome.NOT_MEASURED, found, false, Interval.UNKNOWN, 0,
                tested.hits(), "")).with(new Limit(0, whole, whole && goals.enforced())));
    }
}
