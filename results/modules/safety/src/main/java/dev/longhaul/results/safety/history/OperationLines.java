package dev.longhaul.results.safety.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the lines in which Jepsen tells operations to people: process, type, function and value, and behind them the reason of a failure. They are the
 * {@code history.txt} of a test, and stand in its log and on its console behind a logger's name, whose layout changed over the years. In a log other lines are
 * passed over.
 */
final class OperationLines {
    /** The logger of operations, with what stands between it and them in the logs of Porcupine's tests. */
    static final String LOGGER = "jepsen.util - ";
    private static final String NAME = "jepsen.util";
    private static final List<String> LEVELS = List.of("INFO", "WARN", "ERROR", "DEBUG", "TRACE");
    private static final List<String> TYPES = List.of("invoke", "ok", "fail", "info");
    private static final int LEVEL_WITHIN = 80;
    private static final String EXAMPLE = "An operation line looks like 'INFO  jepsen.util - 0 :invoke :write 3'";

    /** A process and two keywords, neither of them a type: no other line of a log begins so. */
    private static final Pattern MISSPELT = Pattern
            .compile("\\s*:?[\\w.-]+(?:\\s+:(?!(?:invoke|ok|fail|info)\\s)[a-z-]+){2}(?:\\s|$)");

    private final String source;
    private final List<HistoryEntry> events = new ArrayList<>();
    private boolean log;
    private int others;

    private OperationLines(String source) {
        this.source = source;
    }

    static OperationLines read(String source, String text) throws HistoryFormatException {
        OperationLines lines = new OperationLines(source);
        int number = 0;
        for (int from = 0; from < text.length();) {
            int end = text.indexOf('\n', from);
            end = end < 0 ? text.length() : end;
            lines.line(text.substring(from, end).replace('\u00A0', ' '), ++number);
            from = end + 1;
        }
        return lines;
    }

    List<HistoryEntry> events() {
        return events;
    }

    /** How many lines tell no operation. */
    int others() {
        return others;
    }

    /** Whether the line tells one. */
    static boolean tells(String line) {
        return begin(line) >= 0;
    }

    private void line(String line, int number) throws HistoryFormatException {
        log |= levelled(line.stripLeading());
        int begin = MISSPELT.matcher(line).lookingAt() ? 0 : begin(line);
        if (begin >= 0) {
            events.add(event(line.substring(begin), Stamp.in(line.substring(0, begin)), number));
            // the reason of a failure may have lines of its own
            log = true;
        } else if (typeBehind("0 " + line.strip(), 0)) {
            throw new HistoryFormatException(source, number,
                    "missing process ID before " + line.strip().split("\\s")[0],
                    "Put each operation on one line, from its process ID to its value.");
        } else if (!line.isBlank()) {
            if (!log) {
                throw new HistoryFormatException(source, number, "not a Jepsen log line", EXAMPLE + ".");
            }
            others++;
        }
    }

    private static boolean levelled(String line) {
        String head = line.length() > LEVEL_WITHIN ? line.substring(0, LEVEL_WITHIN) : line;
        for (String level : LEVELS) {
            if (head.contains(level)) {
                return true;
            }
        }
        return false;
    }

    /** Where the process of an operation stands, -1 if the line tells none. */
    private static int begin(String line) {
        int behind = line.indexOf(NAME);
        behind = behind < 0 ? 0 : behind + NAME.length();
        while (behind < line.length() && " \t:-\uFEFF".indexOf(line.charAt(behind)) >= 0
                && !(line.charAt(behind) == ':' && named(line, behind))) {
            behind++;
        }
        if (numberAndKeyword(line, behind)) {
            // the number may be the line's, with a process behind it that has a name
            int named = line.indexOf(':', behind);
            return typeBehind(line, named) ? named : behind;
        }
        if (behind < line.length() && line.charAt(behind) == ':' && typeBehind(line, behind)) {
            return behind;
        }
        for (int colon = line.indexOf(':'); colon > 0; colon = line.indexOf(':', colon + 1)) {
            int process = blank(line, colon - 1) ? wordBefore(line, colon) : -1;
            if (process >= 0 && typeBehind(line, process)) {
                return process;
            }
        }
        return -1;
    }

    private static boolean named(String line, int colon) {
        return colon + 1 < line.length() && Character.isLetter(line.charAt(colon + 1));
    }

    private static boolean blank(String line, int at) {
        return line.charAt(at) == ' ' || line.charAt(at) == '\t';
    }

    private static int wordBefore(String line, int at) {
        int end = at - 1;
        while (end >= 0 && blank(line, end)) {
            end--;
        }
        int begin = end;
        while (begin > 0 && !blank(line, begin - 1)) {
            begin--;
        }
        return end < 0 ? -1 : begin;
    }

    private static boolean numberAndKeyword(String line, int from) {
        int at = from;
        while (at < line.length() && Character.isDigit(line.charAt(at))) {
            at++;
        }
        int end = at;
        while (at < line.length() && blank(line, at)) {
            at++;
        }
        return end > from && at > end && at < line.length() && line.charAt(at) == ':';
    }

    /** Whether a word that can be a process stands here, and behind it a type and a function. */
    private static boolean typeBehind(String line, int from) {
        String[] words = line.substring(from).split("[ \t]+", 4);
        return words.length > 2 && words[1].startsWith(":") && TYPES.contains(words[1].substring(1))
                && words[2].startsWith(":") && !words[0].equals(":type")
                && (words[0].startsWith(":") || words[0].startsWith("\"") || Character.isDigit(words[0].charAt(0)));
    }

    private HistoryEntry event(String text, Stamp stamp, int number) throws HistoryFormatException {
        Edn edn = new Edn(source, text, number);
        Object process = edn.next();
        Object type = edn.next();
        Object function = edn.next();
        Object value = edn.next();
        if (value == Edn.END || !(type instanceof Keyword) || !(function instanceof Keyword)) {
            throw new HistoryFormatException(source, number, "invalid operation line", EXAMPLE
                    + ": the process ID, the type (:invoke, :ok, :fail or :info), the operation (:read,"
                    + " :write or :cas) and the value.");
        }
        String rest = edn.rest();
        if (!rest.isEmpty() && (typeBehind(rest, 0) || typeBehind("0 " + rest, 0))) {
            throw new HistoryFormatException(source, number, "two operations on one line",
                    "Put each operation on its own line.");
        }
        return new HistoryEntry(process, type, function, HistoryEntry.ABSENT, value, rest, stamp, -1, number, Map.of());
    }
}
