package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes values that describe their operation, such as {@code [:w "k" 1]}, instead of being what it stores. */
final class Descriptions {
    private static final Pattern SEPARATOR = Pattern.compile("[\\s(),=:\\[\\]]+");

    private Descriptions() {
    }

    /** The requests with their keys and values; unchanged unless each value is a list that starts with its function. */
    static List<Request> opened(List<Request> requests) {
        boolean described = requests.stream().allMatch(one -> one.asked() == null || parts(one, one.asked()) != null)
                && requests.stream().noneMatch(one -> one.locks() || one.is(Function.READ) && one.hasAnswer()
                        && parts(one, one.asked()) == null && parts(one, one.answered()) == null);
        if (!described) {
            return requests;
        }
        boolean keyed = requests.stream().anyMatch(one -> hasKey(one, parts(one, one.asked())));
        boolean complete = requests.stream().filter(one -> one.is(Function.READ) && one.done())
                .map(read -> parts(read, read.answered())).filter(Objects::nonNull)
                .allMatch(parts -> parts.size() == (keyed ? 2 : 1));
        return complete ? requests.stream().map(request -> opened(request, keyed)).toList() : requests;
    }

    private static boolean hasKey(Request request, List<?> parts) {
        return parts != null && parts.size() > 1
                && (!request.is(Function.CAS) || parts.size() > 2 || parts.get(1) instanceof List);
    }

    private static Request opened(Request request, boolean keyed) {
        List<?> asked = parts(request, request.asked());
        List<?> answered = parts(request, request.answered());
        Object key = Stream.of(asked, answered).filter(parts -> keyed && parts != null && !parts.isEmpty())
                .<Object>map(parts -> parts.get(0)).filter(Objects::nonNull).findFirst()
                .map(own -> request.key() == null || request.key().equals(own) ? own : List.of(request.key(), own))
                .orElse(request.key());
        return request.with(key, asked == null ? null : value(asked, keyed),
                answered == null ? request.answered() : value(answered, keyed));
    }

    /** What follows the function's name; null if the value is no description, or has more than a key and arguments. */
    private static List<?> parts(Request request, Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.size() <= (request.is(Function.CAS) ? 4 : 3)
                && request.is(Function.of(HistoryEntry.word(list.get(0)))) ? list.subList(1, list.size()) : null;
    }

    private static Object value(List<?> parts, boolean keyed) {
        List<?> rest = parts.subList(keyed && !parts.isEmpty() ? 1 : 0, parts.size());
        return rest.isEmpty() ? null : rest.size() == 1 ? rest.get(0) : rest;
    }

    /**
     * Whether values may be descriptions in another form. No read then returns a written value, but reads and writes
     * share parts, and all values of one side have a word that the other side never has.
     */
    static boolean suspected(Set<Object> written, List<Object> found) {
        if (found.stream().anyMatch(written::contains)) {
            return false;
        }
        List<Set<String>> writes = written.stream().map(Descriptions::tokens).toList();
        List<Set<String>> reads = found.stream().map(Descriptions::tokens).toList();
        Set<String> inWrites = writes.stream().flatMap(Set::stream).collect(Collectors.toSet());
        Set<String> inReads = reads.stream().flatMap(Set::stream).collect(Collectors.toSet());
        return !Collections.disjoint(inWrites, inReads) && (hasLabel(writes, inReads) || hasLabel(reads, inWrites));
    }

    private static boolean hasLabel(List<Set<String>> values, Set<String> otherSide) {
        return values.get(0).stream().filter(token -> !otherSide.contains(token) && token.matches("[\\p{L}_-]+"))
                .anyMatch(word -> values.stream().allMatch(tokens -> tokens.contains(word)));
    }

    private static Set<String> tokens(Object value) {
        if (value instanceof Map<?, ?> map) {
            return tokens(List.of(map.keySet(), map.values()));
        }
        Stream<String> tokens = value instanceof Collection<?> parts
                ? parts.stream().flatMap(part -> tokens(part).stream())
                : SEPARATOR.splitAsStream(value instanceof Keyword word ? word.name() : String.valueOf(value));
        return tokens.filter(token -> !token.isEmpty()).collect(Collectors.toSet());
    }
}
