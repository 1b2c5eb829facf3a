package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A write gap: the time between two consecutive acknowledged writes of a client, where a write failed or was kept
 * waiting in between. Timeline titles, the availability table, {@code metrics.json} and assertions use this length.
 * Write downtime ({@link Wait}) counts from the fault instead, which is what a recovery time objective limits.
 *
 * @param from the last acknowledgement before the outage, ns
 * @param to the first acknowledgement after it, or the last moment at which a write was seen to wait, ns
 * @param late the part of the outage that the client's own lateness may explain, ns
 * @param over whether an acknowledged write ended the outage
 */
public record WriteOutage(long from, long to, long late, boolean over) {
    /** A client that requests nothing for longer than this is idle, and its idle time is no downtime, ns. */
    static final long IDLE = 1_000_000_000;

    /**
     * Widens a time in which writes waited to the acknowledgements on both sides of it.
     *
     * @param unserved whole windows in which no write was acknowledged
     * @param waited from the first to the last moment at which a write waited in these windows
     * @param end of the observation
     */
    static Optional<WriteOutage> around(List<Operation> writes, Span unserved, Span waited, long end,
            Lateness lateness) {
        long before = acknowledgements(writes).filter(t -> t < unserved.from()).max().orElse(Long.MIN_VALUE);
        long after = acknowledgements(writes).filter(t -> t >= unserved.to()).min().orElse(Long.MAX_VALUE);
        long from = before >= waited.from() - IDLE ? before : Math.max(waited.from(), unserved.from());
        long to = after <= Math.min(end, waited.to() + IDLE) ? after : Math.min(waited.to(), end);
        long late = lateness.of(writes.get(0).cluster(), writes.get(0).client(), from, to);
        return Lateness.hides(to - from, late)
                ? Optional.empty()
                : Optional.of(new WriteOutage(from, to, late, after <= end));
    }

    private static LongStream acknowledgements(List<Operation> writes) {
        return writes.stream().filter(write -> !write.failed()).mapToLong(Operation::end);
    }

    /** The lengths of these outages; one that no acknowledged write ended is censored. */
    static Sample lengths(Collection<WriteOutage> outages) {
        return Sample.of(outages.stream().filter(WriteOutage::over).mapToLong(WriteOutage::length),
                outages.stream().filter(outage -> !outage.over()).mapToLong(WriteOutage::length));
    }

    /** How long no write was acknowledged, without the client's own lateness, ns. */
    public long length() {
        return to - from - late;
    }
}
