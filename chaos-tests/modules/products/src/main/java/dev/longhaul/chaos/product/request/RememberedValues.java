package dev.longhaul.chaos.product.request;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What the server chose for each key, such as its ID. All clients of a cluster share it, like a directory. */
public final class RememberedValues {
    private final Map<String, Map<String, String>> byKey = new ConcurrentHashMap<>();
    private volatile Map<String, String> latest = Map.of();

    Map<String, String> of(String key) {
        return byKey.getOrDefault(key, Map.of());
    }

    /** The values of the key that was stored last. */
    Map<String, String> latest() {
        return latest;
    }

    void put(String key, Map<String, String> values) {
        Map<String, String> copy = Map.copyOf(values);
        byKey.put(key, copy);
        latest = copy;
    }
}
