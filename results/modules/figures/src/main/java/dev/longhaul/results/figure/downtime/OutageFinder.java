package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the outages in a series of probes, but not their causes. */
final class OutageFinder {
    private final Series series;
    /** The instants at which a fault began or was healed. */
    private final Periods changes;
    /** Those at which a fault began. */
    private final Periods injections;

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

        /** Returns the period of its length. If its end is unknown, it has lasted until the last failure was due. */
        Span measured(List<Operation> probes) {
            Span whole = partial.isPresent() ? span : longest;
            if (over) {
                return whole;
            }
            long lastFailure = probes.stream().filter(Operation::failed).mapToLong(Operation::t).max()
                    .orElse(whole.to());
            return new Span(whole.from(), Math.min(whole.to(), lastFailure));
        }

        Found plus(Found later) {
            Span both = new Span(span.from(), Math.max(span.to(), later.span.to()));
            Found worse = later.longest.length() > longest.length() ? later : this;
            return new Found(both, worse.longest, over && later.over, partial.or(() -> later.partial));
        }
    }

    OutageFinder(Series series, Periods changes, Periods injections) {
        this.series = series;
        this.changes = changes;
        this.injections = injections;
    }

    /** Returns the outages in order. They never overlap. */
    List<Found> find(double backgroundRate, Lateness lateness) {
        List<Operation> unusual = withoutBackground(backgroundRate);
        Deque<Found> all = new ArrayDeque<>();
        for (Span part : series.running.spans().flatMap(this::splitAtNewFaults).toList()) {
            List<Operation> sent = Series.during(unusual, part);
            List<Found> pieces = waits(sent, part.to());
            List<Operation> punctual = sent.stream().filter(probe -> !lateness.excuses(probe)).toList();
            for (PartialOutage outage : PartialOutage.find(punctual, changes, Long.MAX_VALUE)) {
                Span span = new Span(outage.from(), outage.to());
                pieces.add(new Found(span, span, outage.over(), Optional.of(outage.failed())));
            }
            pieces.sort(Comparator.comparingLong(piece -> piece.span.from()));
            pieces.forEach(next -> add(all, next, part));
        }
        return List.copyOf(all);
    }

    /** Splits a period wherever an outage ran into the next trial's fault unseen. */
    private Stream<Span> splitAtNewFaults(Span period) {
        List<Operation> probes = Series.during(series.probes, period);
        List<Span> parts = new ArrayList<>();
        long from = period.from();
        for (int next = 1; next < probes.size(); next++) {
            Operation last = probes.get(next - 1);
            if (last.failed() && isHitByNewFault(last, probes.get(next))) {
                parts.add(new Span(from, last.t() + 1));
                from = probes.get(next).t();
            }
        }
        parts.add(new Span(from, period.to()));
        return parts.stream();
    }

    /** Returns whether the later probe is of another trial, and can tell nothing about the time before its fault. */
    private boolean isHitByNewFault(Operation earlier, Operation later) {
        return !later.trial().equals(earlier.trial()) && injections.touches(earlier.end(), later.end());
    }

    /** Reads of old secrets that fail in a row are no chance, although other reads succeed between them. */
    private List<Operation> withoutBackground(double rate) {
        if (rate == 0) {
            return series.probes;
        }
        List<Operation> oldReads = series.sent.stream().filter(probe -> probe.kind() == Probe.Kind.OLD_READ)
                .map(Probe::request).toList();
        Set<Operation> kept = new HashSet<>(Background.without(series.probes, rate, changes));
        kept.addAll(Background.without(oldReads, rate, Periods.NONE));
        return series.probes.stream().filter(kept::contains).toList();
    }

    private void add(Deque<Found> all, Found next, Span part) {
        Found last = all.peekLast();
        if (last != null && next.span.from() <= last.span.to()) {
            all.add(all.removeLast().plus(next));
        } else if (last != null && !last.over && last.span.from() < part.from() && continues(last, next)) {
            Span both = new Span(all.removeLast().span.from(), next.span.to());
            all.add(new Found(both, both, next.over, last.partial.or(() -> next.partial)));
        } else {
            all.add(next);
        }
    }

    /** An outage that is seen on both sides of a pause is one outage, unless a new fault has stopped the service. */
    private boolean continues(Found before, Found after) {
        Operation lastBefore = Series.during(series.probes, new Span(before.span.from(), before.span.to() + 1))
                .getLast();
        if (isHitByNewFault(lastBefore, Series.during(series.probes, after.span).getFirst())) {
            return false;
        }
        boolean provoked = changes.touches(after.span.from() - series.interval, after.span.from() + Wait.IN_FLIGHT);
        int allowedSuccesses = before.partial.isPresent() && !provoked ? PartialOutage.MAX_GAP : 0;
        return Series.during(series.probes, new Span(before.span.to(), after.span.from())).size() <= allowedSuccesses;
    }

    /** Returns the wait of each probe that failed, or that began an unusually long time without any response. */
    private List<Found> waits(List<Operation> sent, long end) {
        List<Found> waits = new ArrayList<>();
        long normal = series.normalWait(sent);
        // The loop runs backward, so this is the first success of this probe or a later one.
        long served = Long.MAX_VALUE;
        for (int at = sent.size() - 1; at >= 0; at--) {
            Operation probe = sent.get(at);
            if (!probe.failed()) {
                served = Math.min(served, probe.end());
            }
            boolean over = served < Long.MAX_VALUE;
            Span wait = new Span(probe.t(), over ? served : end);
            long silence = served - silentSince(sent, at);
            if (probe.failed() || silence > normal && standsOut(sent, at, wait, silence)) {
                waits.add(new Found(wait, over));
            }
        }
        return waits;
    }

    /** Returns when a probe was due, or when its predecessor succeeded if that was later. */
    private static long silentSince(List<Operation> sent, int at) {
        long due = sent.get(at).t();
        return at == 0 || sent.get(at - 1).failed() ? due : Math.max(due, sent.get(at - 1).end());
    }

    /** Normal latency changes when the leader moves, so a mere delay must stand out from its neighbors. */
    private boolean standsOut(List<Operation> sent, int first, Span wait, long silence) {
        long before = series.normalWait(sent.subList(Math.max(0, first - Series.NEIGHBORS), first));
        // A client that returns to a slower endpoint gets no answer for a while, although nothing is down.
        boolean stayed = first > 0
                && (sent.get(first - 1).failed() || sent.get(first - 1).node() == sent.get(first).node());
        if (stayed && silence > before + Wait.IN_FLIGHT) {
            return true;
        }
        int next = InOrder.before(sent, Operation::t, wait.to());
        long after = series.normalWait(sent.subList(next, Math.min(sent.size(), next + Series.NEIGHBORS)));
        return wait.length() > Math.max(before, after);
    }
}
