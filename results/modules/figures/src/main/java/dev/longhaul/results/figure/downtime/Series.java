package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One kind of probe from one client region. Knows when they ran, and their normal latency. */
final class Series {

    private static final long MIN_PAUSE = 500_000_000;
    static final int PAUSE_INTERVALS = 3;
    static final int NEIGHBORS = 10;

    final String client;
    final Probe.Kind kind;
    final long interval;
    /** The probes that were sent, in the order in which they were due. */
    final List<Operation> probes;
    /** The same probes, with their kinds and reasons. */
    final List<Probe> sent;
    /** When probes were due, whether or not Longhaul could keep up. */
    final Periods running;
    /** When probes were sent. */
    final Periods observed;

    /** @param due includes the skipped probes, and is in order */
    Series(List<Probe> due, long interval) {
        this.interval = interval;
        client = due.get(0).client();
        kind = due.get(0).kind().series();
        sent = due.stream().filter(probe -> probe.result() != Probe.Result.SKIPPED).toList();
        probes = sent.stream().map(Probe::request).toList();
        running = covered(due.stream().mapToLong(Probe::t).toArray());
        observed = covered(probes.stream().mapToLong(Operation::t).toArray());
    }

    /** An occasional probe counts from its first success, because the file or the token may not allow it at all. */
    static Optional<Series> occasional(List<Probe> all, long probeInterval) {
        List<Probe> due = all.stream().dropWhile(probe -> probe.result() != Probe.Result.OK).toList();
        long[] gaps = IntStream.range(1, due.size()).mapToLong(at -> due.get(at).t() - due.get(at - 1).t()).sorted()
                .toArray();
        return gaps.length == 0
                ? Optional.empty()
                : Optional.of(new Series(due, Math.max(Probe.CYCLE * probeInterval, gaps[(gaps.length - 1) / 2])));
    }

    /** A longer pause between two probes is unobserved time. */
    static long pause(long interval) {
        return Math.max(MIN_PAUSE, PAUSE_INTERVALS * interval);
    }

    private Periods covered(long[] due) {
        List<Span> spans = new ArrayList<>();
        for (int first = 0, last = 0; last < due.length; last++) {
            if (last + 1 == due.length || due[last + 1] - due[last] > pause(interval)) {
                spans.add(new Span(due[first], due[last] + interval));
                first = last + 1;
            }
        }
        return new Periods(spans.stream());
    }

    /** Returns the requests that were due in a period. */
    static List<Operation> during(List<Operation> inOrder, Span span) {
        return InOrder.between(inOrder, Operation::t, span.from(), span.to());
    }

    /** Returns for how long a probe that was due at an instant may be under way in a healthy system. */
    long inFlight(long due) {
        return Math.max(Wait.IN_FLIGHT, (kind.occasional() ? 0 : interval) + normalLatency(due));
    }

    /** Returns how long the slower probes took just before an instant. */
    long normalLatency(long due) {
        int at = InOrder.before(probes, Operation::t, due);
        return normalWait(probes.subList(Math.max(0, at - NEIGHBORS), at)) - interval;
    }

    /** Of two neighboring probes, one opens a connection, which can take several round trips. */
    long normalWait(List<Operation> sent) {
        long[] latencies = latencies(sent);
        return interval + Math.max(2 * normal(LongStream.of(latencies)), normal(
                IntStream.range(1, latencies.length).mapToLong(at -> Math.max(latencies[at - 1], latencies[at]))));
    }

    static long[] latencies(List<Operation> sent) {
        return sent.stream().filter(probe -> !probe.failed()).mapToLong(probe -> probe.end() - probe.t()).toArray();
    }

    /** Probes that waited for a failover can be the majority, so the lowest decile stands for normal latency. */
    static long normal(LongStream latencies) {
        long[] sorted = latencies.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 10];
    }
}
