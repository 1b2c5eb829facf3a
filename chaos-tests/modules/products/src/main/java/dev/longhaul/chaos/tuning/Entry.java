package dev.longhaul.chaos.tuning;

import java.util.List;
import java.util.stream.Stream;

/**
 * A key of a configuration file.
 *
 * @param path the keys and block labels that lead to it, and its own name
 * @param value empty for a block or a list
 */
record Entry(List<String> path, String value, int line) {
    static final int MAX_DEPTH = 32;

    static List<String> below(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }

    String name() {
        return path.get(path.size() - 1);
    }

    /** The dotted path of its block; empty at the top level. */
    String block() {
        return String.join(".", path.subList(0, path.size() - 1));
    }

    String key() {
        return String.join(".", path);
    }
}
