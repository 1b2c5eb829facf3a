package dev.longhaul.results.safety.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One entry of a history as it was written: a process begins an operation, ends it, or tells something.
 *
 * @param process a number, or a name
 * @param type as written: {@code :invoke}, {@code :ok}, {@code :fail} or {@code :info}
 * @param key {@link #ABSENT} where there is none
 * @param value {@link #ABSENT} where there is none
 * @param reason what a log has behind the value, else empty
 * @param stamp when it was, as far as that is told
 * @param index -1 where there is none
 * @param fields all others, by name, without times
 */
record HistoryEntry(Object process, Object type, Object function, Object key, Object value, String reason, Stamp stamp,
        long index, int line, Map<String, Object> fields) {
    static final Object ABSENT = new Literal("absent");

    /** Jepsen's name first, then that of other loggers. */
    private static final List<Keyword> PROCESS = List.of(new Keyword("process"), new Keyword("client"));
    private static final Keyword TYPE = new Keyword("type");
    private static final List<Keyword> FUNCTION = List.of(new Keyword("f"), new Keyword("op"));
    /** The names of an object that an operation is about; with several, such as table and row, all of them name it. */
    private static final List<Keyword> KEYS = Stream
            .of("key", "k", "table", "row", "register", "reg", "object", "obj", "item", "path").map(Keyword::new)
            .toList();
    private static final Keyword VALUE = new Keyword("value");
    private static final Keyword INDEX = new Keyword("index");

    /** @param example what would be right, for a message */
    static HistoryEntry of(String source, Map<?, ?> map, int line, String example) throws HistoryFormatException {
        Object process = first(map, PROCESS);
        if (process == null) {
            throw new HistoryFormatException(source, line, "the event has no :process", map.containsKey(TYPE)
                    ? example
                    : "This file does not look like a history. For a Jepsen test, pass history.edn.");
        }
        return new HistoryEntry(process, map.get(TYPE), first(map, FUNCTION), key(map), orAbsent(map, VALUE),
                "", Stamp.of(map), map.get(INDEX) instanceof Long index ? index : -1, line, fields(map));
    }

    private static Map<String, Object> fields(Map<?, ?> map) {
        Map<String, Object> fields = new HashMap<>(0);
        map.forEach((name, value) -> {
            if (name != null && !PROCESS.contains(name) && !FUNCTION.contains(name)
                    && !List.of(TYPE, VALUE, INDEX).contains(name)
                    && !Stamp.namesTime(name)) {
                fields.put(word(name).toLowerCase(Locale.ROOT), value);
            }
        });
        return fields.isEmpty() ? Map.of() : fields;
    }

    static boolean namesKey(String field) {
        return KEYS.contains(new Keyword(field));
    }

    HistoryEntry with(Object newKey, Object newValue) {
        return new HistoryEntry(process, type, function, newKey, newValue, reason, stamp, index, line, fields);
    }

    private static Object first(Map<?, ?> map, List<Keyword> names) {
        return names.stream().map(map::get).filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static Object key(Map<?, ?> map) {
        List<Object> parts = new ArrayList<>();
        for (Keyword name : KEYS) {
            if (map.containsKey(name)) {
                parts.add(map.get(name));
            }
        }
        return parts.isEmpty() ? ABSENT : parts.size() == 1 ? parts.get(0) : parts;
    }

    private static Object orAbsent(Map<?, ?> map, Keyword name) {
        Object value = map.get(name);
        return value == null && !map.containsKey(name) ? ABSENT : value;
    }

    /** The word of a keyword, or of a text where a format has no keywords, in whatever case; empty of anything else. */
    static String word(Object value) {
        if (value instanceof Keyword keyword) {
            return keyword.name();
        }
        String word = value instanceof String text ? text.strip().toLowerCase(Locale.ROOT) : "";
        return word.startsWith(":") ? word.substring(1) : word;
    }

    /** Null where no time is told that can be read. */
    Duration time() {
        return stamp.moment() == null ? null : stamp.moment().time();
    }

    HistoryEntry at(Moment moment) {
        return new HistoryEntry(process, type, function, key, value, reason, new Stamp(moment, stamp.written()), index,
                line, fields);
    }

    boolean is(String typeWord) {
        return word(type).equals(typeWord);
    }

    /** The value, null where there is none. */
    Object valueOrNull() {
        return value == ABSENT ? null : value;
    }
}
