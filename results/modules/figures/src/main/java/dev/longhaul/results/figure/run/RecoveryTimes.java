package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * How long a configuration took to recover after one kind of fault was healed, in nanoseconds. TCP's back-off depends
 * on how long a partition lasted, so recovery trials of different lengths are never pooled. {@link Recovery} is about
 * the failover during a fault instead.
 *
 * @param lengths how long each fault lasted; all the same for {@link TrialKind#RECOVERY}
 * @param caughtUp whether every recovery of redundancy was proven by replicated data, and not only by node roles
 * @param lowerBound whether the links hid TCP's back-off, so that real recovery takes at least this long
 */
public record RecoveryTimes(TrialKind kind, Sample lengths, Sample service, Sample redundancy, boolean caughtUp,
        boolean lowerBound) {
    /** The faults that can stand for a configuration's recovery, in order of preference. */
    private static final List<TrialKind> HEADLINE = List.of(TrialKind.RECOVERY, TrialKind.CUT_OFF,
            TrialKind.REGION_LOSS);

    /** The two times of a recovery. Both count from the heal. */
    public enum Stage {
        /** Until the returned region is served. */
        SERVICE,
        /** Until the cluster can survive another failure. */
        REDUNDANCY
    }

    /** Returns the times of a configuration's valid trials: recovery trials by rising length, then other kinds. */
    public static List<RecoveryTimes> of(RunFigures analysis, Cell cell) {
        Map<Long, List<TrialRecord>> byLength = new TreeMap<>();
        Map<TrialKind, List<TrialRecord>> byKind = new TreeMap<>();
        for (TrialResult result : analysis.trials()) {
            TrialRecord trial = result.trial();
            trial.recovery().filter(any -> trial.valid() && trial.cell().equals(cell))
                    .ifPresent(seen -> (trial.kind() == TrialKind.RECOVERY
                            ? byLength.computeIfAbsent(seen.length(), any -> new ArrayList<>())
                            : byKind.computeIfAbsent(trial.kind(), any -> new ArrayList<>())).add(trial));
        }
        List<RecoveryTimes> all = new ArrayList<>();
        byLength.values().forEach(seen -> all.add(pooled(TrialKind.RECOVERY, seen, analysis.run().header())));
        byKind.forEach((kind, seen) -> all.add(pooled(kind, seen, analysis.run().header())));
        return List.copyOf(all);
    }

    private static RecoveryTimes pooled(TrialKind kind, List<TrialRecord> trials, RunHeader run) {
        List<RecoveryRecord> seen = trials.stream().flatMap(trial -> trial.recovery().stream()).toList();
        return new RecoveryTimes(kind, Sample.of(seen.stream().mapToLong(RecoveryRecord::length)),
                sinceHeal(trials, run, RecoveryRecord::served), sinceHeal(trials, run, RecoveryRecord::redundant),
                seen.stream().allMatch(one -> one.caughtUp() || one.redundant() == 0),
                optimistic(run.of(trials.get(0).cell())));
    }

    private static Sample sinceHeal(List<TrialRecord> trials, RunHeader run, ToLongFunction<RecoveryRecord> instant) {
        return trials.stream().map(trial -> sinceHeal(trial.recovery().stream().toList(), instant).from(trial, run))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    static Sample sinceHeal(List<RecoveryRecord> seen, ToLongFunction<RecoveryRecord> instant) {
        return Sample.of(
                seen.stream().filter(one -> instant.applyAsLong(one) > 0)
                        .mapToLong(one -> instant.applyAsLong(one) - one.from()),
                seen.stream().filter(one -> instant.applyAsLong(one) == 0).mapToLong(one -> one.until() - one.from()));
    }

    /**
     * Returns the times that stand for a configuration: those of the partition length with the highest median. Without
     * recovery trials, they are those of the leader partitions, or else of the region losses.
     */
    public static Optional<RecoveryTimes> headline(List<RecoveryTimes> all, Stage stage) {
        return HEADLINE.stream().flatMap(kind -> all.stream().filter(one -> one.kind == kind)
                .max(Comparator.comparingLong((RecoveryTimes one) -> one.median(stage))).stream()).findFirst();
    }

    /** Returns whether a run's links hid TCP's back-off, as a TCP proxy and the simulation do. */
    public static boolean optimistic(RunHeader run) {
        return run.backendDescription().simulated() || run.origins().stream().anyMatch(one -> optimistic(one.view(run)))
                || LinkKind.of(run).filter(links -> links != LinkKind.PACKETS && links != LinkKind.NONE).isPresent();
    }

    /** Returns the times of one stage as figures show them. Behind a proxy, all are censored. */
    public Sample times(Stage stage) {
        return lowerBound ? observed(stage).asLowerBounds() : observed(stage);
    }

    /** Returns the times as the run saw them. Only a recovery that had not finished with its trial is censored. */
    public Sample observed(Stage stage) {
        return stage == Stage.SERVICE ? service : redundancy;
    }

    /** Returns the median of one stage, or its lower bound. */
    public long median(Stage stage) {
        return times(stage).median().orElseThrow().value();
    }

    /** Returns whether these are recovery trials, whose partitions all had one chosen length. */
    public boolean fixedLength() {
        return kind == TrialKind.RECOVERY;
    }

    /** Returns the median length of the faults. */
    public long length() {
        return lengths.median().orElseThrow().value();
    }

    /** Returns the name by which a {@link Difference} refers to these recovery trials: "30 s partition". */
    public String label() {
        return BigDecimal.valueOf(length(), 9).stripTrailingZeros().toPlainString() + " s partition";
    }

    /** Returns the recovery trials of another configuration that had partitions of the same length. */
    public Optional<RecoveryTimes> sameLength(List<RecoveryTimes> others) {
        return others.stream().filter(other -> fixedLength() && other.fixedLength() && other.length() == length())
                .findFirst();
    }
}
