package dev.longhaul.results.decision;

import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.SplitBrain;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * How one product measures up to the objectives.
 *
 * @param multiRegion whether its nodes are in several regions, so that it can lose one
 */
@API(status = API.Status.INTERNAL)
public record Assessment(Choice choice, Goals goals, boolean multiRegion) {
    /** The faults that the RTO applies to. */
    public static final List<TrialKind> FAULTS = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF);
    /** After this many trials without a miss, a {@link Confidence.Claim} is met. */
    public static final int CONCLUSIVE_TRIALS = 59;
    private static final int MUCH_SLOWER = 2;
    /** The length of a month on cloud bills. */
    private static final int HOURS_A_MONTH = 730;

    /** The overall result, from best to worst. */
    public enum Grade {
        PASS,
        PROVISIONAL,
        UNKNOWN,
        MISSES_OBJECTIVE,
        FAIL,
        UNSAFE
    }

    public static Assessment of(RunHeader run, Goals goals, Choice choice) {
        return new Assessment(choice, goals,
                run.worlds().stream().filter(world -> world.name().equals(choice.cell().cell().world()))
                        .anyMatch(world -> world.nodes().stream().distinct().count() > 1));
    }

    public Grade grade() {
        if (choice.contradictions() > 0 || choice.cell().verdict().kind() == Verdict.Kind.UNSAFE) {
            return Grade.UNSAFE;
        }
        if (fails()) {
            return Grade.FAIL;
        }
        if (choice.misses(goals)) {
            return Grade.MISSES_OBJECTIVE;
        }
        boolean untested = choice.cell().project().isPresent()
                && choice.cell().verdict().kind() == Verdict.Kind.NOT_ENOUGH_DATA;
        if (untested || !choice.acceptable(goals)) {
            return Grade.UNKNOWN;
        }
        return Confidence.of(this).met() ? Grade.PASS : Grade.PROVISIONAL;
    }

    public boolean passes() {
        return grade() == Grade.PASS || grade() == Grade.PROVISIONAL;
    }

    /** Returns whether the topology allows this fault. */
    public boolean applies(TrialKind fault) {
        return fault != TrialKind.REGION_LOSS || multiRegion;
    }

    /** Returns whether every objective was tested, and observed for long enough to decide it. */
    public boolean complete() {
        boolean rto = FAULTS.stream()
                .filter(fault -> fault == TrialKind.REGION_LOSS ? multiRegion : !choice.outages(fault).isEmpty())
                .noneMatch(fault -> choice.service(fault, goals) == Choice.Status.OPEN);
        return rto && choice.loss(goals) != Choice.Status.OPEN && choice.revocation(goals) != Choice.Status.OPEN;
    }

    /** A leader that Longhaul could not see is not the product's failure, provided that clients were served. */
    private boolean fails() {
        Verdict verdict = choice.cell().verdict();
        if (verdict.kind() != Verdict.Kind.UNFIT) {
            return false;
        }
        boolean noFailover = verdict.deciding().metric() == Verdict.Metric.LEADER_FOUND;
        long recovered = choice.outages().stream().filter(outage -> outage.all().censoredCount() == 0).count();
        boolean invisible = (noFailover || verdict.deciding().metric() == Verdict.Metric.LEADERLESS_SHARE)
                && !choice.seenToLead() && choice.service(TrialKind.KILL, goals) != Choice.Status.OPEN;
        return !invisible && !(noFailover && 2 * recovered > choice.outages().size());
    }

    /**
     * Returns the fault by which the product is ranked: the leader kill, unless another fault stops writes for more
     * than twice as long. A product may notice a closed socket at once, but need its whole timeout to notice silence.
     */
    public TrialKind rankedFault() {
        TrialKind slowest = FAULTS.stream().max(Comparator.comparingLong(this::median)).orElseThrow();
        return median(slowest) > MUCH_SLOWER * median(TrialKind.KILL) ? slowest : TrialKind.KILL;
    }

    /** Returns the write downtime after {@link #rankedFault()}. */
    public Sample rankedDowntime() {
        return choice.downtime(rankedFault(), true).orElse(Sample.EMPTY);
    }

    /** Returns the number of trials of each fault that was measured. */
    public IntStream trials() {
        return FAULTS.stream().mapToInt(fault -> choice.outages(fault).size()).filter(n -> n > 0);
    }

    /** Returns the number of trials behind each claim that something never happened. */
    public IntStream sampleSizes() {
        return IntStream.concat(trials(), IntStream.of(choice.lost().failures(), choice.withdrawals(),
                watchedFailures())).filter(n -> n > 0);
    }

    /** Returns the number of trials in which a write or a read had to wait for longer than the RTO. */
    public long missedRto(TrialKind fault) {
        return choice.outages(fault).stream().filter(trial -> trial.all().longest() > goals.service()).count();
    }

    /** Returns every wait for a write or a read after this fault, in the regions that could reach a quorum. */
    public Sample waits(TrialKind fault) {
        return choice.service(fault).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns by how many nanoseconds Longhaul's own late clients may have understated a downtime. */
    public long lateness(TrialKind fault) {
        return choice.served(fault).mapToLong(Gap::late).max().orElse(0);
    }

    /** Returns the number of trials that were discarded because Longhaul's own clients were late. */
    public int discarded(TrialKind fault) {
        return choice.served(fault).mapToInt(Gap::untold).max().orElse(0);
    }

    /** Returns the revocation delays that the objective applies to. */
    public Sample revocationDelay() {
        return choice.judged().stream().map(Withdrawn::honoured).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the slowest revocation of a token, of a secret, and of a secret as local reads see it. */
    public List<Withdrawn> slowestRevocations() {
        return Stream.of("token", "secret", "local").flatMap(thing -> choice.withdrawn().stream()
                .filter(one -> one.thing().equals(thing))
                .max(Comparator.comparingLong(one -> one.honoured().longest())).stream()).toList();
    }

    /** Returns the number of leader failures that were watched for two leaders. */
    public int watchedFailures() {
        return choice.cell().splitBrain().stream().filter(split -> split.kind().takesTheLeader())
                .mapToInt(SplitBrain::trials).sum();
    }

    /** Returns the fault that needed the most manual steps. */
    public Optional<ManualWork> mostWork() {
        return choice.effort().work().stream().max(Comparator.comparingInt(ManualWork::most));
    }

    /** Returns the bytes a month between the regions of an idle cluster. */
    public OptionalDouble monthlyIdleTraffic() {
        return choice.effort().traffic().idle().stream().map(hourly -> hourly * HOURS_A_MONTH).findFirst();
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

    private long median(TrialKind fault) {
        return choice.downtime(fault, true).flatMap(Sample::median)
                .filter(median -> fault == TrialKind.KILL || !median.beyond()).map(median -> median.value()).orElse(0L);
    }
}
