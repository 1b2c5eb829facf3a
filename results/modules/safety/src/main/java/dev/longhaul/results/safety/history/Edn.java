package dev.longhaul.results.safety.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Reads Extensible Data Notation (github.com/edn-format/edn), and what Clojure prints beside it: {@code #object[... 0x1f]}, {@code 1/3}, {@code ##NaN}.
 * Tags are passed over, so that a tagged record is the map in it. Values are null, Boolean, Long, BigInteger, BigDecimal, Double, String,
 * {@link Keyword} (symbols too), List, Set and Map; what is none of these is a {@link Literal}.
 */
final class Edn {
    /** There is no further value. */
    static final Object END = new Object();
    /** Deeper than any history, and not as deep as the stack. */
    private static final int DEEPEST = 500;

    private final String source;
    private final String text;
    private final Map<String, Keyword> keywords = new HashMap<>();
    private int at;
    private int line;
    private int begun;
    private int opened;
    private int depth;

    Edn(String source, String text, int firstLine) {
        this.source = source;
        this.text = text;
        this.line = firstLine;
    }

    /** The line on which the value last read begins, from 1. */
    int line() {
        return begun;
    }

    /** The next value of a file in which values stand one after the other, or in one vector or list around all of them; {@link #END} at its end. */
    Object nextEntry() throws HistoryFormatException {
        while (true) {
            blank();
            char c = peek();
            if (opened == 0 && (c == '[' || c == '(')) {
                opened = line;
                at++;
            } else if (opened > 0 && (c == ']' || c == ')')) {
                opened = 0;
                at++;
            } else if (at < text.length()) {
                begun = line;
                return value();
            } else if (opened > 0) {
                throw wrong("the file ends inside the vector that starts on line " + opened,
                        "Close the vector with ']'.");
            } else {
                return END;
            }
        }
    }

    /** The next value, {@link #END} where there is none. */
    Object next() throws HistoryFormatException {
        blank();
        return at < text.length() ? value() : END;
    }

    /** What stands behind the last value, as it is. */
    String rest() {
        return text.substring(at).strip();
    }

    private Object value() throws HistoryFormatException {
        if (++depth > DEEPEST) {
            throw wrong("values are nested more than " + DEEPEST + " levels deep",
                    "Check that the file is a history.");
        }
        blank();
        Object value = begun(peek());
        depth--;
        return value;
    }

    private Object begun(char c) throws HistoryFormatException {
        switch (c) {
            case '{' :
                return map();
            case '[' :
                return sequence(']');
            case '(' :
                return sequence(')');
            case '"' :
                return string();
            case '#' :
                return dispatched();
            case '\\' :
                return character();
            case '^' :
                at++;
                value();
                return value();
            case ':' :
                at++;
                return keywords.computeIfAbsent(token(), Keyword::new);
            case ']', ')', '}' :
                throw wrong("unmatched '" + c + "'", "Remove it, or add the opening bracket.");
            case 0 :
                throw wrong("the input ends in the middle of a value", "Check whether the file is truncated.");
            default :
                return atom(token());
        }
    }

    /** What stands after a hash: a set, a number that is none, something that Clojure cannot read again, or a tag. */
    private Object dispatched() throws HistoryFormatException {
        int from = at++;
        char c = peek();
        if (c == '{') {
            return Collections.unmodifiableSet(new LinkedHashSet<>(sequence('}')));
        }
        if (c == '<') {
            return unreadable(from);
        }
        String tag = token();
        return tag.startsWith("#") || tag.startsWith("'") ? new Literal("#" + tag) : value();
    }

    /** Such as {@code #<TimeoutException java.util.concurrent.TimeoutException: after 5 s>}, which old Clojure prints. */
    private Literal unreadable(int from) {
        int open = 0;
        while (at < text.length() && peek() != '\n') {
            char c = text.charAt(at++);
            open += c == '<' ? 1 : c == '>' ? -1 : 0;
            if (open == 0) {
                break;
            }
        }
        return new Literal(text.substring(from, at));
    }

    /** The character itself may be one that ends other tokens: {@code \\(}. */
    private Literal character() {
        int from = at;
        at = Math.min(at + 2, text.length());
        token();
        return new Literal(text.substring(from, at));
    }

    private Map<Object, Object> map() throws HistoryFormatException {
        int begin = line;
        List<Object> parts = sequence('}');
        if (parts.size() % 2 != 0) {
            throw new HistoryFormatException(source, begin, "a map key has no value",
                    "Write maps as {:key value, :key value}.");
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
            map.put(parts.get(i), parts.get(i + 1));
        }
        return map;
    }

    private List<Object> sequence(char close) throws HistoryFormatException {
        int begin = line;
        at++;
        List<Object> list = new ArrayList<>();
        while (true) {
            blank();
            if (at >= text.length()) {
                throw wrong("the input ends inside the collection that starts on line " + begin,
                        "Close the collection with '" + close + "'.");
            }
            if (peek() == close) {
                at++;
                return Collections.unmodifiableList(list);
            }
            list.add(value());
        }
    }

    private String string() throws HistoryFormatException {
        int begin = line;
        int from = ++at;
        StringBuilder escaped = null;
        while (at < text.length() && text.charAt(at) != '"') {
            char c = text.charAt(at);
            if (c == '\n') {
                line++;
            }
            if (c == '\\') {
                escaped = escaped == null ? new StringBuilder(text.substring(from, at)) : escaped;
                at++;
                escaped.append(unescaped());
            } else if (escaped != null) {
                escaped.append(c);
            }
            at++;
        }
        if (at >= text.length()) {
            throw new HistoryFormatException(source, begin, "unterminated string", "Add the closing quote (\").");
        }
        at++;
        return escaped == null ? text.substring(from, at - 1) : escaped.toString();
    }

    private char unescaped() throws HistoryFormatException {
        char c = peek();
        switch (c) {
            case 'n' :
                return '\n';
            case 't' :
                return '\t';
            case 'r' :
                return '\r';
            case 'u' :
                if (at + 4 < text.length() && text.substring(at + 1, at + 5).chars().allMatch(Edn::hex)) {
                    at += 4;
                    return (char) Integer.parseInt(text.substring(at - 3, at + 1), 16);
                }
                throw wrong("invalid \\u escape", "Use four hexadecimal digits, as in \\u00e4.");
            default :
                return c;
        }
    }

    private static boolean hex(int c) {
        return Character.digit(c, 16) >= 0;
    }

    private String token() {
        int from = at;
        while (at < text.length() && !ends(text.charAt(at))) {
            at++;
        }
        return text.substring(from, at);
    }

    private static boolean ends(char c) {
        return space(c) || c == ',' || c == ';' || c == '"' || c == '(' || c == ')' || c == '[' || c == ']' || c == '{'
                || c == '}';
    }

    private Object atom(String token) throws HistoryFormatException {
        switch (token) {
            case "nil" :
                return null;
            case "true" :
                return true;
            case "false" :
                return false;
            default :
                char first = token
                        .charAt(token.length() > 1 && (token.charAt(0) == '-' || token.charAt(0) == '+') ? 1 : 0);
                return first >= '0' && first <= '9' ? number(token) : keywords.computeIfAbsent(token, Keyword::new);
        }
    }

    /** As Clojure compares: 12 and 12N are the same number, 12.0 is another. */
    private static Object number(String token) {
        boolean exact = token.endsWith("M");
        String digits = exact || token.endsWith("N") ? token.substring(0, token.length() - 1) : token;
        try {
            if (digits.startsWith("0x") || digits.startsWith("0X")) {
                return whole(new BigInteger(digits.substring(2), 16));
            }
            if (digits.indexOf('.') < 0 && digits.indexOf('e') < 0 && digits.indexOf('E') < 0) {
                return digits.length() < 19 ? Long.valueOf(digits) : whole(new BigInteger(digits));
            }
            return exact ? new BigDecimal(digits).stripTrailingZeros() : Double.valueOf(digits);
        } catch (NumberFormatException notANumber) {
            return new Literal(token);
        }
    }

    /** A Long where it is one. */
    static Object whole(BigInteger number) {
        return number.bitLength() < Long.SIZE ? (Object) number.longValue() : number;
    }

    /** Passes over what is no value: blanks, comments, and values that are marked as left out. */
    private void blank() throws HistoryFormatException {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == ';') {
                int end = text.indexOf('\n', at);
                at = end < 0 ? text.length() : end;
            } else if (space(c) || c == ',') {
                line += c == '\n' ? 1 : 0;
                at++;
            } else if (c == '#' && text.startsWith("#_", at)) {
                at += 2;
                value();
            } else {
                return;
            }
        }
    }

    /** Also the spaces that texts bring along from pages and editors. */
    private static boolean space(char c) {
        return c <= ' ' || c == '\u00A0' || c == '\uFEFF';
    }

    private char peek() {
        return at < text.length() ? text.charAt(at) : 0;
    }

    private HistoryFormatException wrong(String problem, String cure) {
        return new HistoryFormatException(source, line, problem, cure);
    }
}
