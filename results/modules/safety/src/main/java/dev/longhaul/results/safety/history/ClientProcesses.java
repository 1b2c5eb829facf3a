package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Which processes are clients. Those with a number are. One with a name, such as {@code "0"} or {@code :c0}, is one if it begins or ends an operation that
 * a model knows; else it is the nemesis, or another part of the test.
 */
final class ClientProcesses {
    private static final Pattern FAULT = Pattern
            .compile("nemesis|chaos|fault|start|stop|kill|crash|partition|heal|pause"
                    + "|resume|isolate|clock|skew|sleep|log|setup|teardown", Pattern.CASE_INSENSITIVE);

    private HistoryEntry unknown;
    private final Map<Object, Integer> named = new LinkedHashMap<>();
    private final Map<String, Integer> others = new TreeMap<>();
    private final List<HistoryEntry> events = new ArrayList<>();

    ClientProcesses(List<HistoryEntry> all) {
        Set<Integer> taken = new HashSet<>();
        for (HistoryEntry event : all) {
            if (numbered(event.process())) {
                taken.add(((Long) event.process()).intValue());
            } else if (!named.containsKey(event.process()) && operates(event)) {
                named.put(event.process(), 0);
            }
        }
        number(taken);
        for (HistoryEntry event : all) {
            if (numbered(event.process()) || named.containsKey(event.process())) {
                events.add(event);
            } else {
                others.merge(EdnText.of(event.process()), 1, Integer::sum);
                boolean client = (event.is("invoke") || event.is("ok"))
                        && !FAULT.matcher(event.process() + " " + event.function()).find();
                unknown = unknown == null && client ? event : unknown;
            }
        }
    }

    /** "7" is 7 where nobody else is; others get the numbers that are left. */
    private void number(Set<Integer> taken) {
        int next = 0;
        for (Map.Entry<Object, Integer> client : named.entrySet()) {
            String digits = client.getKey().toString();
            boolean own = digits.matches("\\d{1,9}") && taken.add(Integer.valueOf(digits));
            while (!own && !taken.add(next)) {
                next++;
            }
            client.setValue(own ? Integer.valueOf(digits) : (Integer) next);
        }
    }

    private static boolean numbered(Object process) {
        return process instanceof Long number && number == number.intValue();
    }

    private static boolean operates(HistoryEntry event) {
        String function = HistoryEntry.word(event.function());
        return (event.is("invoke") || event.is("ok") || event.is("fail"))
                && (Function.of(function) != null || function.equals("txn"))
                && !event.process().toString().toLowerCase(Locale.ROOT).contains("nemesis");
    }

    /** The first event that was left out although it is no fault, and may be the operation of a client. */
    Optional<HistoryEntry> unknown() {
        return Optional.ofNullable(unknown);
    }

    /** What clients did. */
    List<HistoryEntry> events() {
        return events;
    }

    /** The number of a client. */
    int number(HistoryEntry event) {
        return numbered(event.process()) ? ((Long) event.process()).intValue() : named.get(event.process());
    }

    /** The names of those that have another than their number. */
    Map<Integer, String> names() {
        Map<Integer, String> names = new TreeMap<>();
        named.forEach((name, number) -> {
            if (!name.toString().equals(number.toString())) {
                names.put(number, EdnText.of(name));
            }
        });
        return names;
    }

    /** How many events other processes have. */
    Map<String, Integer> others() {
        return others;
    }
}
