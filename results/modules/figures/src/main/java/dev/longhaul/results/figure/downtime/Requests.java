package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects requests, and measures the waits of a workload, which is too irregular for a {@link Timeline}. */
public final class Requests {
    private Requests() {
    }

    /** Groups requests by client region, each region's in the order in which they were due. */
    public static Map<String, List<Operation>> byClient(Stream<Operation> requests) {
        return requests.sorted(Comparator.comparingLong(Operation::t))
                .collect(Collectors.groupingBy(Operation::client, TreeMap::new, Collectors.toList()));
    }

    /** Returns the writes of one client region, or those of its reads that count as service. */
    public static List<Operation> select(List<Operation> inOrder, boolean writes) {
        boolean local = !writes && readsOnlyLocally(inOrder);
        return inOrder.stream().filter(one -> writes ? one.writes() : local ? !one.writes() : one.op().equals("get"))
                .toList();
    }

    /** Local reads count as service only if a system has no others, apart from the workload's final reads. */
    public static boolean readsOnlyLocally(List<Operation> inOrder) {
        long last = inOrder.stream().filter(one -> one.op().equals("stale_get")).mapToLong(Operation::t).max()
                .orElse(Long.MIN_VALUE);
        return last > Long.MIN_VALUE && inOrder.stream().noneMatch(one -> one.op().equals("get") && one.t() < last);
    }

    /** Returns the longest wait of one client in a window, if it had a request. One that outlasts it is censored. */
    public static Optional<Wait> longestWait(List<Operation> inOrder, Span window, LongBinaryOperator own) {
        return Optional.of(Series.during(inOrder, window)).filter(due -> !due.isEmpty())
                .map(due -> Wait.longest(due, window.from(), window.to(), own));
    }

    /** Returns the longest wait of one client that began in a window, however long it lasted. */
    public static Optional<Wait> longestWaitFrom(List<Operation> inOrder, Span window, Lateness lateness) {
        List<Operation> later = Series.during(inOrder, new Span(window.from(), Long.MAX_VALUE));
        int end = 0;
        while (end < later.size() && (window.contains(later.get(end).t()) || end == 0 || later.get(end - 1).failed())) {
            end++;
        }
        List<Operation> due = later.subList(0, end);
        // These clients send few requests. If the first one succeeds, nobody waited before it was due.
        return due.stream().findFirst().map(first -> Wait.longest(due, first.failed() ? window.from() : first.t(),
                due.stream().mapToLong(Operation::end).max().orElseThrow(),
                (since, until) -> lateness.of(first.cluster(), first.client(), since, until)));
    }

    /** Returns the pause between a wait's last failed request and the next one, in which service may have resumed. */
    static long unasked(List<Operation> inOrder, Span wait) {
        List<Operation> due = Series.during(inOrder, wait);
        int next = due.size();
        while (next > 0 && !due.get(next - 1).failed()) {
            next--;
        }
        return next == 0 || next == due.size() ? 0 : due.get(next).t() - due.get(next - 1).t();
    }

    /** Returns whether a request after the last successful one had waited much longer than that one took. */
    public static boolean downAtEnd(List<Operation> inOrder, Span window) {
        List<Operation> due = Series.during(inOrder, window);
        Optional<Operation> last = due.stream().filter(request -> !request.failed() && request.end() <= window.to())
                .reduce((earlier, later) -> later);
        long since = last.map(Operation::t).orElse(Long.MIN_VALUE);
        long patience = Math.max(Wait.IN_FLIGHT, last.map(request -> 2 * (request.end() - request.t())).orElse(0L));
        return due.stream().anyMatch(request -> request.t() > since && window.to() - request.t() >= patience);
    }

    /** Returns when the first successful answer arrived. */
    static OptionalLong firstSuccess(List<Operation> requests) {
        return requests.stream().filter(request -> !request.failed()).mapToLong(Operation::end).min();
    }
}
