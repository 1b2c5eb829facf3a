package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.Operation;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells the errors that a system also makes without a fault from its outages. A likelihood ratio test keeps only the
 * bad probes that the background rate cannot explain. A probe is bad if it failed, or hung while others succeeded.
 */
final class Background {
    private static final double MAX_RATE = Timeline.MAX_ERRORS;

    /** The natural logarithm of the odds against chance, about a million to one. */
    private static final double EVIDENCE = 14;
    /** The test looks for a share of bad probes that is this many times the rate, and at least a tenth. */
    private static final double FACTOR = 4;
    /** A failure with so many successes on both sides is rarely part of an outage. */
    private static final int LONE = 15;

    private Background() {
    }

    /** @param least fewer bad probes give no rate */
    static double rate(long bad, long probes, int least) {
        return bad < least ? 0 : Math.min(MAX_RATE, (double) bad / probes);
    }

    /** Returns how many of one region's writes or reads failed far from other failures, and not at a fault or heal. */
    static long lone(List<Operation> probes, Periods changes) {
        List<PartialOutage.Burst> bursts = PartialOutage.bursts(probes, changes);
        return IntStream.range(0, bursts.size())
                .filter(at -> bursts.get(at).length() == 1 && !bursts.get(at).explained()
                        && (at == 0 || bursts.get(at).first() - bursts.get(at - 1).last() > LONE)
                        && (at + 1 == bursts.size() || bursts.get(at + 1).first() - bursts.get(at).last() > LONE))
                .count();
    }

    /** Returns whether a background rate can explain so many failures in a row. */
    static boolean explains(double rate, long failures) {
        return rate > 0 && failures * -Math.log(rate) < EVIDENCE;
    }

    /** Returns one region's writes or reads without the bad probes that a background rate explains. */
    static List<Operation> without(List<Operation> probes, double rate, Periods changes) {
        if (rate == 0) {
            return probes;
        }
        BitSet chance = new BitSet();
        BitSet certain = new BitSet();
        for (PartialOutage.Burst burst : PartialOutage.bursts(probes, changes)) {
            boolean unlikely = burst.explained() || !explains(rate, burst.length());
            (unlikely ? certain : chance).set(burst.first(), burst.last() + 1);
        }
        clearDenseStretches(chance, certain, probes.size(), rate);
        return IntStream.range(0, probes.size()).filter(at -> !chance.get(at)).mapToObj(probes::get).toList();
    }

    /** A cumulative sum test. It skips total outages, which would otherwise absorb the errors around them. */
    private static void clearDenseStretches(BitSet chance, BitSet skipped, int size, double rate) {
        double share = Math.max(0.1, Math.min(2 * MAX_RATE, FACTOR * rate));
        double bad = Math.log(share / rate);
        double good = Math.log((1 - share) / (1 - rate));
        for (int first = chance.nextSetBit(0); first >= 0;) {
            int last = first;
            double best = 0;
            double sum = 0;
            for (int at = first; at < size && sum >= Math.max(0, best - EVIDENCE); at++) {
                sum += skipped.get(at) ? 0 : chance.get(at) ? bad : good;
                last = sum > best ? at : last;
                best = Math.max(best, sum);
            }
            if (best >= EVIDENCE) {
                chance.clear(first, last + 1);
            }
            first = chance.nextSetBit(last + 1);
        }
    }
}
