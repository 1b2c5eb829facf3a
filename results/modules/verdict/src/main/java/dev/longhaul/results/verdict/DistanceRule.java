package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.tolerance.Forecast;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Judges a configuration at one distance, by the same criteria as in its own topology. */
public final class DistanceRule {

    /** The four charts. Each criterion belongs to one of them. */
    public enum Topic {
        ELECTIONS,
        FAILOVER,
        SPLIT_BRAIN,
        WRITE_LATENCY;

        public static Topic of(Criterion criterion) {
            return switch (criterion) {
                case KEEPS_LEADER, STEADY_STATE, SPURIOUS_ELECTIONS -> ELECTIONS;
                case SAFETY, RPO, REVOCATION -> SPLIT_BRAIN;
                case WRITE_FACTOR, LOAD, BURST, THROUGHPUT, LATENCY -> WRITE_LATENCY;
                default -> FAILOVER;
            };
        }
    }

    /**
     * A point with its result.
     *
     * @param missed the most severe criterion first
     * @param tested the topics for which the point has evidence. It holds in those in which it misses nothing.
     * @param doubted the topics with a value beyond its limit, but too few trials to call that a miss
     */
    public record Judged(DistancePoint point, List<Criterion> missed, Set<Topic> tested, Set<Topic> doubted) {

        public Optional<Criterion> missed(Topic topic) {
            return missed.stream().filter(criterion -> Topic.of(criterion) == topic).findFirst();
        }

        /** Returns whether trials failed a leader here, but are no evidence: too brief, or not in the worst site. */
        boolean leavesFailoverOpen() {
            return !point.simulated() && !point.lostSites().isEmpty() && !tested.contains(Topic.FAILOVER);
        }

        /** Returns whether the point is evidence that the candidate meets the criteria of a topic. */
        boolean holds(Topic topic) {
            return tested.contains(topic) && !doubted.contains(topic) && missed(topic).isEmpty();
        }
    }

    private DistanceRule() {
    }

    /** Judges the trials at one distance. */
    static Judged measured(DistancePoint point, Evaluation evaluation) {
        List<Criterion> missed = evaluation.results().stream().filter(CriterionResult::missed)
                .map(CriterionResult::criterion).toList();
        Set<Topic> tested = tested(point);
        // A fault that was healed before writes resumed shows nothing, unless it lasted long enough to miss the RTO.
        if (point.downtime().censoredCount() > 0) {
            tested.remove(Topic.FAILOVER);
        }
        // A trial on a busy host gives no figure, but its upper bound can still meet the RTO.
        List<Confidence.Claim> rto = evaluation.result(Criterion.RTO).map(CriterionResult::claims).orElse(List.of());
        if (rto.stream().anyMatch(claim -> claim.undecided() > 0)) {
            tested.remove(Topic.FAILOVER);
        } else if (rto.stream().anyMatch(claim -> claim.trials() > 0)) {
            tested.add(Topic.FAILOVER);
        }
        if (point.untestedSite().isPresent()) {
            tested.remove(Topic.FAILOVER);
        }
        return new Judged(point, missed, tested, doubts(point, evaluation));
    }

    /** One accident misses no criterion, but a candidate does not hold where it had one. */
    private static Set<Topic> doubts(DistancePoint point, Evaluation evaluation) {
        Set<Topic> doubted = EnumSet.noneOf(Topic.class);
        boolean withinLimit = evaluation.result(Criterion.SPURIOUS_ELECTIONS).filter(CriterionResult::met).isPresent();
        if (point.elections().events() > 0 && !withinLimit) {
            doubted.add(Topic.ELECTIONS);
        }
        boolean neverServed = point.figures().result().trials().values().stream()
                .anyMatch(count -> count.failedToStart() > 0);
        if (point.stop().isPresent() || neverServed) {
            doubted.add(Topic.FAILOVER);
        }
        if (evaluation.result(Criterion.WRITES_CHECKED).isPresent()) {
            doubted.add(Topic.SPLIT_BRAIN);
        }
        return doubted;
    }

    /** Judges a simulation, whose totals can miss the RTO too if the user set one. */
    public static Judged simulated(DistancePoint point, Map<String, Long> objectives) {
        Evaluation totals = new TuningCriteria(point.figures().result(), Objectives.of(objectives)).evaluate();
        SortedSet<Criterion> missed = new TreeSet<>();
        totals.results().stream().filter(CriterionResult::missed).forEach(result -> missed.add(result.criterion()));
        long worstWait = FigureSet.LEADER_FAILURES.stream()
                .mapToLong(fault -> point.figures().writeDowntime(fault).longest()).max().orElseThrow();
        if (worstWait > objectives.getOrDefault(Goals.RTO, Long.MAX_VALUE)) {
            missed.add(Criterion.RTO);
        }
        double dailyLimit = totals.result(Criterion.SPURIOUS_ELECTIONS).orElseThrow().limit().value();
        if (point.forecast().low() > dailyLimit * Forecast.MONTH / Forecast.DAY) {
            missed.add(Criterion.SPURIOUS_ELECTIONS);
        }
        Set<Topic> doubted = EnumSet.noneOf(Topic.class);
        totals.objectives().stream().filter(result -> result.value() > result.limit().value())
                .forEach(result -> doubted.add(Topic.of(result.criterion())));
        // A p99 of so few trials is their worst.
        totals.result(Criterion.TIME_TO_FIRST_WRITE).filter(result -> worstWait > result.limit().value())
                .ifPresent(result -> doubted.add(Topic.FAILOVER));
        if (point.stop().isPresent()) {
            doubted.add(Topic.FAILOVER);
        }
        // The simulated disks are as slow as the run's own, but the totals' minimum latency has no disk in it.
        missed.remove(Criterion.WRITE_FACTOR);
        doubted.remove(Topic.WRITE_LATENCY);
        return new Judged(point, List.copyOf(missed), tested(point), doubted);
    }

    private static Set<Topic> tested(DistancePoint point) {
        Set<Topic> tested = EnumSet.noneOf(Topic.class);
        // Trials are too short to show that elections are rare.
        if (point.simulated() && point.steadyElections().measured()) {
            tested.add(Topic.ELECTIONS);
        }
        if (!point.downtime().isEmpty() || !point.timeToLeader(true).isEmpty()) {
            tested.add(Topic.FAILOVER);
        }
        if (point.splitBrain().measured()) {
            tested.add(Topic.SPLIT_BRAIN);
        }
        if (!point.figures().writeLatencies().isEmpty()) {
            tested.add(Topic.WRITE_LATENCY);
        }
        return tested;
    }
}
