package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes keys out of values where {@link Tuples} and {@link NamedKeys} cannot be sure that they are keys. */
final class KeysInValues {
    private static final Pattern ASSIGNMENT = Pattern.compile("([\\w/.-]+)[=:](.*)");
    private static final Set<String> VALUES = Set.of("v", "val", "value");

    private record Keyed(Object key, Object value) {}

    private KeysInValues() {
    }

    /** The requests with their keys; unchanged unless every request that changes or finds something has one. */
    static List<Request> opened(List<Request> requests) {
        // A text such as "client1:7" is a common unique value, so "=" or a read that names a key has to confirm it.
        boolean named = requests.stream().anyMatch(request -> request.is(Function.READ) && request.asked() != null);
        List<Request> opened = new ArrayList<>();
        for (Request request : requests) {
            Keyed asked = split(request.asked(), request, named);
            Keyed answered = split(request.answered(), request, named);
            boolean bare = request.is(Function.READ) || request.is(Function.DELETE) || request.is(Function.RELEASE);
            if (asked == null && bare && (request.asked() != null || answered != null)) {
                asked = new Keyed(request.asked() != null ? request.asked() : answered.key, null);
            }
            if (asked != null) {
                opened.add(request.with(request.key() == null ? asked.key : List.of(request.key(), asked.key),
                        asked.value,
                        answered != null && answered.key.equals(asked.key) ? answered.value : request.answered()));
            } else if (!request.is(Function.READ) || request.hasAnswer()) {
                return requests;
            }
        }
        return opened;
    }

    /** Null where the value has no key. */
    private static Keyed split(Object value, Request request, boolean named) {
        if (value instanceof List<?> list && !list.isEmpty() && list.get(0) != null) {
            if (request.is(Function.CAS) && list.size() == 3) {
                return new Keyed(list.get(0), list.subList(1, 3));
            }
            return list.size() == 2 && (!request.is(Function.CAS) || list.get(1) instanceof List)
                    ? new Keyed(list.get(0), list.get(1))
                    : null;
        }
        if (value instanceof Map<?, ?> map) {
            return split(map);
        }
        Matcher text = ASSIGNMENT.matcher(value instanceof String word ? word : "");
        return text.matches() && (named || text.group().contains("=")) ? new Keyed(text.group(1), text.group(2)) : null;
    }

    private static Keyed split(Map<?, ?> map) {
        Map<Object, Object> rest = new LinkedHashMap<>(map);
        Object name = map.keySet().stream().filter(one -> map.get(one) != null)
                .filter(one -> FieldReadings.OBJECT.matcher(HistoryEntry.word(one)).matches()).findFirst().orElse(null);
        if (name == null) {
            Object only = map.size() == 1 ? map.keySet().iterator().next() : null;
            return only == null ? null : new Keyed(only, map.get(only));
        }
        Object key = rest.remove(name);
        for (Map.Entry<Object, Object> entry : rest.entrySet()) {
            if (VALUES.contains(HistoryEntry.word(entry.getKey()))) {
                return new Keyed(key, entry.getValue());
            }
        }
        return new Keyed(key, rest.isEmpty() ? null : rest);
    }
}
