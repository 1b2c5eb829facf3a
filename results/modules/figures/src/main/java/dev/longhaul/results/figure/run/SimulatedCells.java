package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.figure.trial.Stalls;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SimulatedCell.DisturbanceTotals;
import dev.longhaul.results.record.SimulatedCell.KindTotals;
import dev.longhaul.results.record.SimulatedCell.QuietTotals;
import dev.longhaul.results.record.SimulatedCell.Seen;
import dev.longhaul.results.record.SimulatedCell.Times;
import dev.longhaul.results.record.SimulatedCell.Trials;
import dev.longhaul.results.record.SimulatedCell.WriteTimes;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TwinRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** From a cell measured in virtual time to what is kept of it, and back. */
public final class SimulatedCells {
    private SimulatedCells() {
    }

    /**
     * What is to be kept.
     *
     * @param trials measured in trials with a fault and of writes
     * @param disturbances measured under faults that need not take the leader away
     * @param watched the same cell, measured in quiet operation
     * @param outages in that
     * @param cap see {@link KindTotals#cap}
     * @param span virtual time of all its clusters, ns
     * @param events of the simulation
     */
    public static SimulatedCell record(CellResult trials, List<Disturbance> disturbances, CellResult watched,
            Outages outages, ToLongFunction<TrialKind> cap, long seed, long span, long events,
            List<String> violations) {
        Quiet q = watched.quiet();
        QuietTotals quiet = new QuietTotals(q.nanos(), q.windows(), q.elections().events(), q.campaigns().events(),
                q.spurious().events(), q.needed(), q.failedRounds(), q.refusedPreVotes(), q.leaderless(), q.open(),
                q.episodes(), outages.count(), outages.longest(), outages.squares());
        List<DisturbanceTotals> disturbed = disturbances.stream().map(d -> new DisturbanceTotals(d.fault(), d.planned(),
                d.run(), (int) d.elected().n(), d.failedToRecover(), (int) d.elected().hits(),
                times(d.leaderless()))).toList();
        List<WriteTimes> writes = trials.writes().stream().map(w -> new WriteTimes(w.client(), w.leader(),
                w.bound().orElse(-1), times(w.latency()), w.refused(), w.unknown(), w.moved())).toList();
        List<KindTotals> kinds = Stream.of(trials, watched)
                .flatMap(cell -> cell.trials().keySet().stream()
                        .map(kind -> totals(cell, kind, cap.applyAsLong(kind))))
                .toList();
        return new SimulatedCell(trials.cell(), seed, span, events, kinds, trials.lostRegions(), disturbed, quiet,
                writes, violations);
    }

    /**
     * The cell as the twin of one that was measured in real time.
     *
     * @param syncs see {@link TwinRecord#syncs}
     * @param t when it was begun, ns since the run's origin
     * @param cluster a name that no cluster of the run has
     * @param wall what it took on a real clock, ns
     */
    public static TwinRecord twin(SimulatedCell cell, List<Long> syncs, long t, String cluster, long wall) {
        QuietTotals quiet = cell.quiet();
        List<TwinRecord.Loss> losses = cell.kinds().stream()
                .filter(kind -> !kind.timeToLeader().observed().isEmpty() || !kind.timeToLeader().censored().isEmpty()
                        || !kind.firstWrite().isEmpty())
                .map(SimulatedCells::loss).toList();
        return new TwinRecord(t, cluster, "", cell.cell(), cell.seed(), syncs, losses, cell.lostRegions(),
                quiet.nanos(), quiet.elections(),
                quiet.campaigns(), quiet.spurious(), quiet.failedRounds(), quiet.leaderless(), quiet.open(),
                quiet.episodes(), cell.violations(), cell.events(), wall);
    }

    private static TwinRecord.Loss loss(KindTotals kind) {
        return new TwinRecord.Loss(kind.kind(), kind.timeToLeader().observed(), kind.timeToLeader().censored().size(),
                kind.cap(), firstWriteP99(kind), sample(kind.windows()).n(),
                sample(kind.windows()).longest(), kind.sameTerm());
    }

    private static long firstWriteP99(KindTotals kind) {
        return kind.firstWrite().values().stream().flatMap(times -> sample(times).p99().stream())
                .mapToLong(Quantile::value).max().orElse(0);
    }

    private static KindTotals totals(CellResult cell, TrialKind kind, long cap) {
        TrialCount n = cell.trials().get(kind);
        Recovery r = cell.recovery(kind).orElse(new Recovery(kind, Sample.EMPTY, Sample.EMPTY, Sample.EMPTY,
                Sample.EMPTY, Proportion.of(0, 0), new TreeMap<>(), new TreeMap<>(), 0, Optional.empty()));
        SplitBrain split = cell.splitBrain().stream().filter(s -> s.kind() == kind).findFirst()
                .orElse(new SplitBrain(kind, 0, Proportion.of(0, 0), Sample.EMPTY, 0, ClientView.NOTHING, 0,
                        Sample.EMPTY));
        ClientView seen = split.seen();
        return new KindTotals(kind,
                new Trials(n.planned(), n.run(), n.valid(), n.censored(), n.failedToStart(), n.failedToRecover()),
                cap, times(r.timeToLeader()), times(r.detection()), times(r.election()), times(r.recognition()),
                mapped(r.firstWrite(), SimulatedCells::times), r.cutOffClients(), r.failedRounds().n(),
                r.failedRounds().hits(),
                split.affected().hits(), times(split.windows()), split.sameTerm(),
                new Seen(seen.acknowledged(), seen.refused(), seen.unknown(), seen.staleReads(), seen.lost()));
    }

    private static Times times(Sample sample) {
        return new Times(sample.observed().boxed().toList(), sample.censored().boxed().toList());
    }

    /** Returns the figures of a stored configuration. Availability and traffic are not stored. */
    public static CellResult result(SimulatedCell cell) {
        SortedMap<TrialKind, TrialCount> counts = new TreeMap<>();
        List<Recovery> recoveries = new ArrayList<>();
        List<SplitBrain> splits = new ArrayList<>();
        for (KindTotals totals : cell.kinds()) {
            Trials n = totals.trials();
            counts.put(totals.kind(), new TrialCount(n.planned(), n.run(), n.valid(), n.censored(), n.failedToStart(),
                    n.failedToRecover()));
            Recovery recovery = recovery(totals);
            if (!recovery.timeToLeader().isEmpty()) {
                recoveries.add(recovery);
            }
            if (n.valid() > 0 && totals.kind() != TrialKind.COLD_START) {
                splits.add(split(totals));
            }
        }
        List<WriteLatency> writes = cell.writes().stream().map(w -> new WriteLatency(w.client(), w.leader(),
                w.bound() < 0 ? OptionalLong.empty() : OptionalLong.of(w.bound()), sample(w.latency()), w.refused(),
                w.unknown(), w.moved())).toList();
        CellResult.Context context = new CellResult.Context(WorldWrites.of(writes, 0),
                Stalls.replacement(0, cell.cell().timeouts()), cell.violations().size(), true);
        return new CellResult(cell.cell(), counts, quiet(cell.quiet()), recoveries, splits, writes, List.of(),
                List.of(),
                cell.lostRegions(), OptionalLong.empty(), Optional.empty(), context, false, FollowerTimer.RESET,
                Targets.NONE);
    }

    /** How the cell fared under faults that need not take the leader away. */
    public static List<Disturbance> disturbances(SimulatedCell cell) {
        return cell.disturbances().stream().map(d -> new Disturbance(d.fault(), d.planned(), d.run(),
                d.failedToRecover(), Proportion.of(d.elected(), d.valid()), sample(d.leaderless()))).toList();
    }

    /** Time without a leader in quiet operation, as a share of it; empty where there was no quiet operation. */
    public static Optional<LeaderlessShare> leaderless(SimulatedCell cell) {
        QuietTotals quiet = cell.quiet();
        return quiet.nanos() == 0
                ? Optional.empty()
                : Optional.of(LeaderlessShare.of(quiet.nanos(), quiet.leaderless(),
                        new Outages(quiet.outages(), quiet.longestOutage(), quiet.outageSquares()),
                        cell.kinds().stream().map(kind -> sample(kind.timeToLeader())).toList()));
    }

    private static Recovery recovery(KindTotals totals) {
        return new Recovery(totals.kind(), sample(totals.timeToLeader()), sample(totals.detection()),
                sample(totals.election()), sample(totals.recognition()),
                Proportion.of(totals.failedRounds(), totals.rounds()),
                mapped(totals.firstWrite(), SimulatedCells::sample),
                totals.cutOffClients(), 0, Optional.empty());
    }

    private static SplitBrain split(KindTotals totals) {
        Sample windows = sample(totals.windows());
        Seen seen = totals.seen();
        return new SplitBrain(totals.kind(), totals.trials().valid(),
                Proportion.of(totals.dual(), totals.trials().valid()),
                windows, totals.sameTerm(), new ClientView(seen.acknowledged(), seen.refused(),
                        seen.unknown(), seen.staleReads(), seen.lost()),
                0, Sample.EMPTY);
    }

    private static Quiet quiet(QuietTotals q) {
        return new Quiet(q.nanos(), q.windows(), Rate.of(q.elections(), q.nanos()), Rate.of(q.campaigns(), q.nanos()),
                Rate.of(q.spurious(), q.nanos()), q.needed(), 0, q.failedRounds(), q.refusedPreVotes(), q.leaderless(),
                q.nanos() == 0 ? 0 : (double) q.leaderless() / q.nanos(), q.open(), q.episodes());
    }

    private static Sample sample(Times times) {
        return Sample.of(times.observed().stream().mapToLong(Long::longValue),
                times.censored().stream().mapToLong(Long::longValue));
    }

    private static <A, B> SortedMap<String, B> mapped(SortedMap<String, A> from, Function<A, B> by) {
        SortedMap<String, B> to = new TreeMap<>();
        from.forEach((key, value) -> to.put(key, by.apply(value)));
        return to;
    }
}
