package dev.longhaul.results.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds where clients were behind their own schedule, by the order of a history's lines: an operation whose first line stands behind the end of
 * another was not begun before that end, whenever it was due.
 */
final class Punctuality {
    /** Less is the ordinary jitter of a machine, ns. */
    static final long LATE = 100_000_000;

    private record Client(String cluster, String region) {}

    private record Caller(String cluster, int process, long t) {}

    private record Since(long due, long begun) {}

    private final Map<String, Long> latest = new HashMap<>();
    private final Map<Caller, Long> begun = new HashMap<>();
    private final Map<Client, Since> behind = new HashMap<>();
    private final Set<String> unordered = new HashSet<>();
    private final List<LateStretch> found = new ArrayList<>();

    void accept(HistoryLine line) {
        if (line instanceof Invocation invocation) {
            begins(invocation, latest.getOrDefault(line.cluster(), 0L));
        } else if (line instanceof Operation operation) {
            latest.merge(operation.cluster(), operation.end(), Math::max);
            Long earliest = begun.remove(new Caller(line.cluster(), line.process(), line.t()));
            if (earliest != null && operation.sent() > 0 && operation.sent() < earliest) {
                // no line of its cluster tells a time by its place: somebody has put them in another order
                unordered.add(line.cluster());
            }
        }
    }

    private void begins(Invocation invocation, long notBefore) {
        Client client = new Client(invocation.cluster(), invocation.client());
        if (notBefore - LATE > invocation.t()) {
            begun.put(new Caller(invocation.cluster(), invocation.process(), invocation.t()), notBefore);
            behind.merge(client, new Since(invocation.t(), notBefore),
                    (first, next) -> new Since(first.due(), next.begun()));
        } else {
            close(client, behind.remove(client));
        }
    }

    private void close(Client client, Since over) {
        if (over != null) {
            found.add(new LateStretch(client.cluster(), client.region(), over.due(), over.begun()));
        }
    }

    List<LateStretch> found() {
        behind.forEach(this::close);
        behind.clear();
        return found.stream().filter(late -> !unordered.contains(late.cluster())).toList();
    }
}
