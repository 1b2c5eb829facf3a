package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the misses that rule a configuration out: those that real trials have shown, and that further trials cannot
 * undo. A discarded trial can miss an objective too, but the host may be to blame, so it rules nothing out.
 */
public final class RuledOut {
    private final RunFigures figures;
    private final Assessment assessment;
    private final Map<String, TrialResult> trials;

    RuledOut(RunFigures figures, Assessment assessment) {
        this.figures = figures;
        this.assessment = assessment;
        trials = figures.trials().stream().filter(one -> one.trial().cell().equals(assessment.cell()))
                .collect(Collectors.toMap(one -> one.trial().trial(), one -> one, (first, _) -> first));
    }

    /** Returns the results that rule the configuration out; none if it can still pass. */
    public List<CriterionResult> misses() {
        return assessment.evaluation().results().stream().filter(result -> result.missed() && !result.simulated())
                .filter(result -> isFinal(result.criterion())).toList();
    }

    private boolean isFinal(Criterion missed) {
        return switch (missed) {
            case SAFETY -> !violations().isEmpty();
            case RTO -> !outages().isEmpty();
            case REVOCATION -> revocationWasLate();
            // A cluster that is still down may yet resume. Until then, the RTO judges it.
            case RECOVERS -> assessment.figures().disruptions().unrecovered().stream()
                    .anyMatch(trial -> trial.phases().live() > 0);
            // These count only valid trials, and one is enough.
            case SINGLE_POINTS, SCHEDULES, LOAD, BURST -> true;
            // A missed RPO is a safety violation. The others limit a statistic, which further trials change.
            default -> false;
        };
    }

    /** Returns the safety violations outside discarded trials. */
    public List<Violation> violations() {
        return figures.clients(assessment.cell()).stream().flatMap(clients -> clients.safety().violations().stream())
                .filter(violation -> !isDiscarded(violation.trial())).toList();
    }

    /** Returns the outages that missed the RTO, in valid trials or between trials. */
    public List<JudgedOutage> outages() {
        return assessment.confidence().outages().stream()
                .filter(outage -> outage.outcome() == Outcome.MISSED && !outage.discarded()).toList();
    }

    private boolean isDiscarded(String trial) {
        return trials.containsKey(trial) && !trials.get(trial).trial().valid();
    }

    private boolean revocationWasLate() {
        Run run = figures.run();
        WorldRecord topology = run.header().worlds().stream()
                .filter(world -> world.name().equals(assessment.cell().world())).findFirst().orElseThrow();
        List<Withdrawn> ofValidTrials = Withdrawn.of(topology, run.accesses(), trials);
        return ofValidTrials.stream()
                .anyMatch(one -> !one.optional() && one.honoured().longest() > assessment.goals().revocation());
    }
}
