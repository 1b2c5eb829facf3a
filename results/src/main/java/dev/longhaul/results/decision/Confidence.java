package dev.longhaul.results.decision;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.MissRate;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Whether at least 95% of a system's failures meet each objective, at 95% confidence. The answers stay valid if a run
 * looks at them after every trial and stops when it likes them.
 *
 * @param claims the RTO for each fault that the topology allows, then the RPO, then revocation
 */
@API(status = API.Status.INTERNAL)
public record Confidence(List<Claim> claims) {
    /** Three faults, the RPO and three kinds of revocation trial share the 5% risk of a wrong {@code MISSED}. */
    private static final int MOST_TESTS = 7;

    /** What a claim is about. */
    public enum Objective {
        RTO,
        RPO,
        REVOCATION
    }

    /** What the trials prove, from best to worst. */
    public enum Status {
        /** At least 95% of such failures meet the objective. */
        MET,
        /** Neither is proven yet. */
        OPEN,
        /** More than 5% of such failures miss the objective. */
        MISSED
    }

    /**
     * One objective, over the trials of some kinds. For revocation, the counts are those of the least favorable
     * situation: no fault, a partition or a region loss. Each situation needs {@link #moreTrials()}.
     *
     * @param trials includes the misses and the undecided trials
     * @param undecided trials that ended too early to tell; they support neither {@code MET} nor {@code MISSED}
     */
    public record Claim(Objective objective, List<TrialKind> kinds, int trials, int misses, int undecided) {
        public Claim {
            kinds = List.copyOf(kinds);
        }

        public Status status() {
            if (MissRate.tolerable(misses + undecided, trials)) {
                return Status.MET;
            }
            return MissRate.excessive(misses, trials, MOST_TESTS) ? Status.MISSED : Status.OPEN;
        }

        /** Returns the 95% upper bound of the miss rate, from 0 to 1. */
        public double upperBound() {
            return MissRate.upperBound(misses + undecided, trials);
        }

        /** Returns how many further trials without a miss would settle the claim; 0 if it is settled. */
        public int moreTrials() {
            return status() == Status.OPEN ? MissRate.trialsNeeded(misses + undecided, trials) : 0;
        }
    }

    public Confidence {
        claims = List.copyOf(claims);
    }

    /** Returns the confidence of each configuration, in the order of the run. Unprotected ones have none. */
    public static Map<Cell, Confidence> of(Analysis analysis) {
        Decision decision = Decision.of(analysis);
        Map<Cell, Confidence> all = new LinkedHashMap<>();
        decision.choices().forEach(choice -> all.put(choice.cell().cell(),
                of(Assessment.of(analysis.run().header(), decision.goals(), choice))));
        return all;
    }

    public static Confidence of(Assessment product) {
        List<TrialKind> faults = Assessment.FAULTS.stream().filter(product::applies).toList();
        List<Claim> claims = new ArrayList<>();
        faults.forEach(fault -> claims.add(rto(product.choice(), fault, product.goals().service())));
        claims.add(rpo(product.choice(), faults, product.goals()));
        claims.add(revocation(product.choice(), product.goals().revocation()));
        return new Confidence(claims);
    }

    /** Returns whether every claim is {@code MET}. */
    public boolean met() {
        return claims.stream().allMatch(claim -> claim.status() == Status.MET);
    }

    /** Returns the claim about an objective to which a kind of trial contributes. */
    public Optional<Claim> claim(Objective objective, TrialKind kind) {
        return claims.stream().filter(claim -> claim.objective == objective && claim.kinds.contains(kind)).findFirst();
    }

    private static Claim rto(Choice choice, TrialKind fault, long limit) {
        int trials = 0;
        int misses = 0;
        int undecided = 0;
        for (Interruption trial : choice.interruptions().trials()) {
            Optional<Outage> outage = Outage.of(trial.gaps()).filter(found -> found.fault() == fault);
            if (outage.isEmpty()) {
                continue;
            }
            trials++;
            if (outage.get().all().longest() > limit) {
                misses++;
            } else if (trial.gaps().stream().anyMatch(gap -> !gap.apart() && mayExceed(gap, limit))) {
                undecided++;
            }
        }
        return new Claim(Objective.RTO, List.of(fault), trials, misses, undecided);
    }

    private static boolean mayExceed(Gap gap, long limit) {
        return Stream.of(gap.writes(), gap.reads())
                .anyMatch(wait -> wait.censoredCount() > 0 || wait.longest() + gap.late() > limit);
    }

    private static Claim rpo(Choice choice, List<TrialKind> faults, Goals goals) {
        Lost lost = choice.lost();
        Choice.Status status = choice.loss(goals);
        int misses = status != Choice.Status.MISSED
                ? 0
                : (int) Math.max(1,
                        lost.reaches().stream().filter(reach -> goals.loss() == 0 || reach > goals.loss()).count());
        return new Claim(Objective.RPO, faults, status == Choice.Status.OPEN ? 0 : Math.max(misses, lost.failures()),
                misses, 0);
    }

    private static Claim revocation(Choice choice, long limit) {
        return choice.revocations().stream().map(delays -> revocation(delays, limit))
                .max(Comparator.comparing(Claim::status).thenComparingDouble(Claim::upperBound))
                .orElseGet(() -> revocation(Sample.EMPTY, limit));
    }

    private static Claim revocation(Sample delays, long limit) {
        return new Claim(Objective.REVOCATION, List.of(TrialKind.WITHDRAWAL), delays.n(),
                (int) LongStream.concat(delays.observed(), delays.censored()).filter(delay -> delay > limit).count(),
                (int) delays.censored().filter(delay -> delay <= limit).count());
    }
}
