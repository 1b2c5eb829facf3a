package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.RankTest;
import dev.longhaul.results.figure.statistics.RankTest.Pair;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A figure that is much shorter in one of two configurations that differ only in kernel settings.
 *
 * @param stage the recovery time that differs; empty if the write downtime differs
 * @param length of the partition after which the difference is largest; 0 unless the fault is a recovery trial
 * @param times the figure in both configurations
 * @param proven whether there were enough trials to rule out chance
 */
public record SysctlEffect(Cell fast, Cell slow, Optional<Stage> stage, TrialKind fault, long length, Pair times,
        boolean proven) {
    /** Three trials against three just reach this level. The two limits below keep chance findings much rarer. */
    private static final double SIGNIFICANCE = 0.05;
    private static final int LEAST_FACTOR = 3;
    private static final long LEAST_SAVING = 2_000_000_000L;

    /** Returns what the first configuration does much faster: at most one recovery time, and one write downtime. */
    public static List<SysctlEffect> of(FigureSet fast, FigureSet slow) {
        Cell first = fast.result().cell();
        Cell second = slow.result().cell();
        Stream<SysctlEffect> downtimes = Failovers.FAULTS.stream().flatMap(fault -> {
            Pair times = new Pair(fast.writeDowntime(fault), slow.writeDowntime(fault));
            return large(times)
                    ? Stream.of(new SysctlEffect(first, second, Optional.empty(), fault, 0, times,
                            significant(List.of(times))))
                    : Stream.empty();
        });
        Stream<SysctlEffect> recoveries = Stream.of(Stage.values()).flatMap(stage -> recovery(fast, slow, stage));
        Comparator<SysctlEffect> provenFirst = Comparator.comparing(effect -> !effect.proven);
        return Stream.of(recoveries.min(provenFirst),
                downtimes.min(provenFirst.thenComparingLong(effect -> -saving(effect.times))))
                .flatMap(Optional::stream).toList();
    }

    /** All partition lengths are tested together: picking the best one first would overstate the evidence. */
    private static Stream<SysctlEffect> recovery(FigureSet fast, FigureSet slow, Stage stage) {
        List<Pair> pairs = new ArrayList<>();
        List<Long> lengths = new ArrayList<>();
        for (RecoveryTimes one : fast.recoveries()) {
            one.sameLength(slow.recoveries()).ifPresent(other -> {
                pairs.add(new Pair(one.observed(stage), other.observed(stage)));
                lengths.add(one.length());
            });
        }
        return pairs.stream().filter(SysctlEffect::large).max(Comparator.comparingLong(SysctlEffect::saving))
                .map(best -> new SysctlEffect(fast.result().cell(), slow.result().cell(), Optional.of(stage),
                        TrialKind.RECOVERY, lengths.get(pairs.indexOf(best)), best, significant(pairs)))
                .stream();
    }

    private static boolean significant(List<Pair> pairs) {
        return RankTest.pValue(pairs) <= SIGNIFICANCE;
    }

    private static boolean large(Pair times) {
        Optional<Quantile> fast = times.fast().median().filter(median -> !median.beyond());
        return fast.isPresent() && !times.slow().isEmpty()
                && saving(times) >= Math.max(LEAST_SAVING, (LEAST_FACTOR - 1) * fast.get().value());
    }

    private static long saving(Pair times) {
        return times.slow().median().orElseThrow().value() - times.fast().median().orElseThrow().value();
    }
}
