package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.LateStretch;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What of a client's waiting is its own: it was behind its schedule, or the harness as a whole stood still. */
public final class Lateness {
    public static final Lateness NONE = new Lateness();

    /** A request that got no answer while Longhaul ran for this long was kept waiting by the system, ns. */
    private static final long PATIENCE = 1_000_000_000;
    /** Shorter stalls of the harness are ordinary, ns. */
    private static final long STALL = 100_000_000;

    private record Client(String cluster, String region) {}

    private final Map<Client, List<Span>> clients = new HashMap<>();
    private final Map<String, List<Span>> stalls = new HashMap<>();

    private Lateness() {
    }

    /** Of all clusters of a run. */
    public static Lateness of(Run run) {
        return of(run, run.late());
    }

    /** Probes have a thread and connections of their own, so the workload's lateness does not apply to them. */
    public static Lateness ofProbes(Run run) {
        return of(run, run.probes().stream().filter(probe -> probe.result() == Probe.Result.SKIPPED)
                .map(probe -> new LateStretch(probe.cluster(), probe.client(), probe.t(), probe.end())).toList());
    }

    private static Lateness of(Run run, List<LateStretch> stretches) {
        Lateness lateness = new Lateness();
        for (LateStretch late : stretches) {
            lateness.clients.computeIfAbsent(new Client(late.cluster(), late.client()), c -> new ArrayList<>())
                    .add(new Span(late.from(), late.to()));
        }
        for (RunEvent event : run.events()) {
            if (event instanceof RunEvent.Stall stall && stall.ofLonghaul() && stall.length() >= STALL) {
                lateness.stalls.computeIfAbsent(stall.cluster(), c -> new ArrayList<>())
                        .add(new Span(stall.t(), stall.t() + stall.length()));
            }
        }
        return lateness;
    }

    /**
     * How much of a wait nothing proves but that the client was late: the system may have been ready since.
     *
     * @param from when the wait began
     * @param served when it was over, or when it was given up
     */
    public long of(String cluster, String client, long from, long served) {
        long since = served;
        long running = 0;
        for (Span late : stretches(cluster, client).filter(one -> one.from() < served && one.to() > from)
                .sorted(Comparator.comparingLong(Span::to).reversed()).toList()) {
            running += Math.max(0, since - late.to());
            if (running >= PATIENCE) {
                break;
            }
            since = Math.min(since, late.from());
        }
        return served - Math.max(from, since);
    }

    /** Whether an operation failed that its client had come to too late: that tells nothing of the system. */
    public boolean excuses(Operation operation) {
        return operation.outcome() != Operation.Outcome.OK && stretches(operation.cluster(), operation.client())
                .anyMatch(late -> late.contains(operation.t()));
    }

    /** When the client was ready to send an operation: when it was due, unless the client was late before sending it. */
    public long ready(Operation operation) {
        return stretches(operation.cluster(), operation.client())
                .filter(late -> late.from() < operation.invoked() && late.to() > operation.t())
                .mapToLong(late -> Math.min(late.to(), operation.invoked())).max().orElse(operation.t());
    }

    private Stream<Span> stretches(String cluster, String client) {
        return Stream.of(clients.get(new Client(cluster, client)), stalls.get(cluster))
                .filter(spans -> spans != null).flatMap(List::stream);
    }

    /** Whether so much of a wait is the client's own that it tells nothing of the system. */
    public static boolean hides(long wait, long own) {
        return own > wait / 2;
    }
}
