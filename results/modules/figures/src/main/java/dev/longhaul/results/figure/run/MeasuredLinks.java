package dev.longhaul.results.figure.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.PairProbe;

/** Links as real trials found them. */
public final class MeasuredLinks {
    private MeasuredLinks() {
    }

    /** Two nodes, the lower id first. */
    public record Pair(int a, int b) implements Comparable<Pair> {
        private static final Comparator<Pair> ORDER = Comparator.comparingInt(Pair::a).thenComparingInt(Pair::b);

        static Pair of(PairProbe probe) {
            return new Pair(Math.min(probe.a(), probe.b()), Math.max(probe.a(), probe.b()));
        }

        @Override
        public int compareTo(Pair other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * The round trips of a world: of each pair the median over the calibrations before and after its valid trials in real time.
     *
     * @return ns; without the pairs of which there is no calibration within the tolerance
     */
    public static SortedMap<Pair, Long> roundTrips(List<TrialRecord> trials, String world) {
        SortedMap<Pair, List<Long>> measured = new TreeMap<>();
        for (TrialRecord trial : trials) {
            // No header is at hand. A caller that has one leaves out the trials of any other simulated backend.
            if (trial.valid() && trial.cell().world().equals(world)
                    && !BackendDescription.implied(trial.backend(), Map.of()).simulated()) {
                for (List<PairProbe> probes : List.of(trial.before(), trial.after())) {
                    probes.stream().filter(PairProbe::ok).forEach(
                            p -> measured.computeIfAbsent(Pair.of(p), pair -> new ArrayList<>()).add(p.measured()));
                }
            }
        }
        SortedMap<Pair, Long> medians = new TreeMap<>();
        for (Map.Entry<Pair, List<Long>> pair : measured.entrySet()) {
            medians.put(pair.getKey(), middle(pair.getValue().stream().sorted().toList()));
        }
        return medians;
    }

    /** The lower one of two in the middle; 0 of none. */
    static long middle(List<Long> sorted) {
        return sorted.isEmpty() ? 0 : sorted.get((sorted.size() - 1) / 2);
    }
}
