package dev.longhaul.chaos.runner;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import java.util.ArrayDeque;
import java.util.Deque;

/** The latest periods in which a cluster's probes ran so late that some were skipped. */
final class ProbeDelays {
    private static final int MAX_PERIODS = 1000;

    private final Deque<Span> delays = new ArrayDeque<>();

    /** Takes probes in the order in which they ended. One delay skips several, so overlapping periods are joined. */
    synchronized void add(Probe probe) {
        if (probe.result() != Probe.Result.SKIPPED) {
            return;
        }
        long from = probe.t();
        while (!delays.isEmpty() && delays.getLast().to() >= from) {
            from = Math.min(from, delays.removeLast().from());
        }
        delays.add(new Span(from, probe.end()));
        if (delays.size() > MAX_PERIODS) {
            delays.removeFirst();
        }
    }

    /** Returns the most nanoseconds of delay within any {@code window} nanoseconds of a period. */
    synchronized long worst(Span period, long window) {
        return delays.stream().filter(delay -> delay.overlap(period) > 0)
                .map(delay -> Math.max(delay.from(), period.from()))
                .map(from -> new Span(from, Math.min(from + window, period.to())))
                .mapToLong(part -> delays.stream().mapToLong(part::overlap).sum()).max().orElse(0);
    }
}
