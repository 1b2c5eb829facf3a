package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Recording.Alternative;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Fields that the reader does not know, but that may hold the key, the result or the amount of an operation. */
final class FieldReadings {
    /** Names that suggest an object even where no two operations share a value. */
    static final Pattern OBJECT = Pattern.compile("k|(.*[_-])?(key|lock|mutex|resource|name|register|counter|account"
            + "|file|bucket|topic|queue|list|doc|document|entity|var|variable|target)([_-]?(id|name))?");
    /** Names that say where, when or how a request ran. A split by these would hide real violations. */
    private static final Pattern CIRCUMSTANCE = Pattern.compile("(.*[_-])?(node|host|hostname|server|replica|leader"
            + "|region|zone|dc|endpoint|peer|port|thread|worker|client|process|pid|session|conn|connection|latency"
            + "|duration|elapsed|took|timeout|ttl|trace|span|req|request|op|seq|attempt|retry|retries|level|msg|message"
            + "|error|status|code|method|rev|revision|version|term|token|fence|owner|holder|consistency|phase|ms|us|ns)"
            + "([_-]?(id|name))?");
    private static final Set<String> RESULTS = Set.of("result", "output", "out", "ret", "return", "returned",
            "response", "res", "got", "read", "observed", "actual", "data", "body", "val");
    private static final int MOST_FIELDS = 8;

    private FieldReadings() {
    }

    /** The calls with the key, the result and the increment taken from the fields that the user named. */
    static List<Call> applied(String source, List<Call> calls, Map<Assumption, String> assumed)
            throws HistoryFormatException {
        List<String> keys = fields(source, calls, Assumption.KEY, assumed);
        List<String> results = fields(source, calls, Assumption.RESULT, assumed);
        List<String> amounts = fields(source, calls, Assumption.ADD_VALUE, assumed);
        return calls.stream().map(call -> {
            HistoryEntry begun = call.begun();
            HistoryEntry ended = call.ended();
            if (!keys.isEmpty()) {
                List<Object> parts = keys.stream().map(call::field).toList();
                begun = begun.with(parts.size() == 1 ? parts.get(0) : parts, begun.value());
            } else if ("none".equals(assumed.get(Assumption.KEY))) {
                begun = begun.with(null, begun.value());
            } else if (begun.key() == HistoryEntry.ABSENT && ended != null && ended.key() != HistoryEntry.ABSENT) {
                begun = begun.with(ended.key(), begun.value());
            }
            if (!amounts.isEmpty() && adds(begun) && call.field(amounts.get(0)) != null) {
                begun = begun.with(begun.key(), call.field(amounts.get(0)));
            }
            if (!results.isEmpty() && ended != null && ended.fields().containsKey(results.get(0))) {
                ended = ended.with(ended.key(), ended.fields().get(results.get(0)));
            }
            return new Call(call.process(), begun, ended, call.invoked(), call.returned());
        }).toList();
    }

    /** The fields that the answer names; none for a fixed answer. */
    private static List<String> fields(String source, List<Call> calls, Assumption assumption,
            Map<Assumption, String> assumed) throws HistoryFormatException {
        String answer = assumed.get(assumption);
        if (answer == null || assumption.answers().contains(answer)) {
            return List.of();
        }
        List<String> names = Arrays.asList(answer.split("\\+", -1));
        for (String name : names) {
            if (calls.stream().allMatch(call -> call.field(name) == null)) {
                throw new HistoryFormatException(
                        source + " has no field '" + name + "'. Name an existing field in --assume "
                                + assumption.word() + "=FIELD.");
            }
        }
        return names;
    }

    private static boolean adds(HistoryEntry event) {
        return Function.of(HistoryEntry.word(event.function())) == Function.ADD;
    }

    static List<Alternative> alternatives(List<HistoryEntry> events) {
        List<Alternative> all = new ArrayList<>();
        List<HistoryEntry> invocations = events.stream().filter(event -> event.is("invoke")).toList();
        keys(invocations).forEach(key -> all.add(new Alternative(Assumption.KEY, key, invocations.get(0).line())));
        invocations.stream().filter(event -> adds(event) && event.value() == HistoryEntry.ABSENT).findFirst()
                .ifPresent(add -> add.fields().keySet().stream().sorted()
                        .filter(name -> add.fields().get(name) instanceof Long && !CIRCUMSTANCE.matcher(name).matches())
                        .forEach(name -> all.add(new Alternative(Assumption.ADD_VALUE, name, add.line()))));
        Map<Object, HistoryEntry> open = new LinkedHashMap<>();
        Map<String, Integer> results = new LinkedHashMap<>();
        for (HistoryEntry event : events) {
            HistoryEntry begun = event.is("invoke") ? open.put(event.process(), event) : open.remove(event.process());
            if (begun != null && event.is("ok") && Function.of(HistoryEntry.word(begun.function())) == Function.READ) {
                if (event.valueOrNull() != null && !Objects.equals(begun.valueOrNull(), event.valueOrNull())) {
                    // The value of a read holds its result.
                    return all;
                }
                RESULTS.stream().sorted().filter(name -> event.fields().get(name) != null)
                        .forEach(name -> results.putIfAbsent(name, event.line()));
            }
        }
        results.forEach((name, line) -> all.add(new Alternative(Assumption.RESULT, name, line)));
        return all;
    }

    /** The known key fields with one or all of the unknown ones, and without each one that is not called "key". */
    private static List<String> keys(List<HistoryEntry> invocations) {
        List<String> names = invocations.stream().flatMap(event -> event.fields().keySet().stream()).distinct()
                .filter(name -> !name.contains("+")).sorted().toList();
        List<String> known = names.stream().filter(HistoryEntry::namesKey).toList();
        List<String> unknown = names.stream().filter(name -> !known.contains(name) && mayNameObject(name, invocations))
                .limit(MOST_FIELDS).toList();
        List<String> keys = new ArrayList<>();
        unknown.forEach(name -> keys.add(joined(known, List.of(name))));
        if (unknown.size() > 1) {
            keys.add(joined(known, unknown));
        }
        known.stream().filter(name -> !name.equals("key") && !name.equals("k")).forEach(
                name -> keys.add(joined(known.stream().filter(other -> !other.equals(name)).toList(), List.of())));
        return keys;
    }

    private static boolean mayNameObject(String name, List<HistoryEntry> invocations) {
        if (CIRCUMSTANCE.matcher(name).matches()) {
            return false;
        }
        long values = invocations.stream().map(event -> event.fields().get(name)).distinct().count();
        // A field that each operation has, and whose values repeat, is more than a request id.
        return values > 1 && (OBJECT.matcher(name).matches() || values < invocations.size()
                && invocations.stream().allMatch(event -> event.fields().get(name) != null));
    }

    private static String joined(List<String> some, List<String> more) {
        List<String> all = new ArrayList<>(some);
        all.addAll(more);
        return all.isEmpty() ? "none" : String.join("+", all);
    }
}
