package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@link Agenda}'s rule for the repeats that {@code -Duntil-confident} adds for each open objective. */
public record FurtherTrials(Agenda agenda) {
    /** The claims of a configuration that has no trial yet. */
    public static final Confidence UNTESTED = new Confidence(Stream
            .of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF, TrialKind.WITHDRAWAL)
            .map(kind -> new Claim(kind == TrialKind.WITHDRAWAL ? Criterion.REVOCATION : Criterion.RTO, List.of(kind),
                    0, 0, 0, Sample.EMPTY))
            .toList(), List.of());

    /** The results are judged after this many trials of a kind at the latest, because misses may settle it early. */
    private static final int MAX_BATCH = 40;
    /** A miss rate of exactly 5% is never settled, and a simulated run has no deadline. */
    private static final int MAX_TRIALS = 1000;

    /** Returns whether an objective that the plan's trials can test is neither proven nor disproven. */
    public boolean isOpen(Confidence confidence) {
        return claims(confidence).anyMatch(claim -> claim.status() == Confidence.Status.OPEN);
    }

    /** Returns the trials that would settle every objective, if none of them misses. */
    public CellPlan all(Confidence confidence) {
        return plan(claims(confidence), Integer.MAX_VALUE);
    }

    /** Returns the next batch. */
    List<Step> steps(Confidence confidence) {
        return new Steps(plan(claims(confidence).filter(this::gainsFromTrials), MAX_BATCH), agenda.topology()).all()
                .stream().filter(Step::isCounted).toList();
    }

    private CellPlan plan(Stream<Claim> claims, int limit) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        claims.forEach(claim -> {
            List<TrialKind> kinds = repeatable(claim);
            int each = Math.min(limit, Math.ceilDiv(claim.moreTrials(), kinds.size()));
            kinds.forEach(kind -> counts.merge(kind, each * variants(kind), Math::max));
        });
        counts.values().removeIf(count -> count == 0);
        Map<TrialKind, Integer> first = new HashMap<>(agenda.plan().trials());
        agenda.finished().map(Result.Trial::step).filter(Step::isCounted)
                .forEach(step -> first.merge(step.kind(), step.index() + 1, Math::max));
        return agenda.plan().with(counts, first);
    }

    /** Some trials give no evidence, for example if the clients rest. More of those would not help. */
    private boolean gainsFromTrials(Claim claim) {
        int before = agenda.results().stream()
                .flatMap(result -> result instanceof Result.Judged(Confidence then)
                        ? then.claims().stream()
                        : Stream.empty())
                .filter(old -> old.objective() == claim.objective() && old.kinds().equals(claim.kinds()))
                .mapToInt(Claim::trials).reduce(0, Math::max);
        return claim.trials() > before && claim.trials() < MAX_TRIALS * claim.kinds().size();
    }

    private Stream<Claim> claims(Confidence confidence) {
        return confidence.claims().stream().filter(claim -> claim.needsConfidence() && !repeatable(claim).isEmpty());
    }

    private List<TrialKind> repeatable(Claim claim) {
        return claim.kinds().stream().filter(kind -> agenda.plan().count(kind) > 0 && variants(kind) > 0).toList();
    }

    /** Revocation has one trial without a fault, and needs its further trials once for each of the other variants. */
    private int variants(TrialKind kind) {
        return kind == TrialKind.WITHDRAWAL ? agenda.plan().count(kind) - 1 : 1;
    }
}
