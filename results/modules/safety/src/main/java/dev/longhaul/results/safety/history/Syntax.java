package dev.longhaul.results.safety.history;

import java.util.List;
import java.util.Locale;

/** How events are spelled, told from how a text begins. */
enum Syntax {
    /** Maps of EDN. */
    EDN,
    /** Objects of JSON. */
    JSON,
    /** One line an event, see {@link OperationLines}. */
    LINES;

    static Syntax of(String text) {
        int at = skip(text, 0);
        char first = at < text.length() ? text.charAt(at) : 0;
        if (first == '{' || first == '[') {
            int next = skip(text, at + 1);
            char second = next < text.length() ? text.charAt(next) : 0;
            int third = second == '{' ? skip(text, next + 1) : next;
            if (third < text.length() && text.charAt(third) == '"') {
                return JSON;
            }
            return first == '[' && second != '{' && second != '#' && second != ']' ? LINES : EDN;
        }
        return first == '(' || first == '#' || first == ';' || first == 0 || !anyLine(text) ? EDN : LINES;
    }

    /** The format of a text that begins so; null if it is none. */
    static HistoryFormat format(String head) {
        return switch (of(head)) {
            case JSON -> json(head);
            case EDN -> edn(head);
            case LINES -> anyLine(head)
                    ? head.contains(OperationLines.LOGGER) ? HistoryFormat.PORCUPINE_ETCD : HistoryFormat.JEPSEN
                    : null;
        };
    }

    private static int skip(String text, int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) <= ' ' || text.charAt(at) == '\uFEFF')) {
            at++;
        }
        return at;
    }

    private static boolean anyLine(String text) {
        return text.lines().anyMatch(OperationLines::tells);
    }

    private static HistoryFormat json(String head) {
        if (JsonEvents.fields(head).containsAll(List.of("cluster", "op"))) {
            return HistoryFormat.LONGHAUL;
        }
        String any = head.toLowerCase(Locale.ROOT);
        return any.contains("\"process\"") || any.contains("\"clientid\"") || any.contains("\"invoke\"")
                ? HistoryFormat.JEPSEN
                : null;
    }

    /** Keys are looked for in operations, not in what the nemesis says. */
    private static HistoryFormat edn(String head) {
        if (!head.contains(":process") || !head.contains(":type")) {
            // whoever reads it tells which name is missing
            return head.contains(":invoke") ? HistoryFormat.JEPSEN : null;
        }
        EdnEvents events = new EdnEvents("", head);
        try {
            for (HistoryEntry event = events.next(); event != null; event = events.next()) {
                if (event.is("invoke") && Op.Function.of(HistoryEntry.word(event.function())) != null) {
                    return event.key() == HistoryEntry.ABSENT || !head.contains(":key")
                            ? HistoryFormat.JEPSEN
                            : HistoryFormat.PORCUPINE_KV;
                }
            }
        } catch (HistoryFormatException cutOffOrWrong) {
            // whoever reads all of it tells what is wrong
            return HistoryFormat.JEPSEN;
        }
        return HistoryFormat.JEPSEN;
    }
}
