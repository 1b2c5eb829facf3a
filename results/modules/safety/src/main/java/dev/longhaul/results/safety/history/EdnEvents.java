package dev.longhaul.results.safety.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads events that are maps of EDN, one after the other or in one vector around all of them. */
final class EdnEvents {
    private final String source;
    private final Edn edn;

    EdnEvents(String source, String text) {
        this.source = source;
        this.edn = new Edn(source, text, 1);
    }

    static List<HistoryEntry> read(String source, String text) throws HistoryFormatException {
        EdnEvents reader = new EdnEvents(source, text);
        List<HistoryEntry> events = new ArrayList<>();
        for (HistoryEntry event = reader.next(); event != null; event = reader.next()) {
            events.add(event);
        }
        return events;
    }

    /** Null at the end. */
    HistoryEntry next() throws HistoryFormatException {
        Object entry = edn.nextEntry();
        if (entry == Edn.END) {
            return null;
        }
        if (!(entry instanceof Map<?, ?> map)) {
            throw new HistoryFormatException(source, edn.line(), "expected an event, but found " + EdnText.of(entry),
                    JepsenHistory.EXAMPLE);
        }
        return HistoryEntry.of(source, map, edn.line(), JepsenHistory.EXAMPLE);
    }
}
