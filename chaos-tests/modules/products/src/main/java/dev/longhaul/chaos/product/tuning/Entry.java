package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that a product is given. A key of its file has its path. A flag is {@code --name}, a variable is
 * {@code $NAME}, and a fact about the deployment is {@code @name}.
 *
 * @param value for a block or a list, its label or nothing
 * @param prefix how the user's file writes it, up to the value
 * @param scope of two entries with the same key and scope, the later one applies
 */
record Entry(List<String> path, String value, Source source, int line, String prefix, Object scope) {
    static final int MAX_DEPTH = 100;
    /** The scope of a variable that applies only if nothing else sets it. */
    static final Object FALLBACK = new Object();
    private static final int MAX_KEY_LENGTH = 200;

    static Entry of(String key, Source value, String prefix, Object scope) {
        return new Entry(below(List.of(), key), value.text(), value, value.line(1), prefix, scope);
    }

    static List<String> below(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH))))
                .toList();
    }

    /** Returns this entry inside a block, which is empty for the top level. */
    Entry in(String block) {
        return block.isEmpty()
                ? this
                : new Entry(Stream.concat(Stream.of(block.split("\\.")), path.stream()).toList(), value, source, line,
                        prefix, scope);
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

    boolean isFlag() {
        return path.get(0).startsWith("--");
    }

    boolean isVariable() {
        return path.get(0).startsWith("$");
    }

    /** The name as the user writes it. */
    String label() {
        return isVariable() ? key().substring(1) : key();
    }

    String place() {
        return source.place(line);
    }

    BadFile error(String message) {
        return source.error(line, message);
    }
}
