package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The evaluation of every configuration of a run, and what follows from it for the run as a whole. */
public final class RunEvaluation {
    private final RunFigures analysis;
    private final Map<Cell, Assessment> assessments = new LinkedHashMap<>();
    private final List<Cell> stopped;
    private final List<String> unmeasuredTopologies;
    private List<Contest> contests;

    /** One criterion in one configuration. */
    public record Entry(Cell cell, CriterionResult result) {}

    public RunEvaluation(RunFigures analysis) {
        this.analysis = analysis;
        RunHeader run = analysis.run().header();
        Goals goals = Goals.of(run.objectives());
        Criteria criteria = new Criteria(analysis);

        for (FigureSet figures : FigureSet.of(analysis, goals.revocation()).values()) {
            Cell cell = figures.result().cell();
            RunHeader.WorldRecord topology = run.worlds().stream().filter(one -> one.name().equals(cell.world()))
                    .findFirst().orElseThrow();
            List<TrialResult> revocations = analysis.trials().stream()
                    .filter(one -> one.trial().kind() == TrialKind.WITHDRAWAL && one.trial().cell().equals(cell))
                    .toList();
            int skipped = run.cells().stream().filter(planned -> planned.cell().equals(cell))
                    .flatMap(planned -> planned.leftOut().stream()).filter(left -> left.kind() == TrialKind.WITHDRAWAL)
                    .mapToInt(RunHeader.LeftOut::trials).sum();
            Confidence confidence = Confidence.of(figures, goals, topology, revocations, skipped);
            assessments.put(cell,
                    new Assessment(figures, goals, confidence, criteria.evaluate(figures, confidence),
                            Baseline.of(run, cell)));
        }
        stopped = run.cells().stream()
                .filter(planned -> planned.leftOut().stream().anyMatch(left -> left.cause() == SkipCause.RULED_OUT))
                .map(RunHeader.PlannedCell::cell).filter(cell -> !ruledOut(cell).misses().isEmpty()).toList();
        stopped.forEach(cell -> assessments.put(cell, withGapsExcused(assessment(cell))));
        unmeasuredTopologies = UnmeasuredTopologies.of(analysis, cell -> hasRealMiss(cell) || wasStopped(cell));
        assessments.replaceAll((cell, assessment) -> unmeasuredTopologies.contains(cell.world())
                ? withoutPass(assessment)
                : assessment);
    }

    /** An unmeasured topology makes the run inconclusive, so none of its configurations may pass. */
    private static Assessment withoutPass(Assessment assessment) {
        Evaluation found = assessment.evaluation();
        if (!found.works()) {
            return assessment;
        }
        List<CriterionResult> results = new ArrayList<>(found.results());
        results.add(CriterionResult.of(Criterion.TOPOLOGY_MEASURED, CriterionResult.Outcome.UNDECIDED));
        return assessment.with(results);
    }

    /** What the skipped trials leave open cannot change the verdict, so it does not make the run inconclusive. */
    private static Assessment withGapsExcused(Assessment assessment) {
        return assessment.with(assessment.evaluation().results().stream().map(result -> {
            Criterion criterion = result.criterion();
            boolean needsMoreTrials = criterion.isObjective() || criterion == Criterion.SINGLE_POINTS
                    || criterion == Criterion.SITES_TESTED;
            return result.open() && needsMoreTrials
                    ? result.with(new Limit(result.limit().value(), result.limit().chosen(), false))
                    : result;
        }).toList());
    }

    /** Returns whether a configuration is ruled out, and Longhaul skipped trials of it for that reason. */
    public boolean wasStopped(Cell cell) {
        return stopped.contains(cell);
    }

    public Evaluation of(Cell cell) {
        return assessment(cell).evaluation();
    }

    /** Returns the figures of each configuration, in the order of the run. */
    public Map<Cell, FigureSet> figures() {
        Map<Cell, FigureSet> figures = new LinkedHashMap<>();
        assessments.forEach((cell, assessment) -> figures.put(cell, assessment.figures()));
        return figures;
    }

    public Assessment assessment(Cell cell) {
        return assessments.get(cell);
    }

    /** Returns what rules a configuration out, whatever further trials show. */
    public RuledOut ruledOut(Cell cell) {
        return new RuledOut(analysis, assessment(cell));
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

    /** Returns what the run recommends: one contest for each topology and group of rivals. */
    public List<Contest> contests() {
        contests = contests == null ? new Contests(analysis, assessments()).decide(rankings()) : contests;
        return contests;
    }

    /** Returns the contest in which a configuration competes; none for a reference, or for outdated trials. */
    public Optional<Contest> contest(Cell cell) {
        return contests().stream().filter(contest -> contest.includes(cell)).findFirst();
    }

    public boolean isRecommended(Cell cell) {
        return contests().stream().flatMap(contest -> contest.winners().stream())
                .anyMatch(one -> one.cell().equals(cell));
    }

    /** Returns the best timeouts of one product, as if it had no rivals. */
    public Optional<Cell> bestTimeouts(String topology, String system) {
        List<Assessment> settings = rankings().stream().flatMap(ranking -> ranking.products().stream())
                .filter(one -> one.cell().world().equals(topology) && one.cell().system().equals(system)).toList();
        return settings.stream().findAny().flatMap(any -> new Contests(analysis, assessments())
                .amongProducts(topology, settings).best().stream().findFirst()).map(Assessment::cell);
    }

    /** Returns whether the run compares election timeouts of the built-in node. */
    public boolean comparesTimeouts() {
        return Contests.comparesTimeouts(analysis);
    }

    /** Returns the objectives that the user set or enforced and that are not met, the missed ones first. */
    public List<Entry> unmet() {
        return evaluations()
                .flatMap(one -> one.objectives().stream().filter(RunEvaluation::unmet)
                        .map(result -> new Entry(one.cell(), result)))
                .filter(entry -> entry.result.missed() || !wasStopped(entry.cell))
                .sorted(Comparator.comparing(entry -> !entry.result.missed())).toList();
    }

    static boolean unmet(CriterionResult result) {
        return result.failsRun() || result.limit().chosen() && (result.missed() || result.open());
    }

    /** Returns how a stored run ends. One that stopped early is at best inconclusive. */
    public Ending ending() {
        return ending(analysis.run().header().status());
    }

    /** Returns how the run ends if it ends now, although its header may not say so yet. */
    public Ending ending(boolean harnessFailed) {
        return ending(harnessFailed ? "failed" : "complete");
    }

    private Ending ending(String status) {
        return Stream.of(Ending.Cause.values()).flatMap(cause -> endingBy(cause, status).stream()).findFirst()
                .orElseThrow();
    }

    private Optional<Ending> endingBy(Ending.Cause cause, String status) {
        return switch (cause) {
            case SAFETY_VIOLATION -> when(cause, analysis.safety().answer() == CheckResult.Answer.ILLEGAL);
            case HARNESS_FAILURE -> when(cause, status.equals("failed"));
            case FAILED -> first(cause, one -> one.failsRun() && !one.criterion().isObjective());
            case MISSED_OBJECTIVE -> first(cause, CriterionResult::failsRun);
            case UNFINISHED -> when(cause, !status.equals("complete"));
            case MISSING_SHARD -> when(cause, MergedParts.incomplete(analysis.run().header()));
            case GIVEN_UP -> first(cause, one -> one.criterion() == Criterion.TESTED);
            case UNMEASURED_TOPOLOGY -> when(cause, !unmeasuredTopologies().isEmpty());
            case OPEN_CRITERION -> first(cause, CriterionResult::leavesRunOpen);
            case OPEN_SCHEDULE -> first(cause, one -> one.criterion() == Criterion.SCHEDULES && !one.met());
            case MISSING_TRIAL -> when(cause, ApplicationObjectives.lacksTrials(analysis.run(), stopped));
            case OPEN_SAFETY_CHECK -> when(cause, isSafetyInconclusive());
            case SUCCESS -> when(cause, true);
        };
    }

    private static Optional<Ending> when(Ending.Cause cause, boolean applies) {
        return applies ? Optional.of(new Ending(cause, Optional.empty())) : Optional.empty();
    }

    private Optional<Ending> first(Ending.Cause cause, Predicate<CriterionResult> decides) {
        return evaluations()
                .flatMap(one -> one.results().stream().filter(decides).map(result -> new Entry(one.cell(), result)))
                .findFirst().map(entry -> new Ending(cause, Optional.of(entry)));
    }

    /** Returns the topologies that lack required real trials, unless all their configurations are ruled out. */
    public List<String> unmeasuredTopologies() {
        return unmeasuredTopologies;
    }

    /** Returns whether real trials have missed a service objective, or one that the user has set. */
    private boolean hasRealMiss(Cell cell) {
        Assessment assessment = assessments.get(cell);
        return assessment != null && assessment.evaluation().objectives().stream()
                .filter(result -> result.missed() && !result.simulated())
                .anyMatch(result -> result.limit().chosen()
                        || result.criterion().role() == Criterion.Role.SERVICE_OBJECTIVE);
    }

    /** The suites that measure an application record no history, so they leave no check open. */
    public boolean isSafetyInconclusive() {
        return analysis.safety().answer() == CheckResult.Answer.UNKNOWN
                && !new Applicability(analysis.run().header()).onlyMeasuresApplication()
                && !isSafetyOpenOnlyAfterAborts();
    }

    /** Nobody reads an aborted trial's writes back. That decides nothing if its configuration is already ruled out. */
    private boolean isSafetyOpenOnlyAfterAborts() {
        List<Cell> open = evaluations().filter(one -> one.result(Criterion.SAFETY).orElseThrow().open())
                .map(Evaluation::cell).toList();
        List<Cell> aborted = analysis.run().trials().stream().filter(trial -> !trial.cause().finished())
                .map(TrialRecord::cell).toList();
        return !open.isEmpty() && aborted.containsAll(open) && open.stream().allMatch(this::hasRealMiss);
    }

    /** A candidate that the study has changed or removed since its trials does not decide how the run ends. */
    private Stream<Evaluation> evaluations() {
        return assessments.values().stream().filter(one -> !EarlierVariant.isFormerCandidate(one.cell().system()))
                .map(Assessment::evaluation);
    }
}
