package dev.longhaul.results.safety.history;

import java.util.HashMap;
import java.util.Map;

/** Names keys: a text by itself, anything else as EDN; where both would be called the same, such as 1 and "1", the text too. */
final class KeyNames {
    private final Map<String, Object> keys = new HashMap<>();
    private boolean quoted;

    void add(Object key) {
        Object other = keys.putIfAbsent(plain(key), key == null ? "" : key);
        quoted |= key != null && other != null && !other.equals(key);
    }

    /** The name, once all keys are there; empty for null. */
    String name(Object key) {
        return quoted && key != null ? EdnText.of(key) : plain(key);
    }

    private static String plain(Object key) {
        return key == null ? "" : key instanceof String text ? text : EdnText.of(key);
    }
}
