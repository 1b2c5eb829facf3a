package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SimulatedCell.DisturbanceTotals;
import dev.longhaul.results.record.SimulatedCell.KindTotals;
import dev.longhaul.results.record.SimulatedCell.Seen;
import dev.longhaul.results.record.SimulatedCell.Times;
import dev.longhaul.results.record.SimulatedCell.Trials;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/** A cell that was measured in parts, each of other trials. */
public final class JoinedCell {
    private JoinedCell() {
    }

    /**
     * What a cell measured in one go comes to.
     *
     * @param parts of one cell, in its order; quiet operation and writes are in one of them at most
     */
    public static SimulatedCell of(List<SimulatedCell> parts) {
        SimulatedCell first = parts.get(0);
        return new SimulatedCell(first.cell(), first.seed(), parts.stream().mapToLong(SimulatedCell::span).sum(),
                parts.stream().mapToLong(SimulatedCell::events).sum(),
                joined(parts, SimulatedCell::kinds, KindTotals::kind, JoinedCell::plus),
                List.copyOf(new TreeMap<>(byKey(parts, SimulatedCell::lostRegions, LostRegion::region,
                        LostRegion::plus)).values()),
                joined(parts, SimulatedCell::disturbances, DisturbanceTotals::fault, JoinedCell::plus),
                parts.stream().map(SimulatedCell::quiet).reduce((a, b) -> b.nanos() > 0 ? b : a).orElseThrow(),
                parts.stream().flatMap(part -> part.writes().stream()).toList(),
                parts.stream().flatMap(part -> part.violations().stream()).toList());
    }

    private static <K, T> List<T> joined(List<SimulatedCell> parts, Function<SimulatedCell, List<T>> of,
            Function<T, K> key, BinaryOperator<T> plus) {
        return List.copyOf(byKey(parts, of, key, plus).values());
    }

    private static <K, T> Map<K, T> byKey(List<SimulatedCell> parts, Function<SimulatedCell, List<T>> of,
            Function<T, K> key, BinaryOperator<T> plus) {
        Map<K, T> all = new LinkedHashMap<>();
        parts.stream().map(of).flatMap(Collection::stream).forEach(one -> all.merge(key.apply(one), one, plus));
        return all;
    }

    private static KindTotals plus(KindTotals a, KindTotals b) {
        return new KindTotals(a.kind(), plus(a.trials(), b.trials()), a.cap(), plus(a.timeToLeader(), b.timeToLeader()),
                plus(a.detection(), b.detection()), plus(a.election(), b.election()),
                plus(a.recognition(), b.recognition()), plus(a.firstWrite(), b.firstWrite(), JoinedCell::plus),
                plus(a.cutOffClients(), b.cutOffClients(), Integer::sum), a.rounds() + b.rounds(),
                a.failedRounds() + b.failedRounds(), a.dual() + b.dual(), plus(a.windows(), b.windows()),
                a.sameTerm() + b.sameTerm(), plus(a.seen(), b.seen()));
    }

    private static Trials plus(Trials a, Trials b) {
        return new Trials(a.planned(), a.run() + b.run(), a.valid() + b.valid(), a.censored() + b.censored(),
                a.failedToStart() + b.failedToStart(), a.failedToRecover() + b.failedToRecover());
    }

    private static DisturbanceTotals plus(DisturbanceTotals a, DisturbanceTotals b) {
        return new DisturbanceTotals(a.fault(), a.planned(), a.run() + b.run(), a.valid() + b.valid(),
                a.failedToRecover() + b.failedToRecover(), a.elected() + b.elected(),
                plus(a.leaderless(), b.leaderless()));
    }

    private static Seen plus(Seen a, Seen b) {
        return new Seen(a.acknowledged() + b.acknowledged(), a.refused() + b.refused(), a.unknown() + b.unknown(),
                a.staleReads() + b.staleReads(), a.lost() + b.lost());
    }

    private static <T> SortedMap<String, T> plus(SortedMap<String, T> a, SortedMap<String, T> b,
            BinaryOperator<T> plus) {
        SortedMap<String, T> both = new TreeMap<>(a);
        b.forEach((key, value) -> both.merge(key, value, plus));
        return both;
    }

    private static Times plus(Times a, Times b) {
        return new Times(ascending(a.observed(), b.observed()), ascending(a.censored(), b.censored()));
    }

    private static List<Long> ascending(List<Long> a, List<Long> b) {
        return b.isEmpty() ? a : Stream.concat(a.stream(), b.stream()).sorted().toList();
    }
}
