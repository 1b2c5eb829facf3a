package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TransferRecord.Keys;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The valid trials of one configuration that moved its data in one way, at one bandwidth. Times are in nanoseconds.
 *
 * @param fillBytes the size of the fill's values
 * @param times how long the operations took; one that never finished is censored
 * @param before the clients in the last {@link #BASELINE} of their writes before each operation
 * @param during the clients from the start of each operation until it finished, or until Longhaul stopped waiting
 */
public record TransferTimes(TrialKind kind, long fillBytes, List<TransferRecord> trials, Sample times,
        ClientImpact before,
        ClientImpact during) {
    /** Clients write for at least this long before an operation starts. */
    public static final long BASELINE = 2_000_000_000L;

    /** Returns the figures of a configuration, in the order of {@link TrialKind}. */
    public static List<TransferTimes> of(Run run, Cell cell) {
        Map<List<Object>, List<TrialRecord>> groups = run.trials().stream()
                .filter(trial -> trial.transfer().isPresent() && trial.valid() && trial.cell().equals(cell))
                .sorted(Comparator.comparing(TrialRecord::kind)).collect(Collectors.groupingBy(
                        trial -> List.of(trial.kind(), trial.transfer().orElseThrow().bandwidth()), LinkedHashMap::new,
                        Collectors.toList()));
        return groups.values().stream().map(trials -> pooled(run, cell, trials)).toList();
    }

    private static TransferTimes pooled(Run run, Cell cell, List<TrialRecord> trials) {
        Lateness lateness = Lateness.of(run);
        Sample times = Sample.EMPTY;
        ClientImpact before = ClientImpact.NONE;
        ClientImpact during = ClientImpact.NONE;
        for (TrialRecord trial : trials) {
            TransferRecord transfer = trial.transfer().orElseThrow();
            List<Operation> writes = run.operations().stream()
                    .filter(operation -> operation.trial().equals(trial.trial()) && operation.writes())
                    .sorted(Comparator.comparingLong(Operation::t)).toList();
            times = times.plus(time(transfer).from(trial));
            before = before.plus(baseline(writes, transfer.from(), lateness));
            during = during.plus(ClientImpact.of(writes, new Span(transfer.from(), end(transfer)), lateness));
        }
        return new TransferTimes(trials.get(0).kind(),
                run.header().fill(cell).map(FillRecord::bytes).orElse(0L),
                trials.stream().map(trial -> trial.transfer().orElseThrow()).toList(), times, before, during);
    }

    /** Clients pause for a backup, so the period ends with their last write and not with the operation's start. */
    private static ClientImpact baseline(List<Operation> writes, long start, Lateness lateness) {
        List<Operation> earlier = writes.stream().filter(write -> write.end() < start).toList();
        if (earlier.isEmpty()) {
            return ClientImpact.NONE;
        }
        long to = earlier.get(earlier.size() - 1).t() + 1;
        return ClientImpact.of(earlier, new Span(Math.max(earlier.get(0).t(), to - BASELINE), to), lateness);
    }

    private static long end(TransferRecord transfer) {
        return transfer.finished() > 0 ? transfer.finished() : transfer.until();
    }

    private static Sample time(TransferRecord transfer) {
        LongStream time = LongStream.of(end(transfer) - transfer.from());
        return transfer.finished() > 0 ? Sample.of(time) : Sample.of(LongStream.empty(), time);
    }

    /** Returns the limit of each link between two nodes in bit/s, or 0 if there was none. */
    public long bandwidth() {
        return trials.get(0).bandwidth();
    }

    /**
     * Returns the time that the fill's values need on one link, uncompressed. A restore has none, because a backup need
     * not cross a link between nodes.
     */
    public OptionalLong leastTime() {
        return kind == TrialKind.RESTORE || bandwidth() <= 0 || fillBytes == 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.round(8e9 * fillBytes / bandwidth()));
    }

    /** Returns the median number of bytes that crossed the links, if any trial counted them. */
    public OptionalLong bytesSent() {
        return Sample.of(trials.stream().mapToLong(TransferRecord::bytes).filter(bytes -> bytes >= 0)).median().stream()
                .mapToLong(Quantile::value).findFirst();
    }

    /** Returns how long the backups took; empty unless these are restores. */
    public Sample backupTimes() {
        return Sample.of(trials.stream().mapToLong(TransferRecord::backupNanos).filter(nanos -> nanos > 0));
    }

    /** Returns the size of the largest backup; 0 unless these are restores. */
    public long backupBytes() {
        return trials.stream().mapToLong(TransferRecord::backupBytes).max().orElse(0);
    }

    /** Returns the number of catch-ups that finished without a snapshot, and so did not move the whole fill. */
    public long withoutSnapshot() {
        return finished().stream().filter(one -> kind == TrialKind.CATCH_UP && one.snapshots() == 0).count();
    }

    /** Returns the keys of all finished operations together. */
    public Keys keys() {
        return new Keys(sum(Keys::expected), sum(Keys::checked), sum(Keys::found), sum(Keys::missing), sum(Keys::wrong),
                finished().stream().allMatch(one -> one.keys().local()));
    }

    /** Returns the number of keys that were missing or had a wrong value. */
    public long lostKeys() {
        return sum(Keys::missing) + sum(Keys::wrong);
    }

    private long sum(ToLongFunction<Keys> count) {
        return finished().stream().map(TransferRecord::keys).mapToLong(count).sum();
    }

    private List<TransferRecord> finished() {
        return trials.stream().filter(one -> one.finished() > 0).toList();
    }
}
