package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Finds the stretches of a partial outage that were certainly one outage. Its estimate may join separate outages or
 * include background errors, and a missed objective must rest on neither.
 */
final class ProvenStretches {
    /** Fewer bursts of failures may be separate outages. */
    private static final int LEAST_BURSTS = 5;
    private static final double EVIDENCE = -Math.log(OutageProbes.RISK);

    private final List<Operation> probes;
    private final BitSet bad = new BitSet();
    private final double backgroundRate;
    private final double hiddenRate;
    private final List<List<Operation>> stretches = new ArrayList<>();

    private ProvenStretches(List<Operation> probes, double backgroundRate, double hiddenRate) {
        this.hiddenRate = hiddenRate;
        this.probes = probes;
        this.backgroundRate = backgroundRate;
    }

    /**
     * @param probes those of the outage, in the order in which they were due
     * @param hiddenRate the highest background rate that the record cannot rule out
     */
    static List<List<Operation>> of(List<Operation> probes, double backgroundRate, double hiddenRate) {
        ProvenStretches found = new ProvenStretches(probes, backgroundRate, hiddenRate);
        List<PartialOutage.Burst> bursts = PartialOutage.bursts(probes, Periods.NONE);
        bursts.forEach(burst -> found.bad.set(burst.first(), burst.last() + 1));
        if (!bursts.isEmpty()) {
            found.split(bursts);
        }
        return found.stretches;
    }

    /** Splits at the longest run of successes, as long as it may be a recovery. */
    private void split(List<PartialOutage.Burst> bursts) {
        int first = bursts.get(0).first();
        int last = bursts.get(bursts.size() - 1).last();
        double failures = bursts.stream().mapToInt(PartialOutage.Burst::length).sum();
        IntUnaryOperator gapBefore = at -> bursts.get(at).first() - bursts.get(at - 1).last() - 1;
        int widest = IntStream.range(1, bursts.size()).boxed().max(Comparator.comparingInt(gapBefore::applyAsInt))
                .orElse(0);
        if (widest > 0) {
            int gap = gapBefore.applyAsInt(widest);
            long pause = probes.get(bursts.get(widest).first()).t() - probes.get(bursts.get(widest - 1).last()).t();
            boolean unlikely = gap * -Math.log(1 - failures / (last - first + 2 - gap)) > EVIDENCE;
            if (pause > Wait.IN_FLIGHT && (bursts.size() < LEAST_BURSTS || unlikely)) {
                split(bursts.subList(0, widest));
                split(bursts.subList(widest, bursts.size()));
                return;
            }
        }
        double share = failures / (last - first + 2);
        double rate = bursts.size() == 1 ? backgroundRate : Math.max(backgroundRate, hiddenRate);
        int from = certainFrom(first, last, 1, share, rate);
        int to = certainFrom(last, first, -1, share, rate);
        if (from <= to) {
            stretches.add(probes.subList(from, to + 1));
        }
    }

    /** Walks inward from one end until a cumulative sum test rules out background errors, or else past the other. */
    private int certainFrom(int start, int end, int step, double share, double rate) {
        if (rate == 0) {
            return start;
        }
        double sum = 0;
        for (int at = start; at != end + step && share > rate; at += step) {
            sum = Math.max(0, sum + Math.log(bad.get(at) ? share / rate : (1 - share) / (1 - rate)));
            if (sum >= EVIDENCE) {
                return at;
            }
        }
        return end + step;
    }
}
