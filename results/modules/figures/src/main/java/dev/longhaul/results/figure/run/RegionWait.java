package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How long the clients of one region were not served, in one {@link FaultRow} or pooled over several. Each trial
 * gives its longest wait, without Longhaul's own lateness. A wait whose end was not seen is censored.
 *
 * @param client the region
 * @param isolated whether the fault cut the region off, in which case its wait is no downtime
 * @param late by how many nanoseconds Longhaul's lateness may have shortened a wait; the most of any trial
 * @param lateTrials the trials that give no wait, because most of it was Longhaul's lateness
 */
public record RegionWait(TrialKind fault, String client, boolean isolated, Sample writes, Sample reads, long late,
        int lateTrials) {
    private static final Comparator<RegionWait> ORDER = Comparator.comparing(RegionWait::fault)
            .thenComparing(RegionWait::isolated).thenComparing(RegionWait::client);

    /** Pools the waits of each fault and region. Isolated regions stay separate, and follow the connected ones. */
    static List<RegionWait> pooled(List<RegionWait> waits) {
        Map<RegionWait, RegionWait> pools = new TreeMap<>(ORDER);
        waits.forEach(wait -> pools.merge(wait, wait, RegionWait::plus));
        return List.copyOf(pools.values());
    }

    /** Returns the region with the highest median wait for a write, or for a read. */
    public static Optional<RegionWait> slowest(List<RegionWait> waits, boolean writes) {
        return waits.stream().filter(wait -> !wait.times(writes).isEmpty())
                .max(Comparator.comparingLong(wait -> wait.median(writes)));
    }

    /** Returns the waits for a write, or for a read. */
    public Sample times(boolean ofWrites) {
        return ofWrites ? writes : reads;
    }

    long median(boolean ofWrites) {
        return times(ofWrites).median().orElseThrow().value();
    }

    private RegionWait plus(RegionWait other) {
        return new RegionWait(fault, client, isolated, writes.plus(other.writes), reads.plus(other.reads),
                Math.max(late, other.late), lateTrials + other.lateTrials);
    }
}
