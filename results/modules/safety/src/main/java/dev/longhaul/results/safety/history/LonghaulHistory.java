package dev.longhaul.results.safety.history;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.safety.history.Op.Function;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the {@code history.ndjson} of a run. A refused operation certainly had no effect and is left out, an unknown one stays pending for ever,
 * and a read of local state ({@code stale_get}) promises nothing and is left out too. A get that found no value (version 0) read nil. The value of a
 * {@code cas} is a list of the expected and the new one, {@code ["a","b"]}; that of an {@code add} a whole number.
 *
 * <p>Each cluster of the run has keys and processes of its own.
 */
final class LonghaulHistory {
    /** Processes of different clusters are different clients; no cluster has as many. */
    private static final int CLUSTER = 1 << 20;

    private static final int HEAD = 1 << 10;
    private static final Pattern PLACE = Pattern.compile(":\\d+(?=:? )");
    private static final Pattern FIELD = Pattern.compile("'[\\w.]+'");

    private final String source;
    private final List<Op> operations = new ArrayList<>();
    private final Map<String, Integer> clusters = new HashMap<>();
    private final List<Op> failed = new ArrayList<>();
    private HistoryFormatException refused;
    private int localReads;

    private LonghaulHistory(String source) {
        this.source = source;
    }

    static History read(HistoryFile file) throws IOException {
        demandLines(file);
        if (file.plain()) {
            return read(file.source(), file.path(), file.isOfDirectory());
        }
        Path copy = Files.createTempFile("history", ".ndjson");
        try {
            String text = file.text();
            return read(file.source(),
                    Files.writeString(copy, text.stripTrailing() + (text.endsWith("\n") ? "\n" : "")), false);
        } finally {
            Files.delete(copy);
        }
    }

    /** Other tools write the same objects as one array, or spread each over several lines. */
    private static void demandLines(HistoryFile file) throws IOException {
        String begin = file.head(HEAD).stripLeading();
        boolean array = begin.startsWith("[");
        if (array || begin.lines().findFirst().orElse("").strip().equals("{")) {
            throw new HistoryFormatException(file.source(), 1,
                    "a Longhaul history must have one operation per line",
                    "Convert the file with: jq -c " + (array ? "'.[]'" : ".") + " " + file.source());
        }
    }

    private static History read(String source, Path file, boolean whole) throws IOException {
        LonghaulHistory reader = new LonghaulHistory(source);
        try {
            if (whole) {
                RunReader.wholeHistory(file, reader::accept);
            } else {
                RunReader.history(file, reader::accept);
            }
        } catch (RunFormatException e) {
            throw new HistoryFormatException(refusal(source, e.getMessage()));
        }
        if (reader.refused != null) {
            throw reader.refused;
        }
        return reader.history();
    }

    /** Which line it is, and of what the reader of lines says no more than the field. */
    private static String refusal(String source, String message) {
        Matcher place = PLACE.matcher(message);
        if (!place.find()) {
            return message;
        }
        Matcher field = FIELD.matcher(message);
        return source + place.group() + ": invalid line in a Longhaul history"
                + (field.find() ? " (see " + field.group() + ")" : "")
                + ". Each line must be a JSON object with type, t, cluster, process and op. For other systems,"
                + " use Jepsen events such as {\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":3}.";
    }

    private History history() {
        operations.sort((a, b) -> Long.compare(a.invoked(), b.invoked()));
        return new History(source, HistoryFormat.LONGHAUL, operations, true, failed.size(), localReads,
                new LeftOut(failed, Map.of(), 0), Map.of());
    }

    /** @param lines of the file of each operation */
    static History of(String source, List<Operation> operations, int[] lines) throws HistoryFormatException {
        LonghaulHistory reader = new LonghaulHistory(source);
        for (int i = 0; i < lines.length; i++) {
            reader.add(operations.get(i), lines[i]);
        }
        return reader.history();
    }

    private void accept(Operation operation, int line) {
        try {
            add(operation, line);
        } catch (HistoryFormatException e) {
            refused = refused == null ? e : refused;
        }
    }

    private void add(Operation operation, int line) throws HistoryFormatException {
        if (operation.op().equals("stale_get")) {
            localReads++;
            return;
        }
        Function function = Function.of(operation.op());
        if (function == null) {
            throw new HistoryFormatException(source, line, "unsupported op '" + operation.op() + "'",
                    "Use get, put, cas, append, add, acquire, release or delete.");
        }
        if (operation.end() < operation.invoked()) {
            throw new HistoryFormatException(source, line, "the operation ends before it begins",
                    "'end' must not be less than 't' or 'sent'.");
        }
        boolean refusal = operation.outcome() == Outcome.REFUSED;
        boolean done = operation.outcome() == Outcome.OK;
        int cluster = clusters.computeIfAbsent(operation.cluster(), name -> clusters.size());
        (refusal ? failed : operations).add(new Op(cluster * CLUSTER + operation.process(), function,
                operation.cluster() + "/" + operation.key(),
                refusal && function == Function.CAS ? null : argument(function, operation.value(), line),
                done ? result(function, operation) : Op.UNKNOWN, operation.invoked(), done ? operation.end() : Op.NEVER,
                line));
    }

    private Object argument(Function function, String value, int line) throws HistoryFormatException {
        if (function == Function.CAS) {
            Object pair = value.startsWith("[") ? new Edn(source, value, line).next() : value;
            if (pair instanceof List<?> list && list.size() == 2) {
                return pair;
            }
            throw new HistoryFormatException(source, line, "invalid cas value '" + value + "'",
                    "Use a list of the expected and the new value, such as [\"a\",\"b\"].");
        }
        boolean valued = function == Function.WRITE || function == Function.APPEND || function == Function.ADD;
        return valued || !value.isEmpty() && function != Function.READ && function != Function.DELETE ? value : null;
    }

    private static Object result(Function function, Operation operation) {
        return switch (function) {
            case READ -> operation.version() == 0 && operation.value().isEmpty() ? null : operation.value();
            case CAS -> true;
            default -> Op.UNKNOWN;
        };
    }
}
