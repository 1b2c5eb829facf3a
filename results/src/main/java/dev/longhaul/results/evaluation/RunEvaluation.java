package dev.longhaul.results.evaluation;

import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Decision;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.SimulatedCells;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The evaluation of every configuration of a run, and what follows from it for the run as a whole. */
@API(status = API.Status.INTERNAL)
public final class RunEvaluation {
    private final Analysis analysis;
    private final Map<Cell, Assessment> assessments = new LinkedHashMap<>();

    /** One objective in one configuration. */
    public record Entry(Cell cell, CriterionResult result) {}

    public RunEvaluation(Analysis analysis) {
        this.analysis = analysis;
        RunHeader run = analysis.run().header();
        Goals goals = Goals.of(run.objectives());
        Criteria criteria = new Criteria(analysis);

        for (Choice choice : Decision.everyChoice(analysis)) {
            Cell cell = choice.cell().cell();
            RunHeader.WorldRecord topology = run.worlds().stream().filter(one -> one.name().equals(cell.world()))
                    .findFirst().orElseThrow();
            List<TrialResult> revocations = analysis.trials().stream()
                    .filter(one -> one.trial().kind() == TrialKind.WITHDRAWAL && one.trial().cell().equals(cell))
                    .toList();
            int skipped = run.cells().stream().filter(planned -> planned.cell().equals(cell))
                    .flatMap(planned -> planned.leftOut().stream()).filter(left -> left.kind() == TrialKind.WITHDRAWAL)
                    .mapToInt(RunHeader.LeftOut::trials).sum();
            FigureSet figures = FigureSet.of(analysis, choice);
            Confidence confidence = Confidence.of(choice, goals, topology, figures.disruptions(), revocations, skipped);
            assessments.put(cell,
                    new Assessment(choice, figures, goals, confidence, criteria.evaluate(choice, figures, confidence),
                            Baseline.of(analysis.run(), cell)));
        }
    }

    public Evaluation of(Cell cell) {
        return assessment(cell).evaluation();
    }

    public Assessment assessment(Cell cell) {
        return assessments.get(cell);
    }

    /** Returns the configurations in the order of the run, without the controls that Longhaul added. */
    public List<Assessment> assessments() {
        Applicability plan = new Applicability(analysis.run().header());
        return assessments.values().stream().filter(one -> !plan.isAddedControl(one.cell())).toList();
    }

    /** Returns one ranking for each topology. */
    public List<Ranking> rankings() {
        return Ranking.of(analysis.run().header(), assessments());
    }

    /** Returns the best timeouts among some configurations of a topology. Those that miss no objective come first. */
    public Optional<Cell> best(String topology, Predicate<Cell> among) {
        List<Assessment> all = assessments();
        Predicate<Cell> candidate = among.and(cell -> assessment(cell).yieldsTo(all).isEmpty());
        List<Assessment> passing = all.stream().filter(one -> one.cell().world().equals(topology)
                && one.passes() && candidate.test(one.cell())).toList();
        if (Assessment.haveForecasts(passing)) {
            return passing.stream().min(Comparator.comparingDouble(Assessment::yearlyDowntime)).map(Assessment::cell);
        }
        return Stream.<Predicate<Evaluation>>of(one -> one.deciding().isEmpty(),
                one -> one.kind().usable() && one.objectives().stream().noneMatch(RunEvaluation::unmet),
                one -> one.kind().usable())
                .flatMap(tier -> SimulatedCells.recommended(topology, evaluations().filter(tier)
                        .filter(one -> candidate.test(one.cell())).map(Evaluation::configuration).toList()).stream())
                .findFirst()
                // A product can pass with fewer trials than the tuning criteria need.
                .or(() -> passing.stream().filter(one -> !one.rankedDowntime().isEmpty())
                        .min(Comparator.comparingLong(one -> one.rankedDowntime().median().orElseThrow().value()))
                        .map(Assessment::cell));
    }

    /** Returns the objectives that the user set or enforced and that are not met, the missed ones first. */
    public List<Entry> unmet() {
        return evaluations()
                .flatMap(one -> one.objectives().stream().filter(RunEvaluation::unmet)
                        .map(result -> new Entry(one.cell(), result)))
                .sorted(Comparator.comparing(entry -> !entry.result.missed())).toList();
    }

    private static boolean unmet(CriterionResult result) {
        return result.failsRun() || result.limit().chosen() && (result.missed() || result.open());
    }

    /** Returns 1 for a safety violation, else 3 for a missed objective, else 2 for an open question, else 0. */
    public int exitCode() {
        CheckResult.Answer safety = analysis.safety().answer();
        if (safety == CheckResult.Answer.ILLEGAL) {
            return 1;
        }
        List<CriterionResult> results = evaluations().flatMap(one -> one.results().stream()).toList();
        if (results.stream().anyMatch(CriterionResult::failsRun)) {
            return 3;
        }
        boolean open = results.stream()
                .anyMatch(one -> one.leavesRunOpen() || one.criterion() == Criterion.SCHEDULES && !one.met());
        boolean incomplete = ApplicationObjectives.lacksTrials(analysis.run())
                || MergedParts.incomplete(analysis.run().header());
        return open || incomplete || isSafetyInconclusive() ? 2 : 0;
    }

    /** The suites that measure an application record no history, so they leave no check open. */
    public boolean isSafetyInconclusive() {
        return analysis.safety().answer() == CheckResult.Answer.UNKNOWN
                && !new Applicability(analysis.run().header()).onlyMeasuresApplication();
    }

    private Stream<Evaluation> evaluations() {
        return assessments.values().stream().map(Assessment::evaluation);
    }
}
