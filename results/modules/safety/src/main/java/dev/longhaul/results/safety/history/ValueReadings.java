package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Other meanings of the values of writes, compare-and-sets, increments and reads. See {@link Readings}. */
final class ValueReadings {
    private static final Pattern ABSENT = Pattern.compile("[<(]?(|none|null|nil|nothing|missing|absent|empty|undefined"
            + "|unset|deleted|tombstone|enoent|n/a|-|404|no[ _-]?node|no[ _-]?such[ _-]?key|.*not[ _-]?(found|exist).*)"
            + "[>)]?");
    /** One or two values that nobody wrote may be corruption; more, and no other value, are another kind of thing. */
    private static final int FOREIGN = 3;

    private ValueReadings() {
    }

    /** The values that requests were invoked to store. */
    static Set<Object> written(List<Request> requests) {
        Set<Object> written = new LinkedHashSet<>();
        for (Request request : requests) {
            if (request.is(Function.WRITE) || request.is(Function.APPEND) || request.is(Function.ACQUIRE)) {
                written.add(request.asked());
            } else if (pair(request) != null) {
                written.add(pair(request).get(1));
            }
        }
        written.remove(null);
        return written;
    }

    static boolean meansAbsent(Object value) {
        return value == null || List.of(0L, -1L, 404L, false, List.of(), Map.of()).contains(value)
                || (value instanceof String || value instanceof Keyword)
                        && ABSENT.matcher(HistoryEntry.word(value)).matches();
    }

    static List<Request> invoked(List<Request> requests) {
        return each(requests, request -> request.asked() != null && !(request.asked() instanceof Versioned)
                && request.done() && request.answered() != HistoryEntry.ABSENT
                && (request.is(Function.WRITE) || request.is(Function.CAS) && request.answered() instanceof List),
                request -> request.with(request.key(), request.asked(), request.asked()));
    }

    static List<Request> completed(List<Request> requests) {
        return each(requests, ValueReadings::completesWithValue,
                request -> request.with(request.key(), request.answered(), request.answered()));
    }

    private static boolean completesWithValue(Request request) {
        return (request.is(Function.WRITE) || request.is(Function.APPEND)) && request.differs()
                && !WriteAnswers.acknowledges(request.asked(), request.answered());
    }

    /** A write that only ever answers with what other writes stored returns the previous value. */
    static boolean madeByServer(List<Request> requests) {
        Set<Object> written = written(requests);
        return requests.stream().anyMatch(request -> completesWithValue(request)
                && !written.contains(request.answered()) && (request.is(Function.WRITE) || request.asked() == null));
    }

    static List<Request> newFirst(List<Request> requests) {
        return each(requests, request -> pair(request) != null,
                request -> request.with(request.key(), swapped(request.asked()), swapped(request.answered())));
    }

    private static Object swapped(Object value) {
        return value instanceof List<?> pair && pair.size() == 2 ? Arrays.asList(pair.get(1), pair.get(0)) : value;
    }

    /** The version cannot be checked, so a successful compare-and-set is a write, and a refused one says nothing. */
    static List<Request> versionFirst(List<Request> requests) {
        return each(requests.stream().filter(request -> pair(request) == null
                || !request.call().outcome().equals("fail") && !Boolean.FALSE.equals(request.answered())).toList(),
                request -> pair(request) != null, request -> new Request(request.call(), Function.WRITE, request.key(),
                        pair(request).get(1), HistoryEntry.ABSENT));
    }

    /** Whether an expected value was reported as something else than a value, or has another type than all values. */
    static boolean comparesVersions(List<Request> requests) {
        Set<Object> written = written(requests);
        Set<Object> reported = new HashSet<>();
        for (Request request : requests) {
            if (request.done()) {
                request.call().ended().fields().forEach((name, value) -> reported
                        .add(name.matches(".*(rev|revision|version|etag|index)") ? value : null));
                reported.add(request.is(Function.READ) || !request.differs() ? null : request.answered());
            }
        }
        boolean numbers = written.stream().anyMatch(Long.class::isInstance);
        return requests.stream().filter(Request::done).map(ValueReadings::pair).filter(Objects::nonNull)
                .map(pair -> pair.get(0))
                .anyMatch(expected -> expected != null && !written.contains(expected)
                        && (reported.contains(expected) || expected instanceof Long n && n > 0 && !numbers));
    }

    private static List<?> pair(Request request) {
        return request.is(Function.CAS) && request.asked() instanceof List<?> pair && pair.size() == 2 ? pair : null;
    }

    static List<Request> addsCompleted(List<Request> requests) {
        return each(requests, request -> request.is(Function.ADD) && request.differs(),
                request -> request.with(request.key(), request.answered(), request.answered()));
    }

    static boolean addsUnnamed(List<Request> requests) {
        return requests.stream()
                .anyMatch(request -> request.is(Function.ADD) && request.call().begun().valueOrNull() == null);
    }

    static List<Request> addsOne(List<Request> requests) {
        return each(requests, request -> request.is(Function.ADD),
                request -> request.with(request.key(), 1L, request.answered()));
    }

    /** The value of an "inc" may be a placeholder or the new total, if it is 0 or never repeats. */
    static boolean incrementsMayBeTotals(List<Request> requests) {
        List<Request> adds = requests.stream().filter(request -> request.is(Function.ADD)).toList();
        return adds.stream().noneMatch(add -> HistoryEntry.word(add.call().begun().function()).equals("add"))
                && (adds.stream().allMatch(add -> Objects.equals(add.asked(), 0L)) || adds.stream()
                        .map(add -> Arrays.asList(add.key(), add.asked())).distinct().count() == adds.size());
    }

    static List<Request> absentWords(List<Request> requests) {
        Set<Object> written = written(requests);
        Predicate<Object> absent = value -> meansAbsent(value) && !written.contains(value);
        return requests.stream().map(request -> {
            if (request.is(Function.READ) && request.hasAnswer() && absent.test(request.answered())) {
                return request.with(request.key(), request.asked(), null);
            }
            return pair(request) != null && pair(request).get(0) != null && absent.test(pair(request).get(0))
                    ? request.with(request.key(), Arrays.asList(null, pair(request).get(1)),
                            request.differs() ? request.answered() : HistoryEntry.ABSENT)
                    : request;
        }).toList();
    }

    static List<Request> withoutForeignReads(List<Request> requests) {
        Set<Object> written = written(requests);
        return each(requests, request -> request.is(Function.READ) && request.hasAnswer()
                && !written.contains(request.answered()), Request::pending);
    }

    /** Whether reads return a state such as "locked", or a hash or revision, and never a stored value. */
    static boolean readsSomethingElse(List<Request> requests) {
        if (requests.stream().anyMatch(request -> request.is(Function.ADD) || request.is(Function.APPEND)
                || request.asked() instanceof Versioned)) {
            return false;
        }
        Set<Object> written = written(requests);
        List<Object> found = requests.stream().filter(request -> request.is(Function.READ) && request.hasAnswer())
                .map(Request::answered).distinct().toList();
        if (requests.stream().anyMatch(Request::locks)) {
            return found.stream().noneMatch(written::contains)
                    || found.stream().anyMatch(value -> !written.contains(value) && value instanceof String);
        }
        List<Request> writes = requests.stream().filter(request -> request.is(Function.WRITE)).toList();
        boolean unnamed = !writes.isEmpty() && written.isEmpty() && writes.stream().noneMatch(Request::hasAnswer);
        return unnamed || Descriptions.suspected(written, found)
                || found.size() >= FOREIGN && found.stream().noneMatch(written::contains)
                        && writes.stream().noneMatch(write -> found.contains(write.answered()));
    }

    static List<Request> each(List<Request> requests, Predicate<Request> which, UnaryOperator<Request> change) {
        return requests.stream().map(request -> which.test(request) ? change.apply(request) : request).toList();
    }
}
