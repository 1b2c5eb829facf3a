package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Keyword;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Whether a history can be one of a register at all: what is read there was written before, so it is of the same kind. Where reads return sets and writes take
 * numbers, the operations mean something else, and an answer would be about nothing.
 */
final class ReadShapes {
    private enum Shape {
        NUMBER("number"),
        FRACTION("decimal number"),
        TEXT("string"),
        LIST("list"),
        SET("set"),
        MAP("map");

        private final String word;

        Shape(String word) {
            this.word = word;
        }

        boolean collects() {
            return this == LIST || this == SET || this == MAP;
        }
    }

    private final Map<Shape, Op> read = new EnumMap<>(Shape.class);
    private final Map<Shape, Op> written = new EnumMap<>(Shape.class);
    private final Map<String, Set<Object>> spelled = new HashMap<>();

    private ReadShapes(List<Op> operations) {
        for (Op op : operations) {
            if (op.readSomething()) {
                add(read, op.result(), op);
            } else if (op.function() == Function.WRITE) {
                write(op.argument(), op);
            } else if (op.function() == Function.CAS && op.argument() instanceof List<?> pair && pair.size() == 2) {
                write(pair.get(1), op);
            }
        }
    }

    private void write(Object value, Op op) {
        add(written, value, op);
        spelled.computeIfAbsent(plain(value), text -> new HashSet<>()).add(value);
    }

    /** How a client that knows texts alone would tell the value: 3, "3", 3.0 and :3 alike. */
    private static String plain(Object value) {
        return value instanceof Keyword word
                ? word.name()
                : value instanceof Double number && number == Math.rint(number)
                        ? Long.toString(number.longValue())
                        : String.valueOf(value);
    }

    private boolean spelledOtherwise(Op op) {
        Set<Object> values = op.readSomething() && op.result() != null ? spelled.get(plain(op.result())) : null;
        return values != null && !values.contains(op.result());
    }

    private static void add(Map<Shape, Op> shapes, Object value, Op op) {
        Shape shape = shape(value);
        if (shape != null) {
            shapes.putIfAbsent(shape, op);
        }
    }

    /** Null for nil, and for words such as :none that stand beside values of any kind. */
    private static Shape shape(Object value) {
        if (value instanceof Long || value instanceof BigInteger) {
            return Shape.NUMBER;
        }
        if (value instanceof Double || value instanceof BigDecimal) {
            return Shape.FRACTION;
        }
        if (value instanceof String) {
            return Shape.TEXT;
        }
        return value instanceof List
                ? Shape.LIST
                : value instanceof Set ? Shape.SET : value instanceof Map ? Shape.MAP : null;
    }

    /** @throws HistoryFormatException if the reads say that this is no register */
    static void demandRegister(History history, Object first) throws HistoryFormatException {
        ReadShapes shapes = new ReadShapes(history.operations());
        Shape begin = shape(first);
        for (Op op : history.operations()) {
            if (shapes.spelledOtherwise(op) && !op.result().equals(first)) {
                Object written = shapes.spelled.get(plain(op.result())).iterator().next();
                throw new HistoryFormatException(history.source(), op.line(),
                        "'" + op.text() + "' differs only in type or encoding from the written value "
                                + Values.text(written),
                        "The history was not checked. If both mean the same value, pass --assume"
                                + " types=loose"
                                + (shape(written) == Shape.TEXT || shape(op.result()) == Shape.TEXT
                                        ? ", or compare them as strings with --model key-value."
                                        : "."));
            }
        }
        for (Map.Entry<Shape, Op> entry : shapes.read.entrySet()) {
            boolean known = shapes.written.containsKey(entry.getKey()) || entry.getKey() == begin;
            if (!known && (entry.getKey().collects() || shapes.nothingInCommon(begin))) {
                throw new HistoryFormatException(history.source(), entry.getValue().line(),
                        "'" + entry.getValue().text() + "' returned a " + entry.getKey().word + ", but "
                                + shapes.writes(),
                        "The history does not describe a register and was not checked. Select another data type"
                                + " with --model.");
            }
        }
    }

    private boolean nothingInCommon(Shape begin) {
        return !written.isEmpty() && begin == null && read.keySet().stream().noneMatch(written::containsKey);
    }

    private String writes() {
        return written.isEmpty()
                ? "the history has no writes"
                : "writes store a " + written.keySet().iterator().next().word + ", as on line "
                        + written.values().iterator().next().line();
    }
}
