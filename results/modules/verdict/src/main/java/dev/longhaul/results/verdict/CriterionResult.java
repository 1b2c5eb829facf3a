package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.verdict.Confidence.Claim;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How one configuration fared against one criterion.
 *
 * @param finding the evidence, if the criterion has a {@link Criterion#metric() metric}
 * @param claims the evidence for a service objective
 * @param figure the evidence, if the criterion has a {@link Criterion#figure() figure}
 * @param obstacle why the run could not measure or decide an objective, or what did not recover; otherwise empty
 * @param tolerated if the limit on spurious elections depends on the sites: the longest silence that causes no
 *            election
 */
public record CriterionResult(Criterion criterion, Outcome outcome, Limit limit, Optional<Finding> finding,
        List<Claim> claims, Estimate figure, String obstacle, Optional<Silence> tolerated) {
    /** From best to worst. */
    public enum Outcome {
        /** The objective is meant for other configurations of the run. */
        NOT_APPLICABLE,
        /** Met, with enough evidence for a pass. */
        CONFIRMED,
        /** Met by the trials so far. */
        MET,
        /** No election occurred, and the topology does not say how often the disturbances that cause one do. */
        CONDITIONAL,
        NOT_MEASURED,
        /** Measured too briefly or too rarely to tell. */
        UNDECIDED,
        MISSED
    }

    /**
     * The limit of a criterion.
     *
     * @param value in nanoseconds, or in the unit of the criterion's metric
     * @param chosen whether the user set it
     * @param enforced whether it decides the exit code
     */
    public record Limit(double value, boolean chosen, boolean enforced) {
        static final Limit NONE = new Limit(0, false, false);
    }

    /**
     * A silence of the leader.
     *
     * @param nanos its length, or 0 if that is unknown
     * @param source empty if real trials measured it; otherwise {@link Finding#SIMULATED} or {@link #COMPUTED}
     */
    public record Silence(long nanos, String source) {
        public static final String COMPUTED = "computed";
    }

    CriterionResult(Criterion criterion, Outcome outcome, Limit limit, Optional<Finding> finding, List<Claim> claims,
            Estimate figure, String obstacle) {
        this(criterion, outcome, limit, finding, claims, figure, obstacle, Optional.empty());
    }

    static CriterionResult of(Criterion criterion, Outcome outcome) {
        return new CriterionResult(criterion, outcome, Limit.NONE, Optional.empty(), List.of(), Estimate.NONE, "");
    }

    static CriterionResult of(Finding finding) {
        Outcome outcome = switch (finding.status()) {
            case MET -> Outcome.CONFIRMED;
            case MISSED -> Outcome.MISSED;
            case NOT_MEASURED -> Double.isNaN(finding.value()) ? Outcome.NOT_MEASURED : Outcome.UNDECIDED;
        };
        return new CriterionResult(Criterion.of(finding.metric()), outcome, new Limit(finding.limit(), false, false),
                Optional.of(finding), List.of(), Estimate.NONE, "");
    }

    /** A lower bound can miss a limit, but not meet it. */
    static CriterionResult of(Criterion criterion, Estimate figure, long limit) {
        Outcome within = figure.beyond() ? Outcome.UNDECIDED : Outcome.MET;
        return new CriterionResult(criterion, Double.isNaN(figure.value())
                ? Outcome.NOT_MEASURED
                : figure.value() > limit ? Outcome.MISSED : within, Limit.NONE, Optional.empty(), List.of(), figure,
                "");
    }

    CriterionResult with(Limit other) {
        return new CriterionResult(criterion, outcome, other, finding, claims, figure, obstacle, tolerated);
    }

    CriterionResult with(Outcome other, String why) {
        return new CriterionResult(criterion, other, limit, finding, claims, figure, why, tolerated);
    }

    /** A limit that the user set stays undecided, because a run too short to check it must not exit with 0. */
    CriterionResult conditionalOn(Silence silence) {
        return new CriterionResult(criterion, open() && limit.chosen ? outcome : Outcome.CONDITIONAL, limit, finding,
                claims, figure, obstacle, Optional.of(silence));
    }

    public boolean met() {
        return outcome == Outcome.CONFIRMED || outcome == Outcome.MET;
    }

    public boolean missed() {
        return outcome == Outcome.MISSED;
    }

    /** Returns the missed claim of a service objective with the longest time. */
    public Optional<Claim> worstMiss() {
        return claims.stream().filter(claim -> claim.misses() > 0)
                .max(Comparator.comparingLong(claim -> claim.observed().longest()));
    }

    /** Returns whether the criterion applies, but the run has too little evidence to judge it. */
    public boolean open() {
        return outcome == Outcome.NOT_MEASURED || outcome == Outcome.UNDECIDED;
    }

    /** Returns whether this result gives the run exit code 3. */
    public boolean failsRun() {
        return limit.enforced && missed();
    }

    /** Returns whether this result gives the run exit code 2. */
    public boolean leavesRunOpen() {
        return limit.enforced && limit.chosen && open();
    }

    /** Returns the value that was held against the limit, or NaN. For a service objective, it is the worst trial's. */
    public double value() {
        return finding.map(Finding::value).orElseGet(() -> claims.stream().filter(claim -> claim.trials() > 0)
                .mapToDouble(claim -> claim.observed().longest()).max().orElse(figure.value()));
    }

    /** Returns the number of trials, requests or events behind the result. */
    public long n() {
        return finding.map(Finding::n).orElseGet(() -> claims.stream().mapToLong(Claim::trials).sum() + figure.n());
    }

    /** Returns whether the simulation decided, because the real trials could not. */
    public boolean simulated() {
        return finding.filter(Finding::simulated).isPresent();
    }
}
