package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Whether the writes of one client were served, in whole windows of {@link Availability#WINDOW}. A window is out of service where no write was
 * acknowledged in it though one waited that failed, or that took longer than usual by more than a window; so are those between two such
 * windows without an acknowledged write between them. Where nobody meant to write, nothing was out.
 */
public final class ServedWindows {
    private final boolean[] out;
    private final boolean[] acknowledged;
    private final List<Operation> writes;
    private final List<Span> waits = new ArrayList<>();
    private final Span span;
    private final Lateness lateness;

    private ServedWindows(List<Operation> writes, Span span, Lateness lateness) {
        this.writes = writes;
        this.span = span;
        this.lateness = lateness;
        out = new boolean[(int) (span.length() / Availability.WINDOW)];
        acknowledged = new boolean[out.length];
    }

    /** The same for a client that may have been behind its schedule. Pass the writes before the span, too. */
    public static ServedWindows of(Collection<Operation> operations, Span span, long usual, Lateness lateness) {
        ServedWindows service = new ServedWindows(
                operations.stream().filter(o -> o.writes() && !lateness.excuses(o)).toList(), span, lateness);
        for (Operation write : service.writes) {
            int window = service.window(write.end() - span.from());
            if (!write.failed() && window >= 0 && window < service.out.length) {
                service.acknowledged[window] = true;
            }
        }
        for (Operation write : service.writes) {
            // A client that finds no node to send to holds its writes, so the wait begins before "sent".
            // The second limit leaves one window for lateness that is too short to be recorded.
            long ready = lateness.ready(write);
            if (write.failed() || write.end() - write.invoked() > usual + Availability.WINDOW
                    || write.end() - ready > usual + 2 * Availability.WINDOW) {
                long from = Math.max(ready, span.from());
                if (from <= write.end()) {
                    service.waits.add(new Span(from, write.end()));
                    service.waited(from - span.from(), write.end() - span.from());
                }
            }
        }
        service.join();
        return service;
    }

    /** What an acknowledged write usually takes, ns: the median; 0 where there is none. */
    public static long usual(Collection<Operation> operations) {
        long[] latencies = operations.stream().filter(o -> o.writes() && o.outcome() == Outcome.OK)
                .mapToLong(o -> o.end() - o.invoked()).sorted().toArray();
        return latencies.length == 0 ? 0 : latencies[latencies.length / 2];
    }

    private int window(long since) {
        return Math.toIntExact(Math.floorDiv(since, Availability.WINDOW));
    }

    private void waited(long from, long to) {
        for (int i = Math.max(0, window(from)); i <= Math.min(out.length - 1, window(to)); i++) {
            out[i] = !acknowledged[i];
        }
    }

    private void join() {
        int last = -1;
        for (int i = 0; i < out.length; i++) {
            if (out[i] && last >= 0) {
                Arrays.fill(out, last, i, true);
            }
            last = out[i] ? i : acknowledged[i] ? -1 : last;
        }
    }

    /** Per window, whether it was in service. */
    public boolean[] served() {
        boolean[] served = new boolean[out.length];
        for (int i = 0; i < out.length; i++) {
            served[i] = !out[i];
        }
        return served;
    }

    /** How many windows were in service. */
    long hits() {
        return IntStream.range(0, out.length).filter(i -> !out[i]).count();
    }

    int windows() {
        return out.length;
    }

    /** The lengths of the {@link WriteOutage}s, ns; censored where no write was acknowledged any more. */
    public Sample outages() {
        return WriteOutage.lengths(each());
    }

    /** The longest outage; empty where all windows were in service. */
    public Optional<WriteOutage> longest() {
        return each().stream().max(Comparator.comparingLong(WriteOutage::length));
    }

    /** One outage for each run of windows out of service. */
    private List<WriteOutage> each() {
        List<WriteOutage> outages = new ArrayList<>();
        for (int i = 0; i < out.length; i++) {
            int first = i;
            while (i < out.length && out[i]) {
                i++;
            }
            if (i > first) {
                Span run = new Span(span.from() + first * Availability.WINDOW, span.from() + i * Availability.WINDOW);
                Span waited = waits.stream().filter(wait -> wait.from() < run.to() && wait.to() >= run.from())
                        .reduce((a, b) -> new Span(Math.min(a.from(), b.from()), Math.max(a.to(), b.to())))
                        .orElseThrow();
                WriteOutage.around(writes, run, waited, span.to(), lateness).ifPresent(outages::add);
            }
        }
        return outages;
    }
}
