package dev.longhaul.results.measure;

import dev.longhaul.results.measure.Verdict.Finding;
import dev.longhaul.results.measure.Verdict.Kind;
import dev.longhaul.results.measure.Verdict.Metric;
import dev.longhaul.results.measure.Verdict.Status;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * From the figures of a cell to its verdict: the first of these that applies.
 * <ol>
 * <li>unsafe: a violation, in the twin too;
 * <li>unfit: more than 5 % of the fault-free time without a leader; or a leader found in fewer than half of the trials that needed one, of all
 * together or of those with a leader that cannot hear, or cannot be heard; or writes that went on after fewer than half of the losses of the
 * leader in some region;
 * <li>not enough data: it is not known that it is none of these;
 * <li>at a cost: an objective is missed;
 * <li>fits: all objectives met, and a twin of at least four days (or 400 elections), or simulated trials only and as many days of them;
 * <li>nothing against it.
 * </ol>
 * Where nobody ever leads, neither a leader nor quiet time without elections is asked for: it is unfit if clients were not served again after more than
 * half of the losses of a node, of all or of one region's, and not enough data if that is not known. In the place of days its twin needs as many
 * losses as a p99 has a bound with.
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
        if (cell.project().isPresent()) {
            return ServiceVerdict.of(cell.project().get(), objectives, violations());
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
        Optional<Finding> missed = missed(findings);
        boolean allMet = findings.stream().allMatch(f -> f.status() == Status.MET);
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
        if (safe.status() == Status.MISSED) {
            return new Verdict(Kind.UNSAFE, safe, findings);
        }
        if (missed(usable).isPresent()) {
            return new Verdict(Kind.UNFIT, missed(usable).get(), findings);
        }
        Optional<Finding> unknown = Stream.concat(Stream.of(enough), usable.stream()).filter(VerdictRules::open)
                .findFirst();
        if (unknown.isPresent()) {
            return new Verdict(Kind.NOT_ENOUGH_DATA, unknown.get(), findings);
        }
        if (missed.isPresent()) {
            return new Verdict(Kind.AT_A_COST, missed.get(), findings);
        }
        if (allMet && heard.filter(this::saysEnough).isPresent()) {
            return new Verdict(Kind.FITS, findings.stream().filter(Finding::simulated).findFirst().orElse(enough),
                    findings);
        }
        boolean fits = simulated && allMet && enough.value() >= LEAST_FIT;
        return new Verdict(fits ? Kind.FITS : Kind.NOTHING_AGAINST, enough, findings);
    }

    private boolean saysEnough(Twin twin) {
        return cell.leaderless() ? twin.lostNodes() >= Sample.MIN_FOR_P99 : twin.longEnough();
    }

    /** Not every run loses the leader of each region; where one did, and writes stopped, it has to be known what that was. */
    private static boolean open(Finding finding) {
        return finding.status() == Status.NOT_MEASURED
                && (finding.metric() != Metric.WRITES_GO_ON || finding.value() < finding.limit());
    }

    private static Optional<Finding> missed(List<Finding> findings) {
        return findings.stream().filter(f -> f.status() == Status.MISSED).findFirst();
    }

    private Finding violations() {
        int trials = cell.trials().values().stream().mapToInt(TrialCount::run).sum();
        int simulated = cell.twin().map(Twin::violations).orElse(0);
        int all = violations + simulated;
        return new Finding(Metric.VIOLATIONS, all > 0 ? Status.MISSED : Status.MET, all, false, Interval.UNKNOWN, 0,
                trials, simulated > 0 && violations == 0 ? Finding.SIMULATED : "");
    }
}
