package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Tells values from what stands round them. {@code jepsen.independent} makes {@code [key value]} of each value, Jepsen's etcd tests {@code [version value]}
 * of that. Both are told from how operations begin: one that takes no value, such as a read, then begins with {@code [key nil]}. What a client makes of a
 * value later, such as {@code :timed-out}, says nothing of keys. Other clients write {@code {key value}}, let a read begin with its key alone, or compare and
 * set by {@code [key old new]}.
 */
final class Tuples {
    private final String source;
    private final List<Request> requests;
    private Request example;

    private Tuples(String source, List<Request> requests) {
        this.source = source;
        this.requests = requests;
    }

    /** The same requests, each with its key and with its value alone; without those that have no key and say nothing. */
    static List<Request> opened(String source, List<Request> requests) throws HistoryFormatException {
        // a field that is the same for all, such as a table, names no key beside these
        boolean same = requests.stream().map(Request::key).distinct().count() == 1;
        Tuples tuples = new Tuples(source, pairs(same
                ? requests.stream().map(request -> request.with(null, request.asked(), request.answered())).toList()
                : requests));
        List<Request> values = tuples.keyed() ? tuples.withKeys() : requests;
        return versioned(values) ? values.stream().map(Tuples::withVersion).toList() : values;
    }

    /** Makes {@code [key [old new]]} of {@code [key old new]}, if all have three. */
    private static List<Request> pairs(List<Request> requests) {
        boolean threes = requests.stream().filter(request -> request.function() == Function.CAS)
                .allMatch(request -> request.key() == null && isThree(request.asked()));
        return !threes
                ? requests
                : requests.stream().map(request -> request.function() != Function.CAS
                        ? request
                        : request.with(null, pair(request.asked()),
                                isThree(request.answered()) ? pair(request.answered()) : request.answered()))
                        .toList();
    }

    private static boolean isThree(Object value) {
        return value instanceof List<?> list && list.size() == 3;
    }

    private static Object pair(Object three) {
        List<?> list = (List<?>) three;
        return Arrays.asList(list.get(0), list.subList(1, 3));
    }

    private boolean keyed() {
        boolean told = false;
        boolean plain = false;
        for (Request request : requests) {
            if (request.key() != null) {
                return false;
            }
            boolean tuple = isTuple(request.asked());
            Object inner = tuple ? second(request.asked()) : null;
            if (takesNothing(request.function())) {
                if (tuple && (inner == null || isNothing(inner))) {
                    example = request;
                    return true;
                }
                told |= isKey(request);
            } else if (tuple && hasKey(request.function(), first(request.asked()), inner)) {
                told = true;
                example = request;
            } else {
                plain |= request.function() == Function.CAS || !tuple;
                example = example == null ? request : example;
            }
        }
        return told && !plain && example != null;
    }

    /** Whether it begins with nothing but a key: where all that is written has one, a read has no other value to begin with. */
    private static boolean isKey(Request request) {
        return (request.function() == Function.READ || request.function() == Function.DELETE)
                && request.asked() != null && !isTuple(request.asked());
    }

    /** Where nothing is read: {@code [0 [1 2]]} would compare 0 with lists, unless 0 is a key; and {@code [nil 3]} is a value without a version. */
    private static boolean hasKey(Function function, Object first, Object second) {
        return second instanceof List<?> pair && pair.size() == 2
                && (function == Function.CAS ? !(first instanceof List) : pair.get(0) == null);
    }

    private static boolean takesNothing(Function function) {
        return switch (function) {
            case READ, DELETE, ACQUIRE, RELEASE -> true;
            default -> false;
        };
    }

    private static boolean isTuple(Object value) {
        return value instanceof List<?> pair && pair.size() == 2 && pair.get(0) != null
                || value instanceof Map<?, ?> map && map.size() == 1;
    }

    /** Of a versioned register that was not read yet. */
    private static boolean isNothing(Object value) {
        return value instanceof List<?> pair && pair.size() == 2 && pair.get(0) == null && pair.get(1) == null;
    }

    private static Object first(Object pair) {
        return pair instanceof Map<?, ?> map ? map.keySet().iterator().next() : ((List<?>) pair).get(0);
    }

    private static Object second(Object pair) {
        return pair instanceof Map<?, ?> map ? map.values().iterator().next() : ((List<?>) pair).get(1);
    }

    private List<Request> withKeys() throws HistoryFormatException {
        List<Request> keyed = new ArrayList<>();
        for (Request request : requests) {
            boolean answered = request.call().outcome().equals("ok") && request.answered() instanceof List
                    && isTuple(request.answered());
            if (isTuple(request.asked()) || isKey(request)) {
                Object key = isKey(request) && !(request.asked() instanceof List<?> one && one.size() == 1)
                        ? request.asked()
                        : first(request.asked());
                boolean same = isTuple(request.answered()) && first(request.answered()).equals(key);
                keyed.add(request.with(key, isKey(request) ? null : second(request.asked()),
                        same ? second(request.answered()) : request.answered()));
            } else if (answered) {
                keyed.add(request.with(first(request.answered()), request.asked(), second(request.answered())));
            } else if (request.function() != Function.READ || request.call().outcome().equals("ok")
                    && request.answered() != HistoryEntry.ABSENT && request.answered() != null) {
                throw new HistoryFormatException(source, request.call().begun().line(),
                        "this operation has no key, only the value " + EdnText.of(request.asked()),
                        "Add a key, as in " + EdnText.of(example.asked()) + " on line " + example.call().begun().line()
                                + ".");
            }
        }
        return keyed;
    }

    private static boolean versioned(List<Request> requests) {
        boolean all = !requests.isEmpty();
        for (Request request : requests) {
            boolean read = request.function() == Function.READ;
            if (read && isNothing(request.asked())) {
                return true;
            }
            all &= !read && request.asked() instanceof List<?> pair && pair.size() == 2 && pair.get(0) == null
                    && (request.function() != Function.CAS || pair.get(1) instanceof List);
        }
        return all;
    }

    private static Request withVersion(Request request) {
        return request.with(request.key(), version(request.asked()), version(request.answered()));
    }

    private static Object version(Object value) {
        return value instanceof List<?> pair && pair.size() == 2 && (pair.get(0) == null || pair.get(0) instanceof Long)
                ? new Versioned((Long) pair.get(0), pair.get(1))
                : value;
    }
}
