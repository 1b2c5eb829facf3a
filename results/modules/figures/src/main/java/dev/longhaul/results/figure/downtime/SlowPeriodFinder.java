package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Finds the periods in which a series of probes succeeds, but far more slowly than usual. */
final class SlowPeriodFinder {
    static final long MIN_SLOW = 3_000_000_000L;

    private final Series series;
    private final long margin;
    private final List<Operation> served;
    /** A probe that takes longer is slow. */
    private final long limit;

    /**
     * Prepares the search.
     *
     * @param margin the latency that a move of the leader can add
     * @param outages their probes are not slow, but down
     * @param firstFault normal latency is measured before it, because a failover can bring the leader closer
     */
    SlowPeriodFinder(Series series, long margin, Periods outages, long firstFault) {
        this.series = series;
        this.margin = margin;
        served = series.probes.stream().filter(one -> !one.failed() && outages.at(one.t()).isEmpty()).toList();
        long[] latencies = Series.latencies(served);
        int steady = Math.max(Series.NEIGHBORS, InOrder.before(served, Operation::t, firstFault));
        long beforeFaults = Series.normal(LongStream.of(latencies).limit(steady));
        // The system may be slow for most of that time, but hardly for its first probes too.
        long atFirst = Series.normal(LongStream.of(latencies).limit(Series.NEIGHBORS));
        limit = margin + 2 * Math.min(beforeFaults, atFirst);
    }

    /** Returns the slow periods in order. */
    List<SlowPeriod> find(Function<Span, Cause> causes) {
        List<SlowPeriod> found = new ArrayList<>();
        long minProbes = Math.max(Series.PAUSE_INTERVALS, MIN_SLOW / series.interval);
        for (Span part : series.running.spans().toList()) {
            List<Operation> sent = Series.during(served, part);
            long[] times = Series.latencies(sent);
            int first = 0;
            while (first < times.length) {
                int end = endOfSlowProbes(times, first);
                long[] slow = Arrays.copyOfRange(times, first, end);
                if (slow.length >= minProbes && isDegraded(slow)) {
                    Span span = new Span(sent.get(first).t(), sent.get(end - 1).t() + series.interval);
                    found.add(new SlowPeriod(series.client, series.kind.changesData(), span, median(slow),
                            end + 1 < times.length, causes.apply(span)));
                }
                first = end + 1;
            }
        }
        return found;
    }

    /** Returns the index after the slow probes that begin at {@code first}. Two prompt probes in a row end them. */
    private int endOfSlowProbes(long[] times, int first) {
        int end = first;
        while (isSlow(times, end) || end > first && isSlow(times, end + 1)) {
            end++;
        }
        return end;
    }

    private boolean isSlow(long[] times, int at) {
        return at < times.length && times[at] > limit;
    }

    /** Every other probe opens a connection. If only those are slow, SQL's handshake needs a margin of its own. */
    private boolean isDegraded(long[] times) {
        boolean mostAreSlow = LongStream.of(times).filter(time -> time > limit).count() > 2 * times.length / 3;
        return median(times) > (mostAreSlow ? limit : limit + margin);
    }

    private static long median(long[] times) {
        return Sample.of(LongStream.of(times)).median().orElseThrow().value();
    }
}
