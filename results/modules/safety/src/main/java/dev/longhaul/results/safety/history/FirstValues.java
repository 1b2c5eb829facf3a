package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What the objects of a history began with, as their operations tell it: a value that was found before anybody can have written it. For histories
 * of a store that had data, where each key began with a value of its own.
 */
public final class FirstValues {
    private FirstValues() {
    }

    /** Whether several keys certainly began with different values. */
    public static boolean differ(History history) {
        Set<Object> values = new HashSet<>();
        keys(history).values().forEach(operations -> found(operations).ifPresent(op -> values.add(value(op))));
        return values.size() > 1;
    }

    /** The history with a write before all else for each key that began with something; that is how much was there, where sums are counted. */
    public static History written(History history) {
        List<Op> all = new ArrayList<>();
        int process = history.operations().stream().mapToInt(Op::process).max().orElse(0) + 1;
        long at = history.operations().stream().mapToLong(Op::invoked).min().orElse(0);
        for (List<Op> operations : keys(history).values()) {
            Optional<Op> first = found(operations);
            if (first.isPresent() && value(first.get()) != null) {
                boolean counted = operations.stream().anyMatch(op -> op.function() == Function.ADD);
                at -= 2;
                all.add(0, new Op(process, counted ? Function.ADD : Function.WRITE, first.get().key(),
                        value(first.get()), Op.UNKNOWN, at, at + 1, first.get().line()));
            }
        }
        all.addAll(history.operations());
        Map<Integer, String> names = new LinkedHashMap<>(history.names());
        names.put(process, "the initial state");
        return new History(history.source(), history.format(), all, history.nanos(), history.failed(),
                history.localReads(), history.leftOut(), names);
    }

    private static Map<String, List<Op>> keys(History history) {
        Map<String, List<Op>> keys = new LinkedHashMap<>();
        history.operations().forEach(op -> keys.computeIfAbsent(op.key(), key -> new ArrayList<>()).add(op));
        return keys;
    }

    /** The first operation that found what nobody can have left by then. */
    private static Optional<Op> found(List<Op> operations) {
        return operations.stream().filter(op -> op.readSomething() || isDone(op))
                .filter(op -> operations.stream().noneMatch(other -> mayLeave(other, value(op))
                        && other.invoked() < op.returned()))
                .findFirst();
    }

    private static boolean isDone(Op op) {
        return op.function() == Function.CAS && !op.pending() && !op.silent()
                && op.argument() instanceof List<?> pair && pair.size() == 2;
    }

    /** What the operation found. */
    private static Object value(Op op) {
        return op.function() == Function.CAS ? ((List<?>) op.argument()).get(0) : op.result();
    }

    /** Texts that grow, and sums, may become anything. */
    private static boolean mayLeave(Op op, Object value) {
        return switch (op.function()) {
            case READ -> false;
            case WRITE -> Objects.equals(op.argument(), value);
            case CAS -> !op.silent() && op.argument() instanceof List<?> pair && pair.size() == 2
                    && Objects.equals(pair.get(1), value);
            case APPEND, ADD, ACQUIRE -> true;
            case DELETE, RELEASE -> value == null || value.equals("");
        };
    }
}
