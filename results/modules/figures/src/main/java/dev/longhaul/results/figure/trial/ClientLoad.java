package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** What the open-loop clients of a trial met, per client region. */
public final class ClientLoad {
    private ClientLoad() {
    }

    /**
     * Time to the first acknowledged write that was due from the begin of the span, less what the client was late itself; censored at the span's end.
     *
     * @param late takes what is left out: of clients whose time is their own for the most part, all of it
     */
    public static SortedMap<String, Sample> firstWrite(ClusterRun run, Span span, SortedMap<String, Sample> late) {
        SortedMap<String, Sample> result = new TreeMap<>();
        Map<String, List<Operation>> due = byClient(run, span);
        for (Probe probe : InOrder.between(run.probes, Probe::t, span.from(), span.to())) {
            if (probe.writes() && probe.measuresService()) {
                due.computeIfAbsent(probe.client(), client -> new ArrayList<>()).add(probe.request());
            }
        }
        due.forEach((client, writes) -> {
            long first = writes.stream().filter(w -> !w.failed()).mapToLong(Operation::end).min()
                    .orElse(Long.MAX_VALUE);
            long over = Math.min(first, span.to());
            long wait = over - span.from();
            long own = run.lateness.of(run.cluster, client, span.from(), over);
            boolean hidden = Lateness.hides(wait, own);
            LongStream time = LongStream.of(hidden ? wait : wait - own);
            (hidden ? late : result).put(client,
                    first <= span.to() ? Sample.of(time) : Sample.of(LongStream.empty(), time));
        });
        return result;
    }

    /** Whole windows that were not out of service, of all, and the outages. */
    public record Windows(long served, long all, Sample outages) {
        public Windows plus(Windows other) {
            return new Windows(served + other.served, all + other.all, outages.plus(other.outages));
        }
    }

    /** {@link ServedWindows} in the span for each client that meant to write in it; operations from before it count where they end in it. */
    public static SortedMap<String, Windows> windows(ClusterRun run, Span span) {
        SortedMap<String, Windows> result = new TreeMap<>();
        List<Operation> under = run.underWay(new Span(span.from() - WriteOutage.IDLE, span.to()));
        for (String client : byClient(run, span).keySet()) {
            ServedWindows service = ServedWindows.of(under.stream().filter(o -> o.client().equals(client)).toList(),
                    span,
                    run.usualWrite(client), run.lateness);
            result.put(client, new Windows(service.hits(), service.windows(), service.outages()));
        }
        return result;
    }

    private static Map<String, List<Operation>> byClient(ClusterRun run, Span span) {
        Map<String, List<Operation>> result = new TreeMap<>();
        for (Operation operation : run.operations(span)) {
            if (operation.writes()) {
                result.computeIfAbsent(operation.client(), c -> new ArrayList<>()).add(operation);
            }
        }
        return result;
    }
}
