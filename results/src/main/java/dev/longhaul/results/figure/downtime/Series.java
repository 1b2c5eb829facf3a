package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One kind of probe from one client region. Finds the outages and slow periods, but not their causes. */
final class Series {

    private static final long MIN_PAUSE = 500_000_000;
    private static final int PAUSE_INTERVALS = 3;
    private static final int NEIGHBORS = 10;
    static final long MIN_SLOW = 3_000_000_000L;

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

    /**
     * An outage before its attribution.
     *
     * @param longest the longest wait in it
     * @param over whether its end was observed
     */
    record Found(Span span, Span longest, boolean over, Optional<Proportion> partial) {
        Found(Span span, boolean over) {
            this(span, span, over, Optional.empty());
        }

        Found plus(Found later) {
            Span both = new Span(span.from(), Math.max(span.to(), later.span.to()));
            Found worse = later.longest.length() > longest.length() ? later : this;
            return new Found(both, worse.longest, over && later.over, partial.or(() -> later.partial));
        }
    }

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

    /** Returns the outages in order. They never overlap. */
    List<Found> outages(double backgroundRate, Periods changes, Lateness lateness) {
        List<Operation> unusual = withoutBackground(backgroundRate, changes);
        Deque<Found> all = new ArrayDeque<>();
        for (Span part : running.spans().toList()) {
            List<Operation> sent = during(unusual, part);
            List<Found> pieces = waits(sent, part.to());
            PartialOutage.find(sent.stream().filter(probe -> !lateness.excuses(probe)).toList(), changes,
                    Long.MAX_VALUE).forEach(outage -> {
                        Span span = new Span(outage.from(), outage.to());
                        pieces.add(new Found(span, span, outage.over(), Optional.of(outage.failed())));
                    });
            pieces.sort(Comparator.comparingLong(piece -> piece.span.from()));
            pieces.forEach(next -> add(all, next, part, changes));
        }
        return List.copyOf(all);
    }

    /** Reads of old secrets that fail in a row are no chance, although other reads succeed between them. */
    private List<Operation> withoutBackground(double rate, Periods changes) {
        if (rate == 0) {
            return probes;
        }
        Set<Operation> kept = new HashSet<>(Background.without(probes, rate, changes));
        kept.addAll(Background.without(sent.stream().filter(probe -> probe.kind() == Probe.Kind.OLD_READ)
                .map(Probe::request).toList(), rate, Periods.NONE));
        return probes.stream().filter(kept::contains).toList();
    }

    private void add(Deque<Found> all, Found next, Span part, Periods changes) {
        Found last = all.peekLast();
        if (last != null && next.span.from() <= last.span.to()) {
            all.add(all.removeLast().plus(next));
        } else if (last != null && !last.over && last.span.from() < part.from() && continues(last, next, changes)) {
            Span both = new Span(all.removeLast().span.from(), next.span.to());
            all.add(new Found(both, both, next.over, last.partial.or(() -> next.partial)));
        } else {
            all.add(next);
        }
    }

    /** An outage that is seen on both sides of a pause is one outage, unless a new fault has stopped the service. */
    private boolean continues(Found before, Found after, Periods changes) {
        boolean provoked = changes.touches(after.span.from() - interval, after.span.from() + Wait.IN_FLIGHT);
        return during(probes, new Span(before.span.to(), after.span.from()))
                .size() <= (before.partial.isPresent() && !provoked ? PartialOutage.MAX_GAP : 0);
    }

    /** Returns the wait of each probe that failed, or that began an unusually long time without any response. */
    private List<Found> waits(List<Operation> sent, long end) {
        List<Found> waits = new ArrayList<>();
        long normal = normalWait(sent);
        long served = Long.MAX_VALUE;
        for (int at = sent.size() - 1; at >= 0; at--) {
            Operation probe = sent.get(at);
            served = probe.failed() ? served : Math.min(served, probe.end());
            boolean over = served < Long.MAX_VALUE;
            long silent = at == 0 || sent.get(at - 1).failed()
                    ? probe.t()
                    : Math.max(probe.t(), sent.get(at - 1).end());
            Span wait = new Span(probe.t(), over ? served : end);
            if (probe.failed() || served - silent > normal && standsOut(sent, at, wait, served - silent)) {
                waits.add(new Found(wait, over));
            }
        }
        return waits;
    }

    /** Normal latency changes when the leader moves, so a mere delay must stand out from its neighbors. */
    private boolean standsOut(List<Operation> sent, int first, Span wait, long silence) {
        int next = InOrder.before(sent, Operation::t, wait.to());
        long before = normalWait(sent.subList(Math.max(0, first - NEIGHBORS), first));
        // A client that returns to a slower endpoint gets no answer for a while, although nothing is down.
        boolean stayed = first > 0
                && (sent.get(first - 1).failed() || sent.get(first - 1).node() == sent.get(first).node());
        return silence > before + Wait.IN_FLIGHT && stayed || wait.length() > Math.max(before,
                normalWait(sent.subList(next, Math.min(sent.size(), next + NEIGHBORS))));
    }

    /** Of two neighboring probes, one opens a connection, which can take several round trips. */
    private long normalWait(List<Operation> sent) {
        long[] latencies = latencies(sent);
        return interval + Math.max(2 * normal(LongStream.of(latencies)), normal(
                IntStream.range(1, latencies.length).mapToLong(at -> Math.max(latencies[at - 1], latencies[at]))));
    }

    private static long[] latencies(List<Operation> sent) {
        return sent.stream().filter(probe -> !probe.failed()).mapToLong(probe -> probe.end() - probe.t()).toArray();
    }

    /** Probes that waited for a failover can be the majority, so the lowest decile stands for normal latency. */
    private static long normal(LongStream latencies) {
        long[] sorted = latencies.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 10];
    }

    /**
     * Returns the slow periods. Two prompt successes in a row end one.
     *
     * @param margin the latency that a move of the leader can add
     * @param outages their probes are not slow, but down
     * @param firstFault normal latency is measured before it, because a failover can bring the leader closer
     */
    List<SlowPeriod> slowPeriods(long margin, Periods outages, long firstFault, Function<Span, Cause> causes) {
        List<Operation> served = probes.stream().filter(one -> !one.failed() && outages.at(one.t()).isEmpty()).toList();
        long[] latencies = latencies(served);
        int steady = Math.max(NEIGHBORS, InOrder.before(served, Operation::t, firstFault));
        // The system may be slow for most of that time, but hardly for its first probes too.
        long limit = margin + 2 * Math.min(normal(LongStream.of(latencies).limit(steady)),
                normal(LongStream.of(latencies).limit(NEIGHBORS)));
        List<SlowPeriod> found = new ArrayList<>();
        for (Span part : running.spans().toList()) {
            List<Operation> sent = during(served, part);
            long[] times = latencies(sent);
            for (int first = 0; first < times.length; first++) {
                int end = first;
                while (end < times.length && (times[end] > limit
                        || end > first && end + 1 < times.length && times[end + 1] > limit)) {
                    end++;
                }
                Span span = new Span(sent.get(first).t(), sent.get(Math.max(first, end - 1)).t() + interval);
                if (end - first >= Math.max(PAUSE_INTERVALS, MIN_SLOW / interval)) {
                    long median = Sample.of(Arrays.stream(times, first, end)).median().orElseThrow().value();
                    // Every other probe opens a connection, and SQL's handshake needs a margin of its own.
                    boolean alsoKept = Arrays.stream(times, first, end).filter(time -> time > limit)
                            .count() > 2 * (end - first) / 3;
                    if (median > (alsoKept ? limit : limit + margin)) {
                        found.add(new SlowPeriod(client, kind.changesData(), span, median, end + 1 < times.length,
                                causes.apply(span)));
                    }
                }
                first = end;
            }
        }
        return found;
    }
}
