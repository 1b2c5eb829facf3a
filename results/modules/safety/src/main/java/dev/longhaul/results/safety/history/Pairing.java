package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Joins each invocation with its completion. An event's place in the file is its time. */
final class Pairing {
    private record Open(int place, long invoked, HistoryEntry event) {}

    private final String source;
    private final Map<Integer, Open> open = new HashMap<>();
    private final List<Call> calls = new ArrayList<>();

    private Pairing(String source) {
        this.source = source;
    }

    /**
     * The operations in the order in which they began.
     *
     * @param assumed see {@link Chronology#of}
     */
    static List<Call> calls(String source, ClientProcesses clients, String assumed) throws HistoryFormatException {
        Pairing pairing = new Pairing(source);
        Chronology order = Chronology.of(source, clients.events(), assumed);
        Duration now = null;
        long place = 0;
        for (HistoryEntry event : order.events()) {
            place += event.time() != null && event.time().equals(now) && order.shared().contains(now) ? 0 : 1;
            now = event.time();
            pairing.accept(event, clients.number(event), place);
        }
        pairing.open.forEach((process, begun) -> pairing.calls.set(begun.place,
                new Call(process, begun.event, null, begun.invoked, Op.NEVER)));
        return pairing.calls;
    }

    private void accept(HistoryEntry event, int process, long place) throws HistoryFormatException {
        Open begun = open.get(process);
        if (event.is("invoke")) {
            if (begun != null) {
                throw new HistoryFormatException(source, event.line(),
                        named(event) + " invokes " + function(event) + " while its " + function(begun.event)
                                + " from line " + begun.event.line() + " is still in progress",
                        "A process runs one operation at a time. Complete the earlier operation with :ok, :fail"
                                + " or :info.");
            }
            open.put(process, new Open(calls.size(), place, event));
            calls.add(null);
        } else if (begun != null) {
            demandSame(event, begun.event);
            open.remove(process);
            calls.set(begun.place, new Call(process, begun.event, event, begun.invoked, place));
        } else if (!event.is("info")) {
            // an :info of its own is a remark
            throw new HistoryFormatException(source, event.line(),
                    named(event) + " completes " + function(event) + ", which it never invoked",
                    "Add an :invoke event for this process before the completion.");
        }
    }

    private void demandSame(HistoryEntry event, HistoryEntry begun) throws HistoryFormatException {
        String ends = HistoryEntry.word(event.function());
        String began = HistoryEntry.word(begun.function());
        if (event.function() != null && !ends.equals(began)
                && (Function.of(ends) == null || Function.of(ends) != Function.of(began))) {
            throw new HistoryFormatException(source, event.line(),
                    named(event) + " completes " + function(event) + ", but invoked " + function(begun)
                            + " on line " + begun.line(),
                    "An invocation and its completion must have the same :f.");
        }
    }

    private static String named(HistoryEntry event) {
        return "process " + EdnText.of(event.process());
    }

    private static String function(HistoryEntry event) {
        return ":" + HistoryEntry.word(event.function());
    }
}
