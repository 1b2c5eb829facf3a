package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.record.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A period in which the probes of one region kept failing although some succeeded, as when one shard or one server
 * behind a load balancer is down. A burst is a run of failed probes, and a gap is the number of successes between two
 * bursts. Times are nanoseconds since the run's origin.
 *
 * @param from when the first failed probe was due
 * @param to the first success after the last failure; when that failure was due if the outage is not over
 * @param failed of the probes from the first failure to the last
 * @param over whether more successes have followed than chance can explain
 */
public record PartialOutage(long from, long to, Proportion failed, boolean over) {
    /** This many successes in a row always end an outage. With a tenth of the keys down, their chance is 0.003%. */
    public static final int MAX_GAP = 100;
    /** An outage of a tenth of the keys is found in 95% of the cases if it lasts for this many probes. */
    public static final int PROBES_TO_DETECT = 80;
    /** Fewer successes never end an outage. */
    public static final int MIN_GAP = 3;
    /** Rarer failures are separate events. */
    private static final int MAX_MEAN_GAP = 33;
    /** The rarer the failures, the more of them it takes. */
    private static final int MEAN_GAP_PER_BURST = 6;
    /** A gap this many times the mean of the others is no chance. */
    static final int OUTLIER = 12;
    /** The same for the median. Unlike the mean, it is not raised by the wide gaps between several outages. */
    private static final int MEDIAN_OUTLIER = 18;
    private static final int GAPS_FOR_MEDIAN = 8;
    /** Longer than TCP needs to repeat a lost SYN. */
    private static final long STALL = 2_000_000_000;
    private static final int OVERTAKERS = 10;

    /**
     * The failed probes from index {@code first} to {@code last}.
     *
     * @param explained whether the burst began with the injection or the heal of a fault
     */
    record Burst(int first, int last, boolean explained) {
        int length() {
            return last - first + 1;
        }
    }

    /**
     * Finds the partial outages.
     *
     * @param probes the writes or the reads of one region, in the order in which they were due
     * @param changes the periods in which a fault was being injected or healed
     * @param end of the observation; a later success may be due to the heal
     */
    static List<PartialOutage> find(List<Operation> probes, Periods changes, long end) {
        Deque<List<Burst>> chains = chains(probes, changes);
        List<PartialOutage> found = new ArrayList<>();
        while (!chains.isEmpty()) {
            List<Burst> chain = chains.pop();
            if (chain.size() < 2 || isTotal(probes, chain, end)) {
                continue;
            }
            int widest = IntStream.range(1, chain.size()).boxed()
                    .max(Comparator.comparingInt(burst -> gapBefore(chain, burst))).orElseThrow();
            if (isOneOutage(probes, chain, gapBefore(chain, widest))) {
                found.add(of(probes, chain, end));
            } else {
                chains.push(chain.subList(widest, chain.size()));
                chains.push(chain.subList(0, widest));
            }
        }
        return found;
    }

    /** Some of the last probes before a heal succeed after it, when TCP retransmits them. */
    private static boolean isTotal(List<Operation> probes, List<Burst> chain, long end) {
        return probes.subList(chain.get(0).first, chain.get(chain.size() - 1).last + 1).stream()
                .allMatch(probe -> probe.failed() || probe.end() > end);
    }

    static List<Burst> bursts(List<Operation> probes, Periods changes) {
        List<Burst> bursts = new ArrayList<>();
        int first = 0;
        for (int next = 0; next <= probes.size(); next++) {
            if (next < probes.size() && (probes.get(next).failed() || stalled(probes, next))) {
                continue;
            }
            if (first < next) {
                long since = probes.get(Math.max(0, first - 1)).t();
                long until = probes.get(first).end();
                bursts.add(new Burst(first, next - 1,
                        changes.touches(since, until)));
            }
            first = next + 1;
        }
        return bursts;
    }

    /** A probe that hung while the next ones were served counts as failed, even if it succeeded within its timeout. */
    private static boolean stalled(List<Operation> probes, int index) {
        Operation probe = probes.get(index);
        return probe.end() - probe.t() >= STALL && probes.subList(index, Math.min(probes.size(), index + OVERTAKERS))
                .stream().anyMatch(next -> !next.failed() && probe.end() - next.end() >= STALL + next.end() - next.t());
    }

    private static Deque<List<Burst>> chains(List<Operation> probes, Periods changes) {
        List<Burst> bursts = bursts(probes, changes);
        Deque<List<Burst>> chains = new ArrayDeque<>();
        for (int burst = 0; burst < bursts.size(); burst++) {
            if (burst == 0 || gapBefore(bursts, burst) >= recoveryGap(bursts.get(burst - 1), bursts.get(burst))
                    || followsNewFault(probes, bursts.get(burst - 1), bursts.get(burst), changes)) {
                chains.add(new ArrayList<>());
            }
            chains.getLast().add(bursts.get(burst));
        }
        return chains;
    }

    /**
     * Returns how many successes between two bursts show a recovery. Few are enough between long bursts, in which
     * nearly every probe fails.
     */
    private static int recoveryGap(Burst before, Burst after) {
        return Math.max(MIN_GAP, MAX_GAP / Math.min(before.length(), after.length()));
    }

    /**
     * Returns whether a later trial began and injected its fault between two bursts. A trial waits for a healthy
     * cluster, so even one success shows a recovery then.
     */
    private static boolean followsNewFault(List<Operation> probes, Burst before, Burst after, Periods changes) {
        String earlier = probes.get(before.last).trial();
        for (int at = before.last + 1; at <= after.first; at++) {
            if (!probes.get(at).trial().equals(earlier)) {
                return changes.touches(probes.get(at - 1).t(), probes.get(after.first).end());
            }
        }
        return false;
    }

    /** A gap whose successes were all still waiting at the next failure is part of one stall, and does not count. */
    private static double meanGap(List<Operation> probes, List<Burst> chain) {
        return IntStream.range(1, chain.size())
                .filter(burst -> probes.subList(chain.get(burst - 1).last + 1, chain.get(burst).first).stream()
                        .anyMatch(success -> success.end() <= probes.get(chain.get(burst).first).t()))
                .map(burst -> gapBefore(chain, burst)).average().orElse(0);
    }

    private static boolean isOneOutage(List<Operation> probes, List<Burst> chain, int widestGap) {
        long gaps = chain.size() - 1;
        return widestGap < MIN_GAP || chain.stream().skip(1).filter(burst -> !burst.explained).count() >= 2
                && meanGap(probes, chain) <= Math.min(MAX_MEAN_GAP, MEAN_GAP_PER_BURST * chain.size())
                && widestGap * (gaps - 1) < OUTLIER * (successes(chain) - widestGap)
                && (gaps < GAPS_FOR_MEDIAN || widestGap < MEDIAN_OUTLIER * IntStream.range(1, chain.size())
                        .map(burst -> gapBefore(chain, burst)).sorted().toArray()[(int) gaps / 2]);
    }

    private static PartialOutage of(List<Operation> probes, List<Burst> chain, long end) {
        int first = chain.get(0).first;
        int last = chain.get(chain.size() - 1).last;
        List<Operation> later = probes.subList(last + 1, probes.size()).stream().limit(MAX_GAP)
                .takeWhile(probe -> probe.end() <= end).toList();
        long[] answers = later.stream().filter(probe -> !probe.failed()).mapToLong(Operation::end).sorted().toArray();
        long needed = Math.min(MAX_GAP, OUTLIER * successes(chain) / (chain.size() - 1));
        boolean over = answers.length > 0 && later.size() >= needed;
        Operation failure = probes.get(last);
        // Enough successes end the outage while an earlier probe still waits. A brief stall passes for a success.
        boolean waited = !failure.failed()
                && later.stream().filter(probe -> probe.t() <= failure.end() - STALL).count() < Math.max(1,
                        3 * needed / 4);
        long to = waited ? Math.min(end, failure.end()) : over ? answers[0] : failure.t();
        return new PartialOutage(probes.get(first).t(), to,
                Proportion.of(last - first + 1 - successes(chain), last - first + 1), over);
    }

    private static int gapBefore(List<Burst> bursts, int burst) {
        return bursts.get(burst).first - bursts.get(burst - 1).last - 1;
    }

    private static long successes(List<Burst> chain) {
        return IntStream.range(1, chain.size()).map(burst -> gapBefore(chain, burst)).sum();
    }
}
