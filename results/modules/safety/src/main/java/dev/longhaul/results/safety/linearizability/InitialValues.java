package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Searches, for each key, a value that it may have held before the history began. */
public final class InitialValues {
    private static final int MOST_CANDIDATES = 256;

    private final History history;
    private final Model model;
    private final Limits limits;
    private final long begun = System.nanoTime();
    private final int process;
    private final long earliest;

    private InitialValues(History history, Model model, Limits limits) {
        this.history = history;
        this.model = model;
        this.limits = limits;
        process = history.operations().stream().mapToInt(Op::process).max().orElse(0) + 1;
        earliest = history.operations().stream().mapToLong(Op::invoked).min().orElse(0);
    }

    /**
     * The history with operations before all others that store such values. Empty where a key is illegal whatever it
     * began with. A value that the limits leave undecided is taken, so that the check of the result is undecided too.
     */
    public static Optional<History> written(History history, Model model, Limits limits) {
        InitialValues search = new InitialValues(history, model, limits);
        Map<String, List<Op>> keys = new LinkedHashMap<>();
        history.operations().forEach(op -> keys.computeIfAbsent(op.key(), key -> new ArrayList<>()).add(op));
        List<Op> all = new ArrayList<>();
        for (List<Op> operations : keys.values()) {
            Optional<List<Op>> first = search.first(operations);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(first.get());
        }
        all.addAll(history.operations());
        return Optional.of(search.with(all));
    }

    private History with(List<Op> operations) {
        Map<Integer, String> names = new LinkedHashMap<>(history.names());
        names.put(process, "the initial state");
        return new History(history.source(), history.format(), operations, history.nanos(), history.failed(),
                history.localReads(), history.leftOut(), names);
    }

    private Optional<List<Op>> first(List<Op> operations) {
        List<Op> admitted = operations.stream().flatMap(op -> model.admit(op).stream()).toList();
        List<Object> candidates = candidates(admitted);
        List<List<Op>> tries = new ArrayList<>();
        candidates.forEach(value -> tries.add(storing(value, operations.get(0))));
        // A register that is checked alone takes a 0 for its first value, which the whole history may not.
        tries.add(candidates.contains(0L) ? tries.size() : 0, List.of());
        return tries.stream().filter(first -> fits(first, operations)).findFirst();
    }

    private boolean fits(List<Op> first, List<Op> operations) {
        List<Op> all = new ArrayList<>(first);
        all.addAll(operations);
        Duration left = limits.time().minusNanos(System.nanoTime() - begun);
        try {
            return Linearizability.decide(with(all), model,
                    new Limits(left.isNegative() ? Duration.ZERO : left, limits.bytes())).answer() != Answer.ILLEGAL;
        } catch (HistoryFormatException anotherKindOfValue) {
            return false;
        }
    }

    private List<Op> storing(Object value, Op any) {
        Function function = model instanceof AppendList
                ? Function.APPEND
                : model instanceof Counter ? Function.ADD : Function.WRITE;
        List<?> values = function == Function.APPEND ? (List<?>) value : List.of(value);
        List<Op> operations = new ArrayList<>();
        long at = earliest - 2L * values.size();
        for (Object one : values) {
            operations.add(new Op(process, function, any.key(), one, Op.UNKNOWN, at++, at++, any.line()));
        }
        return operations;
    }

    private List<Object> candidates(List<Op> operations) {
        long overwritten = operations.stream().filter(op -> op.function() == Function.WRITE
                || op.function() == Function.DELETE).mapToLong(Op::returned).min().orElse(Op.NEVER);
        List<Op> changes = operations.stream()
                .filter(op -> op.function() == Function.ADD || op.function() == Function.APPEND).toList();
        List<Op> early = operations.stream().filter(op -> op.invoked() <= overwritten && found(op) != null)
                .sorted(Comparator.comparingLong(Op::invoked)).limit(changes.isEmpty() ? MOST_CANDIDATES : 1).toList();
        Set<Object> candidates = new LinkedHashSet<>();
        early.forEach(op -> candidates.addAll(before(op, changes)));
        return model instanceof Lock || model instanceof Mutex || model instanceof VersionedRegister
                ? List.of()
                : List.copyOf(candidates);
    }

    private static Object found(Op op) {
        if (op.function() == Function.CAS) {
            return !op.silent() && op.argument() instanceof List<?> pair ? pair.get(0) : null;
        }
        return op.readSomething() ? op.result() : null;
    }

    /** What the operation found, less what the history itself added or appended. */
    private static List<?> before(Op op, List<Op> changes) {
        Object found = found(op);
        if (changes.isEmpty()) {
            return List.of(found);
        }
        if (changes.get(0).function() == Function.ADD) {
            return whole(found).map(sum -> sums(sum, op, changes)).orElse(List.of());
        }
        Set<Object> appended = changes.stream().map(Op::argument).collect(Collectors.toSet());
        if (found instanceof List<?> list) {
            return List.of(list.stream().takeWhile(element -> !appended.contains(element)).toList());
        }
        String text = found.toString();
        return List.of(text.substring(0, appended.stream().mapToInt(part -> text.indexOf(String.valueOf(part)))
                .filter(at -> at >= 0).min().orElse(text.length())));
    }

    /** A negative start is no candidate unless nothing was added: it would explain away every lost increment. */
    private static List<Long> sums(long found, Op read, List<Op> adds) {
        long start = found;
        Set<Long> concurrent = new LinkedHashSet<>(List.of(0L));
        for (Op add : adds) {
            long amount = whole(add.argument()).orElse(0L);
            if (add.returned() < read.invoked()) {
                start -= amount;
            } else if (add.invoked() <= read.returned() && concurrent.size() < MOST_CANDIDATES) {
                List.copyOf(concurrent).forEach(sum -> concurrent.add(sum + amount));
            }
        }
        long most = start;
        return concurrent.stream().map(sum -> most - sum).filter(first -> first > 0 || first == found).toList();
    }

    private static Optional<Long> whole(Object value) {
        return Optional.of(String.valueOf(value)).filter(text -> text.matches("-?\\d{1,18}")).map(Long::valueOf);
    }
}
