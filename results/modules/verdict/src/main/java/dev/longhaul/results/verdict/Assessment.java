package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.ClientResults;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ManualWork;
import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A configuration with its evaluation and the evidence behind it. */
public record Assessment(FigureSet figures, Goals goals, Confidence confidence, Evaluation evaluation,
        Baseline baseline) {
    /** After this many trials without a miss, a {@link Confidence.Claim} is met. */
    public static final int CONCLUSIVE_TRIALS = 59;
    private static final int MUCH_SLOWER = 2;
    /** The length of a month on cloud bills. */
    private static final int HOURS_A_MONTH = 730;

    public Cell cell() {
        return evaluation.cell();
    }

    Assessment with(List<CriterionResult> results) {
        return new Assessment(figures, goals, confidence,
                new Evaluation(evaluation.configuration(), results, evaluation.thorough()), baseline);
    }

    public Status status() {
        return evaluation.status();
    }

    /** Returns the evidence for a service objective, if the configuration is judged by it. */
    public List<Confidence.Claim> claims(Criterion objective) {
        return evaluation.result(objective).map(CriterionResult::claims).orElse(List.of());
    }

    /** Returns the cause and the phases of an outage. The cause is unknown if the record does not show it. */
    public Explanation explain(JudgedOutage outage) {
        Optional<Explanation> found = outage.trial().isEmpty()
                ? figures.causes().ofUnprovoked()
                : figures.causes().ofTrial(outage.trial());
        return found.orElseGet(() -> Explanation.unknown(outage.trial(), outage.kind(), outage.time().longest()));
    }

    /** Explains each outage that missed the RTO, the longest first. */
    public List<Explanation> explainMisses() {
        return confidence.outages().stream().filter(outage -> outage.outcome() == CriterionResult.Outcome.MISSED)
                .sorted(JudgedOutage.SEVERITY.reversed()).map(this::explain).toList();
    }

    /** Explains the worst outage; empty if no client had to wait. */
    public Optional<Explanation> explainWorst() {
        return explainWorst(_ -> true);
    }

    /** Explains the worst outage in some kinds of trial. */
    public Optional<Explanation> explainWorst(Predicate<TrialKind> kinds) {
        return confidence.outages().stream().filter(outage -> kinds.test(outage.kind()) && outage.time().longest() > 0)
                .max(JudgedOutage.SEVERITY).map(this::explain);
    }

    public boolean passes() {
        return status().passes();
    }

    /** Returns whether the topology allows this fault. */
    public boolean applies(TrialKind fault) {
        return confidence.claim(Criterion.RTO, fault).isPresent();
    }

    /** Returns whether every objective was tested, and observed for long enough to decide it. */
    public boolean complete() {
        return evaluation.objectives().stream().noneMatch(CriterionResult::open)
                && confidence.claim(Criterion.RTO, TrialKind.REGION_LOSS).stream().allMatch(one -> one.trials() > 0);
    }

    /**
     * Returns the faults by which the product is ranked: the one that stops writes for longest, and those that the
     * trials cannot tell from it. A product may notice a closed socket at once, but need its whole timeout to notice
     * silence. If it notices all faults alike, the highest of their medians would be too high by chance.
     */
    public List<TrialKind> rankedFaults() {
        List<TrialKind> measured = Failovers.FAULTS.stream().filter(fault -> !ranked(fault).isEmpty()).toList();
        return measured.stream()
                .max(Comparator.comparing((TrialKind fault) -> needsOperator(fault))
                        .thenComparingLong(fault -> median(ranked(fault))))
                .map(worst -> measured.stream().filter(fault -> fault == worst || isAlike(fault, worst)).toList())
                .orElse(List.of());
    }

    private boolean isAlike(TrialKind fault, TrialKind worst) {
        return needsOperator(fault) == needsOperator(worst) && !ranked(worst).median().orElseThrow().beyond()
                && median(ranked(worst)) <= MUCH_SLOWER * median(ranked(fault))
                && !new MedianDifference(ranked(fault), ranked(worst)).clear();
    }

    private boolean needsOperator(TrialKind fault) {
        return figures.disruptions().operated().contains(fault);
    }

    /** Returns whether {@link #rankedDowntime()} lacks the time until an operator acts. */
    public boolean needsOperator() {
        return rankedFaults().stream().anyMatch(this::needsOperator);
    }

    /** Returns whether the expected yearly downtime can rank these configurations. */
    public static boolean haveForecasts(List<Assessment> all) {
        return all.size() > 1 && Forecast.comparable(all.stream().map(one -> one.figures.forecast()).toList());
    }

    long timeout() {
        return cell().timeouts().least();
    }

    /** Returns the setting with longer timeouts that is recommended before this one, for lack of deciding evidence. */
    Optional<Assessment> yieldsTo(List<Assessment> all) {
        return baseline.safeChoice(all).filter(safe -> timeout() < safe.timeout() && !replaces(safe));
    }

    /** Assumed rates may choose among settings from the baseline upward. A shorter one needs measurements. */
    private boolean replaces(Assessment longer) {
        if (figures.forecast().isEmpty() || longer.figures.forecast().isEmpty()) {
            return false;
        }
        Forecast own = figures.forecast().get();
        Forecast rival = longer.figures.forecast().get();
        return timeout() < baseline.timeout() ? own.justifiesReplacing(rival) : own.beats(rival);
    }

    /** Returns whether all passing settings lie below a baseline without a verdict. Nobody runs the built-in one. */
    boolean isBelowUntestedBaseline(List<Assessment> all) {
        return (baseline.current() || !Cell.isYardstick(cell().system()))
                && baseline.safeChoice(all).filter(longest -> longest.timeout() < baseline.timeout()).isPresent();
    }

    /** Returns whether this setting yields to another, although no forecast shows that it is worse. */
    boolean isUnproven(List<Assessment> all) {
        return passes() && yieldsTo(all)
                .filter(safe -> !haveForecasts(List.of(this, safe)) || yearlyDowntime() < safe.yearlyDowntime())
                .isPresent();
    }

    /** Returns the expected nanoseconds of downtime a year, which needs a forecast. */
    public double yearlyDowntime() {
        return figures.forecast().orElseThrow().downtime().value();
    }

    /** Returns the write downtime after {@link #rankedFaults()}. */
    public Sample rankedDowntime() {
        return rankedFaults().stream().map(this::ranked).reduce(Sample.EMPTY, Sample::plus);
    }

    /** A rank must hold with the discarded trials too, so they count if they make the median worse. */
    private Sample ranked(TrialKind fault) {
        Sample valid = figures.writeDowntime(fault);
        Sample all = valid.plus(figures.disruptions().discarded(fault));
        return median(all) > median(valid) ? all : valid;
    }

    /** Returns the number of trials of each fault that was measured. */
    public IntStream trials() {
        return Failovers.FAULTS.stream().mapToInt(fault -> figures.failovers().measured(fault).size())
                .filter(n -> n > 0);
    }

    /** Returns the number of trials behind each claim that something never happened. */
    public IntStream sampleSizes() {
        ClientResults clients = figures.clients();
        IntStream others = IntStream.of(clients.lost().failures(), clients.withdrawals(), watchedFailures());
        return IntStream.concat(trials(), others).filter(n -> n > 0);
    }

    /** Returns by how many nanoseconds Longhaul's own late clients may have understated a downtime. */
    public long lateness(TrialKind fault) {
        return figures.failovers().connected(fault).stream().mapToLong(RegionWait::late).max().orElse(0);
    }

    /** Returns the number of trials that were discarded because Longhaul's own clients were late. */
    public int discarded(TrialKind fault) {
        return figures.failovers().connected(fault).stream().mapToInt(RegionWait::lateTrials).max().orElse(0);
    }

    /** Returns whether this is one of the revocations that missed the objective. */
    public boolean misses(Withdrawn revocation) {
        return evaluation.result(Criterion.REVOCATION).isPresent() && figures.clients().judged().contains(revocation)
                && revocation.honoured().longest() > goals.revocation();
    }

    /** Returns the slowest revocation of a token, of a secret, and of a secret as local reads see it. */
    public List<Withdrawn> slowestRevocations() {
        return Stream.of("token", "secret", "local").flatMap(thing -> figures.clients().withdrawn().stream()
                .filter(one -> one.thing().equals(thing))
                .max(Comparator.comparingLong(one -> one.honoured().longest())).stream()).toList();
    }

    /** Returns the number of leader failures that were watched for two leaders. */
    public int watchedFailures() {
        return figures.result().splitBrain().stream().filter(split -> split.kind().takesTheLeader())
                .mapToInt(SplitBrain::trials).sum();
    }

    /** Returns the fault that needed the most manual steps. */
    public Optional<ManualWork> mostWork() {
        return figures.clients().effort().work().stream().max(Comparator.comparingInt(ManualWork::most));
    }

    /** Returns the bytes a month between the regions of an idle cluster. */
    public OptionalDouble monthlyIdleTraffic() {
        return figures.clients().effort().traffic().idle().stream().map(hourly -> hourly * HOURS_A_MONTH).findFirst();
    }

    /** Returns the longest time that a fault of the run needed to take effect, in nanoseconds. */
    public static long slowestInjection(Run run) {
        return run.faults().stream().mapToLong(fault -> fault.inEffect() - fault.t()).max().orElse(0);
    }

    /** Returns whether the median of a sample falls between two distant groups of values, where no trial was. */
    public static boolean bimodal(Sample sample) {
        long[] all = LongStream.concat(sample.observed(), sample.censored()).sorted().toArray();
        return all.length % 2 == 0 && sample.observedCount() > 0
                && all[all.length / 2] > MUCH_SLOWER * all[all.length / 2 - 1];
    }

    private static long median(Sample downtime) {
        return downtime.median().map(Quantile::value).orElse(-1L);
    }
}
