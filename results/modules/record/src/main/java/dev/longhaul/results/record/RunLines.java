package dev.longhaul.results.record;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads and renames lines of every kind, so that a new kind needs no code to be carried into another run. */
public final class RunLines {
    private static final Map<Class<?>, Layout> LAYOUTS = new ConcurrentHashMap<>();

    private record Layout(RecordComponent[] fields, Constructor<?> constructor) {}

    private RunLines() {
    }

    /** Streams the lines of a directory that {@link RunReader#read} has accepted, without a torn last line. */
    public static void forEach(Path directory, RunHeader header, Consumer<RunLine> sink) throws IOException {
        FileEnds files = new FileEnds(directory, header, LineCounts.NONE);
        for (RunFormat.Lines lines : RunFormat.Lines.values()) {
            if (lines == RunFormat.Lines.HISTORY) {
                RunReader.historyLines(directory, sink::accept);
            } else {
                files.readNewer(lines, lines.type).forEach(sink);
            }
        }
    }

    /** Returns a line with a prefix on the names of its cluster and trial, and with its configuration mapped. */
    public static RunLine renamed(RunLine line, String prefix, UnaryOperator<Cell> cells) {
        Layout layout = LAYOUTS.computeIfAbsent(line.getClass(), RunLines::layout);
        Object[] values = new Object[layout.fields.length];
        try {
            for (int i = 0; i < values.length; i++) {
                Object value = layout.fields[i].getAccessor().invoke(line);
                values[i] = switch (layout.fields[i].getName()) {
                    case "cluster", "trial" -> "".equals(value) ? value : prefix + value;
                    default -> value instanceof Cell cell ? cells.apply(cell) : value;
                };
            }
            return (RunLine) layout.constructor.newInstance(values);
        } catch (ReflectiveOperationException impossible) {
            throw new AssertionError(impossible);
        }
    }

    private static Layout layout(Class<?> type) {
        RecordComponent[] fields = type.getRecordComponents();
        try {
            return new Layout(fields,
                    type.getConstructor(Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new)));
        } catch (NoSuchMethodException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
