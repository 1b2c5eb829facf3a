package dev.longhaul.results.measure;

import dev.longhaul.results.evaluation.CriterionResult;
import dev.longhaul.results.evaluation.Evaluation;
import dev.longhaul.results.measure.Verdict.Finding;
import dev.longhaul.results.measure.Verdict.Kind;
import dev.longhaul.results.measure.Verdict.Metric;
import dev.longhaul.results.measure.Verdict.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the findings of a configuration for the tuning criteria, and has {@link Evaluation} combine them. A
 * leaderless system needs no steady state. Its simulation needs enough node failures for a p99 instead.
 * <p>
 * What is known is a matter of {@link Evidence}. The twin speaks where the real trials do not decide, and, but for a violation, only where they do not
 * tell it from themselves.
 */
final class VerdictRules {
    /** Least simulated time for "fits", ns. */
    static final double LEAST_FIT = Twin.LEAST_QUIET;

    private static final Set<Metric> OF_LEADERS = EnumSet.of(Metric.TIME_TO_LEADER, Metric.SPURIOUS_PER_DAY);

    private final List<Objective> objectives;
    private final CellResult cell;
    private final RealFindings real;
    private final Fitness fitness;
    private final int violations;
    private final boolean simulated;

    /**
     * @param world what writes take there
     * @param replacement {@link Stalls#replacement}
     * @param violations of safety in the real trials
     * @param simulated whether these are simulated, too
     */
    VerdictRules(List<Objective> objectives, CellResult cell, WorldWrites world, long replacement, int violations,
            boolean simulated) {
        this.objectives = objectives;
        this.cell = cell;
        this.real = new RealFindings(cell, world);
        this.fitness = new Fitness(cell, replacement, simulated);
        this.violations = violations;
        this.simulated = simulated;
    }

    Verdict verdict() {
        if (!cell.targets().required().isEmpty()) {
            return byTargets(cell.targets());
        }
        Optional<Twin> heard = cell.twin()
                .filter(twin -> !twin.disagrees() && !(cell.leaderless() && real.areLaterThan(twin)));
        Optional<TwinFindings> twin = heard.map(TwinFindings::new);
        List<Finding> findings = new ArrayList<>();
        for (Objective objective : objectives) {
            if (cell.leaderless() && OF_LEADERS.contains(objective.metric())) {
                continue;
            }
            Finding held = real.held(objective);
            findings.add(twin.map(t -> t.decided(held)).orElse(held));
        }
        Finding safe = violations();
        List<Finding> usable = cell.leaderless()
                ? List.of(twin.map(t -> t.servedAgain(fitness.servedAgain())).orElseGet(fitness::servedAgain))
                : List.of(
                        twin.map(t -> t.leaderless(fitness.leaderless())).orElseGet(fitness::leaderless),
                        twin.map(t -> t.leaderFound(fitness.leaderFound())).orElseGet(fitness::leaderFound),
                        fitness.writesGoOn(heard.map(Twin::lostRegions).orElse(List.of())));
        Finding enough = cell.leaderless()
                ? usable.get(0)
                : twin.map(t -> t.quietTime(fitness.quietTime())).orElseGet(fitness::quietTime);
        findings.add(safe);
        findings.addAll(usable);
        if (!cell.leaderless()) {
            findings.add(enough);
        }
        return verdict(findings, heard.filter(this::saysEnough).isPresent() || simulated && enough.value() >= LEAST_FIT,
                enough);
    }

    /** Each target gets few trials, so one trial is enough to show a single point of failure or a missed objective. */
    private Verdict byTargets(Targets targets) {
        List<Finding> findings = new ArrayList<>();
        objectives.stream().filter(one -> one.chosen() || one.metric() == Metric.TIME_TO_FIRST_WRITE)
                .forEach(one -> findings.add(switch (one.metric()) {
                    case TIME_TO_FIRST_WRITE -> RealFindings.time(one.metric(),
                            targets.worst().flatMap(worst -> worst.writes().median()), one.limit(), "longest wait");
                    case TIME_TO_LEADER -> RealFindings.median(one.metric(), targets.timeToLeader(), one.limit(), "");
                    default -> RealFindings.unmeasured(one.metric(), one.limit());
                }));
        int found = targets.singlePoints().size();
        Status none = targets.coverage().share() == 1 ? Status.MET : Status.NOT_MEASURED;
        Finding points = new Finding(Metric.SINGLE_POINTS, found > 0 ? Status.MISSED : none, found, false,
                Interval.UNKNOWN, 0, targets.faults().size(), "");
        findings.addAll(List.of(violations(), points));
        return verdict(findings, false, points);
    }

    /** @param extent the finding that says how much evidence there is */
    private Verdict verdict(List<Finding> findings, boolean thorough, Finding extent) {
        Evaluation evaluation = Evaluation.tuning(cell, findings, thorough);
        Kind kind = evaluation.kind();
        return new Verdict(kind, evaluation.deciding().flatMap(CriterionResult::finding)
                .or(() -> findings.stream().filter(one -> kind == Kind.FITS && one.simulated()).findFirst())
                .orElse(extent), findings);
    }

    private boolean saysEnough(Twin twin) {
        return cell.leaderless() ? twin.lostNodes() >= Sample.MIN_FOR_P99 : twin.longEnough();
    }

    private Finding violations() {
        int trials = cell.trials().values().stream().mapToInt(TrialCount::run).sum();
        int simulated = cell.twin().map(Twin::violations).orElse(0);
        int all = violations + simulated;
        return new Finding(Metric.VIOLATIONS, all > 0 ? Status.MISSED : Status.MET, all, false, Interval.UNKNOWN, 0,
                trials, simulated > 0 && violations == 0 ? Finding.SIMULATED : "");
    }
}
