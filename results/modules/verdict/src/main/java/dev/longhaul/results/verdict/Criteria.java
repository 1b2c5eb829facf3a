package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion.Role;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.CriterionResult.Silence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the criteria of a run, and applies them. Products and scenarios default to the service objectives, and other
 * runs to the tuning objectives. An objective that the user sets always applies.
 */
final class Criteria {
    private static final double MAX_FAULT_FREE_FAILURES = 0.05;

    private final RunFigures analysis;
    private final RunHeader run;
    private final Goals goals;
    private final Applicability plan;
    private final boolean scenario;
    private final boolean tuning;

    Criteria(RunFigures analysis) {
        this.analysis = analysis;
        run = analysis.run().header();
        goals = Goals.of(run.objectives());
        plan = new Applicability(run);
        scenario = ScenarioFigures.onlySchedules(analysis);
        tuning = !scenario && !plan.onlyMeasuresApplication() && analysis.hasOnlyBuiltInRaft();
    }

    Evaluation evaluate(FigureSet figures, Confidence confidence) {
        Evaluation measured = new TuningCriteria(figures.result(), Objectives.of(run.objectives())).evaluate();
        Cell cell = measured.cell();
        List<CriterionResult> results = requirements(measured, figures, confidence);
        Stream.of(Criterion.values()).filter(Criterion::isObjective)
                .forEach(objective -> objective(objective, measured, figures, confidence).ifPresent(results::add));
        results.replaceAll(one -> one.criterion() == Criterion.SPURIOUS_ELECTIONS ? withExposure(one, figures) : one);
        results.replaceAll(one -> withEvidence(one, figures, cell));
        results.replaceAll(one -> enforced(one, cell));
        Targets targets = figures.result().targets();
        Proportion tested = targets.coverage();
        results.replaceAll(result -> scenario || targets.required().isEmpty() ? result : covered(result, tested));
        // An outage or an exit without a known cause keeps a pass provisional.
        return new Evaluation(figures.result(), scenario ? results : SiteRule.apply(analysis, cell, results),
                (!tuning || measured.verdict() == Status.PASS)
                        && figures.disruptions().outages(Cause.Type.UNKNOWN).isEmpty()
                        && figures.disruptions().exits().isEmpty());
    }

    private List<CriterionResult> requirements(Evaluation measured, FigureSet figures, Confidence confidence) {
        Cell cell = measured.cell();
        List<CriterionResult> results = new ArrayList<>(List.of(safety(measured)));
        schedules(cell).ifPresent(results::add);
        figures.disruptions().unrecovered().stream().limit(1).forEach(trial -> results
                .add(CriterionResult.of(Criterion.RECOVERS, Outcome.MISSED).with(Outcome.MISSED, trial.problem())));
        givenUp(cell).ifPresent(results::add);
        measured.results().stream().filter(one -> one.criterion().role() == Role.REQUIREMENT)
                .filter(one -> tuning || !scenario && countsForProduct(one, figures, confidence)).forEach(results::add);
        if (!scenario) {
            CoverageRule.of(run, figures.result(), goals).ifPresent(results::add);
        }
        if (!tuning) {
            results.add(CriterionResult.of(Criterion.DOWNTIME_OBSERVED,
                    observed(confidence) && confidence.claims().stream().noneMatch(
                            claim -> claim.discarded() > 0 && claim.outcome() == Outcome.UNDECIDED)
                                    ? Outcome.CONFIRMED
                                    : Outcome.UNDECIDED));
            uncheckedWrites(figures).ifPresent(results::add);
            faultFreeFailures(figures, cell).ifPresent(results::add);
        }
        return results;
    }

    /** Returns the result of an objective, if the configuration is judged by it. */
    private Optional<CriterionResult> objective(Criterion objective, Evaluation measured, FigureSet figures,
            Confidence confidence) {
        Cell cell = measured.cell();
        boolean chosen = Criterion.chosen(run).contains(objective) && !plan.isAddedControl(cell);
        if (objective.role() == Role.SERVICE_OBJECTIVE) {
            return chosen || isServiceDefault(objective, cell)
                    ? Optional.of(applied(service(objective, confidence, cell, chosen), cell))
                    : Optional.empty();
        }
        if (objective == Criterion.LOAD) {
            return chosen ? LoadRule.of(analysis.run(), cell, goals) : Optional.empty();
        }
        if (objective == Criterion.BURST) {
            return chosen ? BurstRule.of(analysis.run(), cell, goals) : Optional.empty();
        }
        Optional<CriterionResult> found = tuning(measured, objective, figures);
        if (chosen) {
            long limit = run.objectives().get(objective.key());
            return Optional.of(applied(found.or(() -> ApplicationObjectives.judge(analysis.run(), cell, objective))
                    .or(() -> objective.figure()
                            .map(figure -> CriterionResult.of(objective, figure.estimate(figures.get(figure)), limit)))
                    .orElse(CriterionResult.of(objective, Outcome.NOT_MEASURED)).with(new Limit(limit, true, true)),
                    cell));
        }
        // A product's steady state is too short to meet the limit on elections, but long enough to miss it.
        return found.filter(result -> tuning || objective == Criterion.SPURIOUS_ELECTIONS && result.missed()
                && !result.simulated());
    }

    /** A configuration that does not work misses every objective, so it fails a run that enforces them. */
    private CriterionResult enforced(CriterionResult result, Cell cell) {
        return result.missed() && result.criterion().role() == Role.REQUIREMENT && goals.enforced()
                && !plan.isReference(cell) && !plan.isAddedControl(cell)
                        ? result.with(new Limit(result.limit().value(), false, true))
                        : result;
    }

    private Optional<CriterionResult> givenUp(Cell cell) {
        return run.cells().stream().filter(planned -> planned.cell().equals(cell) && !planned.givenUp().isEmpty())
                .findFirst().map(planned -> CriterionResult.of(Criterion.TESTED, Outcome.UNDECIDED)
                        .with(Outcome.UNDECIDED, planned.givenUp()).with(new Limit(0, true, true)));
    }

    private Optional<CriterionResult> faultFreeFailures(FigureSet figures, Cell cell) {
        return Optional.of(figures.disruptions().faultFreeFailures())
                .filter(share -> !cell.yardstick() && share.low() > MAX_FAULT_FREE_FAILURES)
                .map(share -> new CriterionResult(Criterion.SERVES, Outcome.UNDECIDED,
                        new Limit(MAX_FAULT_FREE_FAILURES, true, goals.enforced()), Optional.empty(), List.of(), share,
                        ""));
    }

    /** They may be lost, so they prevent a pass whether or not the user has set the RPO. */
    private Optional<CriterionResult> uncheckedWrites(FigureSet figures) {
        return figures.clients().lost().coverage().unchecked() == 0
                ? Optional.empty()
                : Optional.of(CriterionResult.of(Criterion.WRITES_CHECKED, Outcome.UNDECIDED)
                        .with(new Limit(0, true, goals.enforced() && !plan.isReference(figures.result().cell()))));
    }

    private CriterionResult withEvidence(CriterionResult result, FigureSet figures, Cell cell) {
        boolean judged = result.criterion().isObjective() && result.outcome() != Outcome.NOT_APPLICABLE
                && !result.open() && !result.simulated();
        // The check of the load counts its own requests, and comes before any trial.
        boolean missedLoad = result.criterion() == Criterion.LOAD && result.missed();
        return !judged || missedLoad || figures.has(result.criterion().sensor())
                ? result
                : applied(CriterionResult.of(result.criterion(), Outcome.NOT_MEASURED).with(result.limit()), cell);
    }

    /** Without a forecast, zero elections show only that nothing in the steady state could cause one. */
    private CriterionResult withExposure(CriterionResult result, FigureSet figures) {
        Optional<CriterionResult> expected = figures.forecast().map(forecast -> withRate(result,
                forecast.elections(Forecast.DAY), forecast.simulated(), "expected from the exposure"));
        // A count that decides the limit is better evidence than a model.
        Optional<CriterionResult> judged = ObservedRate.of(run, figures.result().cell()).flatMap(count -> Optional
                .of(withRate(result, count.daily(), false, "observed in your cluster"
                        + (count.order() == 0 ? "" : " with " + count.count().timeouts() + " timeouts")))
                .filter(seen -> !seen.open() || count.order() == 0 && expected.isEmpty())).or(() -> expected);
        if (judged.isPresent()) {
            return judged.get();
        }
        if (result.finding().filter(steady -> steady.value() == 0).isEmpty()) {
            return result;
        }
        long byTimers = figures.result().cell().own() ? Math.max(0, figures.result().toleratedPause()) : 0;
        boolean simulated = run.backendDescription().simulated() || figures.get(Figures.TOLERANCE).simulated();
        String source = simulated ? Finding.SIMULATED : "";
        return result.conditionalOn(figures.tolerances().get(DisturbanceKind.SILENCE)
                .map(found -> new Silence(found.low(), source)).orElse(new Silence(byTimers, Silence.COMPUTED)));
    }

    /**
     * Adds the elections of the topology's disturbances to those of the steady state. A few real minutes without an
     * election bound nothing, so the exposure replaces them.
     */
    private static CriterionResult withRate(CriterionResult result, Estimate daily, boolean modeled, String source) {
        Optional<Finding> steady = result.finding().filter(one -> one.value() > 0 || one.simulated());
        Interval base = steady.map(Finding::interval).orElse(new Interval(0, 0));
        // Two upper bounds are rarely reached at once, so their margins add as independent errors do.
        double value = daily.value() + steady.map(Finding::value).orElse(0.0);
        Interval sum = new Interval(daily.low() + (result.missed() ? base.low() : 0), value
                + Math.hypot(daily.high() - daily.value(), base.high() - steady.map(Finding::value).orElse(0.0)));
        double limit = result.limit().value();
        Finding.Outcome status = sum.low() > limit
                ? Finding.Outcome.MISSED
                : sum.high() <= limit ? Finding.Outcome.MET : Finding.Outcome.NOT_MEASURED;
        boolean simulated = modeled || daily.low() <= limit && steady.filter(Finding::simulated).isPresent();
        return CriterionResult.of(new Finding(Metric.SPURIOUS_PER_DAY, status, value, daily.beyond(), sum,
                limit, daily.n(), source + (simulated ? ", " + Finding.SIMULATED : "")))
                .with(result.limit());
    }

    /** An objective must hold for every target, and an untested one may be the worst. */
    private static CriterionResult covered(CriterionResult result, Proportion tested) {
        return result.criterion().isObjective() && result.met() && tested.hits() < tested.n()
                ? result.with(Outcome.UNDECIDED, "only " + tested.hits() + " of " + tested.n() + " faults were tested")
                : result;
    }

    /** A few trials within the limit meet the p99 time to first write, but do not confirm it. */
    private static Optional<CriterionResult> tuning(Evaluation measured, Criterion objective, FigureSet figures) {
        return measured.result(objective).map(result -> {
            boolean few = result.met() && result.n() < Sample.MIN_FOR_P99 && measured.verdict() != Status.PASS;
            return objective == Criterion.TIME_TO_FIRST_WRITE && (few || boundedByDowntime(result, figures))
                    ? result.with(Outcome.MET, "")
                    : result;
        });
    }

    /**
     * Longhaul may heal a fault before the farthest region has written, which censors its time to first write. Write
     * downtime follows that region to the end of the trial, and is never shorter.
     */
    private static boolean boundedByDowntime(CriterionResult result, FigureSet figures) {
        List<RegionWait> gaps = Stream.of(TrialKind.KILL, TrialKind.CUT_OFF)
                .flatMap(fault -> figures.failovers().connected(fault).stream()).toList();
        return result.outcome() == Outcome.UNDECIDED && figures.result().targets().required().isEmpty()
                && !gaps.isEmpty()
                && gaps.stream().allMatch(gap -> !gap.writes().isEmpty() && gap.writes().censoredCount() == 0
                        && gap.writes().longest() + gap.late() <= result.limit().value());
    }

    /** {@code -Dobjective.enforce} and {@code --until-confident} refer to these objectives in every kind of run. */
    private boolean isServiceDefault(Criterion objective, Cell cell) {
        boolean wanted = !tuning || goals.enforced() || plan.isOn("until-confident", cell).orElse(false);
        return wanted && !plan.isAddedControl(cell) && !plan.onlyMeasuresApplication()
                && (objective != Criterion.REVOCATION || !tuning && !scenario
                        || plan.plans(cell, TrialKind.WITHDRAWAL));
    }

    private CriterionResult safety(Evaluation measured) {
        CriterionResult safety = measured.result(Criterion.SAFETY).orElseThrow();
        CheckResult.Answer answer = analysis.clients(measured.cell()).map(clients -> clients.safety().answer())
                .orElse(CheckResult.Answer.OK);
        return safety.missed() || answer == CheckResult.Answer.OK
                ? safety
                : CriterionResult.of(Criterion.SAFETY,
                        answer == CheckResult.Answer.ILLEGAL ? Outcome.MISSED : Outcome.UNDECIDED);
    }

    /**
     * A discarded schedule needs a valid repeat. An open-ended run plans no number of schedules, and needs only one,
     * because a random schedule can ask for an impossible fault.
     */
    private Optional<CriterionResult> schedules(Cell cell) {
        List<TrialRecord> all = analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> trial.kind() == TrialKind.SCHEDULE && trial.cell().equals(cell)).toList();
        List<TrialRecord.Outcome> valid = all.stream().filter(TrialRecord::valid).map(TrialRecord::outcome).toList();
        int planned = run.cells().stream().filter(one -> one.cell().equals(cell)).findFirst()
                .map(one -> one.trials().get(TrialKind.SCHEDULE)).orElse(all.size());
        boolean asPlanned = !valid.isEmpty() && valid.size() >= Math.min(planned, all.size())
                && valid.stream().allMatch(TrialRecord.Outcome.OK::equals);
        Outcome otherwise = valid.contains(TrialRecord.Outcome.NOT_RECOVERED) ? Outcome.MISSED : Outcome.UNDECIDED;
        // Exit code 2 means a mistaken operator step, so a failure after correct ones needs another.
        Limit limit = new Limit(0, false, all.stream().anyMatch(TrialRecord::ranProcedure));
        return Optional
                .of(CriterionResult.of(Criterion.SCHEDULES, asPlanned ? Outcome.CONFIRMED : otherwise).with(limit))
                .filter(any -> !all.isEmpty());
    }

    /** A product is judged by its clients. A leader that Longhaul could not see is no failure if they were served. */
    private boolean countsForProduct(CriterionResult requirement, FigureSet figures, Confidence confidence) {
        boolean invisible = !figures.clients().seenToLead() && observed(confidence);
        List<FaultRow> failovers = figures.failovers().measured();
        long recovered = failovers.stream().filter(trial -> trial.longestWait().censoredCount() == 0).count();
        return switch (requirement.criterion()) {
            case SINGLE_POINTS -> true;
            case REGIONS_SERVED -> !requirement.open();
            case KEEPS_LEADER -> requirement.missed() && !invisible;
            case ELECTS_LEADER -> requirement.missed() && !invisible && 2 * recovered <= failovers.size();
            default -> requirement.missed();
        };
    }

    private boolean observed(Confidence confidence) {
        return confidence.claim(Criterion.RTO, scenario ? TrialKind.SCHEDULE : TrialKind.KILL).map(Claim::outcome)
                .filter(outcome -> outcome != Outcome.NOT_MEASURED && outcome != Outcome.UNDECIDED).isPresent();
    }

    private CriterionResult service(Criterion objective, Confidence confidence, Cell cell, boolean chosen) {
        List<Claim> claims = confidence.claims().stream().filter(claim -> claim.objective() == objective).toList();
        Outcome outcome = claims.stream().allMatch(claim -> claim.trials() == 0)
                ? Outcome.NOT_MEASURED
                : Collections.max(claims.stream().map(claim -> outcome(claim, cell)).toList());
        long limit = switch (objective) {
            case RTO -> goals.service();
            case RPO -> goals.loss();
            default -> goals.revocation();
        };
        return new CriterionResult(objective, outcome, new Limit(limit, chosen, goals.enforced()), Optional.empty(),
                claims, Estimate.NONE, "");
    }

    /** A fault that the user left out only keeps a pass provisional. One that was planned must have been measured. */
    private Outcome outcome(Claim claim, Cell cell) {
        if (claim.trials() == 0) {
            return claim.kinds().stream().anyMatch(kind -> plan.plans(cell, kind)) ? Outcome.UNDECIDED : Outcome.MET;
        }
        return claim.outcome() == Outcome.MET && !claim.needsConfidence() ? Outcome.CONFIRMED : claim.outcome();
    }

    /** Adds why an objective is open. Missing trials of the reference must not fail a run that tests products. */
    private CriterionResult applied(CriterionResult result, Cell cell) {
        if (!result.open()) {
            return result;
        }
        if (plan.isReference(cell)) {
            return result.with(new Limit(result.limit().value(), false, false));
        }
        Outcome outcome = plan.isForOthers(result.criterion(), cell) ? Outcome.NOT_APPLICABLE : result.outcome();
        return plan.obstacle(result.criterion(), cell).map(why -> result.with(outcome, why)).orElse(result);
    }
}
