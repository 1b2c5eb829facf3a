package dev.longhaul.results.safety.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes keys out of values that name them: {@code {:k 1, :v 3}}. They are keys only if each operation begins with such a map, reads too; a register that
 * holds maps is read without one.
 */
final class NamedKeys {
    private static final Set<String> KEYS = Set.of("k", "key");
    private static final Set<String> VALUES = Set.of("v", "val", "value");

    private NamedKeys() {
    }

    /** The same requests, each with its key and its value alone, or just the same. */
    static List<Request> opened(List<Request> requests) {
        List<Request> opened = new ArrayList<>();
        for (Request request : requests) {
            if (request.key() != null || !named(request.asked())) {
                return requests;
            }
            opened.add(request.with(entry(request.asked(), KEYS), entry(request.asked(), VALUES),
                    named(request.answered()) ? entry(request.answered(), VALUES) : request.answered()));
        }
        return opened;
    }

    /** A map with a key, and a value or none. */
    private static boolean named(Object value) {
        if (!(value instanceof Map<?, ?> map) || entry(map, KEYS) == null) {
            return false;
        }
        return map.keySet().stream().map(HistoryEntry::word)
                .allMatch(word -> KEYS.contains(word) || VALUES.contains(word));
    }

    private static Object entry(Object map, Set<String> names) {
        return ((Map<?, ?>) map).entrySet().stream().filter(entry -> names.contains(HistoryEntry.word(entry.getKey())))
                .findFirst().map(Map.Entry::getValue).orElse(null);
    }
}
