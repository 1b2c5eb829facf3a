package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.FirstValues;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Values;
import dev.longhaul.results.safety.history.Versioned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Where the values of a contradiction come from, if no operation that may have had an effect left them: the usual culprits. */
public final class Provenance {
    private static final int SHOWN = 3;

    private final History history;
    private final String key;

    private Provenance(History history, String key) {
        this.history = history;
        this.key = key;
    }

    /** A sentence for each value that was found, but that nobody left there. */
    public static List<String> lines(History history, Contradiction found) {
        Provenance provenance = new Provenance(history, found.key());
        Map<Object, Op> values = new LinkedHashMap<>();
        provenance.find(found.stuck(), values);
        found.needed().forEach(op -> provenance.find(op, values));
        List<String> lines = new ArrayList<>();
        values.forEach((value, finder) -> {
            if (lines.size() < SHOWN && provenance.writer(history.operations(), value, finder) == null) {
                lines.add(provenance.line(value, finder));
            }
        });
        return lines;
    }

    /** Adds the values that the operation found. */
    private void find(Op op, Map<Object, Op> values) {
        Object found = bare(op.readSomething() ? op.result() : op.argument());
        if (op.readSomething() && found instanceof List<?> list && appends()) {
            list.forEach(value -> values.putIfAbsent(value, op));
        } else if (op.readSomething()) {
            values.putIfAbsent(found, op);
        } else if (op.function() == Function.CAS && !op.pending() && !op.silent() && found instanceof List<?> pair) {
            values.putIfAbsent(pair.get(0), op);
        }
        values.remove(null);
        values.remove("");
    }

    private boolean appends() {
        return history.operations().stream().anyMatch(op -> op.function() == Function.APPEND);
    }

    /** The operation that leaves the value, null if none does. Texts that grow, sums and holders are left by more than one. */
    private Op writer(List<Op> operations, Object value, Op finder) {
        boolean element = finder.result() instanceof List;
        for (Op op : operations) {
            Object left = bare(op.argument());
            left = op.function() == Function.CAS && left instanceof List<?> pair && pair.size() == 2
                    ? pair.get(1)
                    : left;
            boolean grows = op.function() == Function.ADD || op.function() == Function.ACQUIRE
                    || op.function() == Function.APPEND && !element;
            if (op.key().equals(key) && (grows || op.function() != Function.READ && left != null
                    && left.toString().equals(value.toString()))) {
                return op;
            }
        }
        return null;
    }

    private static Object bare(Object value) {
        return value instanceof Versioned versioned ? versioned.value() : value;
    }

    private String line(Object value, Op finder) {
        Op failed = writer(history.leftOut().failed(), value, finder);
        String text = ContradictionText.shortened(Values.text(value));
        if (failed != null) {
            return text + " was written by process " + failed.process() + ", whose " + failed.function().word()
                    + " was reported as failed (line " + failed.line() + ")";
        }
        boolean first = history.format() != HistoryFormat.LONGHAUL && !changedBefore(finder);
        return "no operation wrote " + text
                + (first ? "; if that was the initial value, pass --initial " + word(value) : "");
    }

    /** What the command line takes for it. */
    private String word(Object value) {
        String text = Values.text(value);
        return FirstValues.differ(history)
                ? "any (the keys have different initial values)"
                : ContradictionText.shortened(text).equals(text) ? "'" + text + "'" : "VALUE";
    }

    /** Whether the first value was certainly gone when the operation began. */
    private boolean changedBefore(Op finder) {
        return history.operations().stream()
                .anyMatch(op -> op.key().equals(key) && !op.silent() && op.returned() < finder.invoked());
    }
}
