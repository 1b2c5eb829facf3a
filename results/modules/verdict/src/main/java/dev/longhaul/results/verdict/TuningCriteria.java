package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.run.TrialCount;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The criteria that the totals of a configuration can decide: the basic requirements and the tuning objectives. The
 * simulation decides what the real trials leave open, unless it disagrees with them.
 */
final class TuningCriteria {
    private static final Set<Metric> OF_LEADERS = EnumSet.of(Metric.TIME_TO_LEADER, Metric.SPURIOUS_PER_DAY);

    private final CellResult cell;
    private final List<Objective> objectives;
    private final RealFindings real;
    private final Fitness fitness;
    private final Optional<Twin> simulation;

    TuningCriteria(CellResult cell, List<Objective> objectives) {
        this.cell = cell;
        this.objectives = objectives;
        real = new RealFindings(cell, cell.context().writes());
        fitness = new Fitness(cell, cell.context().replacement(), cell.context().simulated());
        simulation = cell.twin().filter(this::agrees);
    }

    private boolean agrees(Twin twin) {
        return !twin.disagrees() && !(cell.leaderless() && real.areLaterThan(twin));
    }

    Evaluation evaluate() {
        return new Evaluation(cell,
                findings().stream().filter(TuningCriteria::counts).map(CriterionResult::of).toList(),
                isThorough());
    }

    /** Few runs fail the leader often enough in each region. That leaves a doubt only if writes did stop. */
    private static boolean counts(Finding finding) {
        boolean open = finding.metric() == Metric.WRITES_GO_ON && finding.status() == Finding.Outcome.NOT_MEASURED;
        return !open || finding.value() < finding.limit();
    }

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        boolean byTarget = !cell.targets().required().isEmpty();
        for (Objective objective : objectives) {
            (byTarget ? ofTargets(objective) : ofTrials(objective)).ifPresent(findings::add);
        }
        findings.add(violations());
        findings.addAll(byTarget ? List.of(singlePoints()) : requirements());
        return findings;
    }

    private Optional<Finding> ofTrials(Objective objective) {
        if (cell.leaderless() && OF_LEADERS.contains(objective.metric())) {
            return Optional.empty();
        }
        Finding measured = real.held(objective);
        return Optional.of(simulated().map(twin -> twin.decided(measured)).orElse(measured));
    }

    /** Each target gets few trials, so one trial is enough to miss an objective. */
    private Optional<Finding> ofTargets(Objective objective) {
        Metric metric = objective.metric();
        if (!objective.chosen() && metric == Metric.WRITE_FACTOR) {
            return Optional.empty();
        }
        Targets targets = cell.targets();
        return Optional.of(switch (metric) {
            case TIME_TO_FIRST_WRITE -> RealFindings.time(metric,
                    targets.worst().flatMap(worst -> worst.writes().median()), objective.limit(), "longest wait");
            case TIME_TO_LEADER -> RealFindings.median(metric, targets.timeToLeader(), objective.limit(), "");
            case SPURIOUS_PER_DAY -> real.held(objective);
            default -> RealFindings.unmeasured(metric, objective.limit());
        });
    }

    private List<Finding> requirements() {
        if (cell.leaderless()) {
            Finding served = fitness.servedAgain();
            return List.of(simulated().map(twin -> twin.servedAgain(served)).orElse(served));
        }
        Finding leaderless = fitness.leaderless();
        Finding elected = fitness.leaderFound();
        return List.of(simulated().map(twin -> twin.leaderless(leaderless)).orElse(leaderless),
                simulated().map(twin -> twin.leaderFound(elected)).orElse(elected),
                fitness.writesGoOn(simulation.map(Twin::lostRegions).orElse(List.of())), steadyState());
    }

    private Finding steadyState() {
        Finding observed = fitness.quietTime();
        return simulated().map(twin -> twin.quietTime(observed)).orElse(observed);
    }

    private Optional<TwinFindings> simulated() {
        return simulation.map(TwinFindings::new);
    }

    private Finding singlePoints() {
        Targets targets = cell.targets();
        int found = targets.singlePoints().size();
        Finding.Outcome outcome = Finding.Outcome.NOT_MEASURED;
        if (found > 0) {
            outcome = Finding.Outcome.MISSED;
        } else if (targets.coverage().share() == 1) {
            outcome = Finding.Outcome.MET;
        }
        return new Finding(Metric.SINGLE_POINTS, outcome, found, false, Interval.UNKNOWN, 0, targets.faults().size(),
                "");
    }

    private Finding violations() {
        int trials = cell.trials().values().stream().mapToInt(TrialCount::run).sum();
        int inTrials = cell.context().violations();
        int all = inTrials + cell.twin().map(Twin::violations).orElse(0);
        return new Finding(Metric.VIOLATIONS, all > 0 ? Finding.Outcome.MISSED : Finding.Outcome.MET, all, false,
                Interval.UNKNOWN, 0, trials, all > 0 && inTrials == 0 ? Finding.SIMULATED : "");
    }

    /** A pass needs a long simulation. A leaderless system has no steady state, and needs a p99 of failures instead. */
    private boolean isThorough() {
        if (!cell.targets().required().isEmpty()) {
            return false;
        }
        if (cell.leaderless()) {
            return simulation.filter(twin -> twin.lostNodes() >= Sample.MIN_FOR_P99).isPresent();
        }
        boolean longTrials = cell.context().simulated() && steadyState().value() >= Twin.LEAST_QUIET;
        return longTrials || simulation.filter(Twin::longEnough).isPresent();
    }
}
