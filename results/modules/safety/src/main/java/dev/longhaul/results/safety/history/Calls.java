package dev.longhaul.results.safety.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The events of clients, paired once for each order that is tried. */
final class Calls {
    final String source;
    final ClientProcesses clients;
    private final Map<String, List<Call>> byOrder = new HashMap<>();

    Calls(String source, List<HistoryEntry> events) {
        this.source = source;
        clients = new ClientProcesses(events);
    }

    List<Call> inOrder(Map<Assumption, String> assumed) throws HistoryFormatException {
        String order = assumed.get(Assumption.ORDER);
        if (!byOrder.containsKey(order)) {
            byOrder.put(order, Pairing.calls(source, clients, order));
        }
        return byOrder.get(order);
    }
}
