package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.descriptor.Template.Slot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** Finds the {@link ValuePlace} of a variable, from the text before it in its part of a request. */
final class ValuePlaces {
    private static final Pattern JSON_START = Pattern.compile("\\s*[{\\[\"]");
    private static final Pattern FORM_START = Pattern.compile("[\\w.%\\[\\]-]+=");
    private static final Pattern SQL_CLOSED = Pattern
            .compile("(?s)(?:'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+\\n|/\\*.*?\\*/|[^'\"`])*+");
    private static final String HERE_START = "<<-?[ \\t]*['\"\\\\]?([A-Za-z_]\\w*+)['\"]?[^\\n]*+\\n";
    private static final Pattern WHOLE_HERE = Pattern.compile("(?s)" + HERE_START + "(?:.*?\\n)??\\t*\\1\\n");
    private static final Pattern OPEN_HERE = Pattern.compile(HERE_START);
    private static final Pattern SECOND_SHELL = Pattern.compile("(?:\\b(?:ba|da|a|z)?sh\\s+-\\w*c|\\beval)\\s+$");

    private ValuePlaces() {
    }

    /** For what follows the method: a path, a statement or a command. */
    static ValuePlace inTarget(Ask ask, Slot slot) {
        if (isWhole(slot)) {
            return ValuePlace.WHOLE;
        }
        return switch (ask.method()) {
            case "SQL" -> inSql(slot.before());
            case "RUN", "EXEC" -> inCommand(slot.before());
            default -> slot.before().contains("?") ? ValuePlace.QUERY : ValuePlace.PATH;
        };
    }

    static ValuePlace inHeader(String name, Slot slot) {
        if (isInString(slot.before()) && !slot.filter().equals(Template.RAW)) {
            return ValuePlace.JSON_STRING;
        }
        return name.equalsIgnoreCase("Cookie") && !isWhole(slot) && !slot.filter().equals(Template.RAW)
                ? ValuePlace.COOKIE
                : ValuePlace.HEADER;
    }

    /** The text decides before the content type, because {@code curl -d} labels JSON as a form. */
    static ValuePlace inBody(Ask ask, Slot slot) {
        if (isWhole(slot)) {
            return ValuePlace.WHOLE;
        }
        if (JSON_START.matcher(slot.before()).lookingAt()) {
            return isInString(slot.before()) ? ValuePlace.JSON_STRING : ValuePlace.JSON_VALUE;
        }
        boolean form = ask.headers().entrySet().stream().filter(one -> one.getKey().equalsIgnoreCase("Content-Type"))
                .findAny().map(type -> type.getValue().text().contains("x-www-form-urlencoded")).orElse(true);
        return form && FORM_START.matcher(slot.before()).lookingAt() ? ValuePlace.FORM : ValuePlace.TEXT;
    }

    private static boolean isWhole(Slot slot) {
        return slot.before().isBlank() && slot.isLast();
    }

    private static boolean isInString(String before) {
        boolean inside = false;
        for (int at = 0; at < before.length(); at += inside && before.charAt(at) == '\\' ? 2 : 1) {
            inside ^= before.charAt(at) == '"';
        }
        return inside;
    }

    private static ValuePlace inSql(String before) {
        String open = SQL_CLOSED.matcher(before).replaceFirst("");
        if (open.isEmpty()) {
            return ValuePlace.SQL_CODE;
        }
        return open.startsWith("'") ? ValuePlace.SQL_STRING : ValuePlace.SQL_NAME;
    }

    private static ValuePlace inCommand(String text) {
        String before = WHOLE_HERE.matcher(text).replaceAll("\n");
        if (OPEN_HERE.matcher(before).find()) {
            return ValuePlace.HERE_DOCUMENT;
        }
        Deque<Integer> open = openQuotes(before);
        if (open.stream().anyMatch(at -> "`#".indexOf(before.charAt(at)) >= 0
                || SECOND_SHELL.matcher(before.substring(0, at)).find())) {
            return ValuePlace.NESTED_SHELL;
        }
        return switch (open.isEmpty() ? '(' : before.charAt(open.peek())) {
            case '\'' -> ValuePlace.SINGLE_QUOTES;
            case '"' -> ValuePlace.DOUBLE_QUOTES;
            default -> ValuePlace.SHELL_WORD;
        };
    }

    /** Returns the positions of the quotes, parentheses and comments that have not ended, innermost first. */
    private static Deque<Integer> openQuotes(String script) {
        Deque<Integer> open = new ArrayDeque<>();
        for (int at = 0; at < script.length(); at++) {
            char next = script.charAt(at);
            char previous = at == 0 ? ' ' : script.charAt(at - 1);
            char inside = open.isEmpty() ? ' ' : script.charAt(open.peek());
            if (!open.isEmpty() && next == (inside == '(' ? ')' : inside == '#' ? '\n' : inside)) {
                open.pop();
            } else if (inside == '\'' || inside == '#') {
                continue;
            } else if (next == '\\') {
                at++;
            } else if (inside == '"'
                    ? next == '`' || next == '(' && previous == '$'
                    : "'\"`(".indexOf(next) >= 0 || next == '#' && Character.isWhitespace(previous)) {
                open.push(at);
            }
        }
        return open;
    }
}
