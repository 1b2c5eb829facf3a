package dev.longhaul.chaos.product.tuning;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Integer arithmetic on a product's settings, such as {@code loop_wait + 2 * retry_timeout <= ttl}. A comparison
 * yields 1 or 0. Names may contain hyphens, so a minus sign needs spaces around it.
 */
record Formula(String text, ToLongFunction<Map<String, Long>> function) {
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z][\\w-]*|\\d{1,9}|[<>]=|\\S");
    private static final int MAX_TOKENS = 100;
    private static final List<List<String>> OPERATORS = List.of(List.of("<=", ">="), List.of("+", "-"),
            List.of("*", "/"));

    /** @throws IllegalArgumentException if the text is not a formula of these names */
    static Formula of(String text, Collection<String> names) {
        List<String> tokens = new ArrayList<>(TOKEN.matcher(text).results().map(MatchResult::group).toList());
        if (tokens.size() > MAX_TOKENS) {
            throw new IllegalArgumentException("the formula has more than " + MAX_TOKENS + " parts. Shorten it.");
        }
        ToLongFunction<Map<String, Long>> function = expression(tokens, names, 0);
        expect(tokens, "");
        return new Formula(text, function);
    }

    /** @throws IllegalArgumentException on overflow or division by zero */
    long at(Map<String, Long> values) {
        try {
            return function.applyAsLong(values);
        } catch (ArithmeticException impossible) {
            throw new IllegalArgumentException(text + " cannot be computed: " + impossible.getMessage(), impossible);
        }
    }

    private static ToLongFunction<Map<String, Long>> expression(List<String> tokens, Collection<String> names,
            int level) {
        if (level == OPERATORS.size()) {
            return operand(tokens, names);
        }
        ToLongFunction<Map<String, Long>> result = expression(tokens, names, level + 1);
        while (!tokens.isEmpty() && OPERATORS.get(level).contains(tokens.get(0))) {
            String operator = tokens.remove(0);
            ToLongFunction<Map<String, Long>> left = result;
            ToLongFunction<Map<String, Long>> right = expression(tokens, names, level + 1);
            result = values -> apply(operator, left.applyAsLong(values), right.applyAsLong(values));
        }
        return result;
    }

    private static long apply(String operator, long left, long right) {
        return switch (operator) {
            case "<=" -> left <= right ? 1 : 0;
            case ">=" -> left >= right ? 1 : 0;
            case "+" -> Math.addExact(left, right);
            case "-" -> Math.subtractExact(left, right);
            case "*" -> Math.multiplyExact(left, right);
            default -> left / right;
        };
    }

    private static ToLongFunction<Map<String, Long>> operand(List<String> tokens, Collection<String> names) {
        String token = tokens.isEmpty() ? "" : tokens.remove(0);
        if (token.matches("\\d+")) {
            return values -> Long.parseLong(token);
        }
        if (names.contains(token)) {
            return values -> values.get(token);
        }
        if (token.equals("lesser")) {
            expect(tokens, "(");
            ToLongFunction<Map<String, Long>> first = expression(tokens, names, 1);
            expect(tokens, ",");
            ToLongFunction<Map<String, Long>> second = expression(tokens, names, 1);
            expect(tokens, ")");
            return values -> Math.min(first.applyAsLong(values), second.applyAsLong(values));
        }
        if (!token.equals("(")) {
            throw new IllegalArgumentException("expected a whole number or one of " + String.join(", ", names)
                    + ", but found " + quoted(token));
        }
        ToLongFunction<Map<String, Long>> inner = expression(tokens, names, 1);
        expect(tokens, ")");
        return inner;
    }

    private static void expect(List<String> tokens, String wanted) {
        String token = tokens.isEmpty() ? "" : tokens.remove(0);
        if (!token.equals(wanted)) {
            throw new IllegalArgumentException("expected " + quoted(wanted) + ", but found " + quoted(token));
        }
    }

    private static String quoted(String token) {
        return token.isEmpty() ? "the end of the formula" : "'" + token + "'";
    }
}
