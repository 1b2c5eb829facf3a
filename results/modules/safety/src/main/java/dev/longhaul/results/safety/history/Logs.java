package dev.longhaul.results.safety.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The logs of which a file may have been joined: its shortest stretches in which all lines of a process stand together. */
final class Logs {
    private Logs() {
    }

    /** One after the other, as parts of the list. */
    static List<List<HistoryEntry>> of(List<HistoryEntry> events) {
        Map<Object, Integer> last = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            last.put(events.get(i).process(), i);
        }
        List<List<HistoryEntry>> logs = new ArrayList<>();
        int begin = 0;
        int end = 0;
        for (int i = 0; i < events.size(); i++) {
            end = Math.max(end, last.get(events.get(i).process()));
            if (i == end) {
                logs.add(events.subList(begin, i + 1));
                begin = i + 1;
            }
        }
        return logs;
    }
}
