package dev.longhaul.chaos.tool.published;

import dev.longhaul.text.Doubts;
import dev.longhaul.text.Durations;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.WordList;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One line of a table, its fields by column. */
record Line(String file, int number, Map<String, String> fields) {
    static final int NANO_DIGITS = 6;

    Line {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    List<String> columns() {
        return List.copyOf(fields.keySet());
    }

    /** @throws BadTable if the table has no such column */
    String text(String column) {
        String text = fields.get(column);
        if (text == null) {
            throw wrong("missing column '" + column + "'. Found: " + String.join(", ", fields.keySet())
                    + ". Separate columns with commas.");
        }
        return text;
    }

    /** A field, empty also where there is no such column. */
    Optional<String> optional(String column) {
        return Optional.ofNullable(fields.get(column)).filter(text -> !text.isEmpty());
    }

    /**
     * A number.
     *
     * @throws BadTable if it is none
     */
    BigDecimal decimal(String column) {
        String text = text(column);
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw wrong(column, text.isEmpty()
                    ? "a number is missing"
                    : "'" + text + "' is not a number" + (text.contains(",") ? "; use a decimal point" : ""));
        }
    }

    /** A number as decimal(): NaN where the field is empty or there is no such column, infinite where it is {@code inf}. */
    double number(String column) {
        return number(column, text -> decimal(column));
    }

    /** The same of a time, ms. */
    double time(String column) {
        return number(column, text -> milliseconds(column, text));
    }

    private double number(String column, Function<String, BigDecimal> read) {
        return optional(column)
                .map(text -> text.equals("inf") ? Double.POSITIVE_INFINITY : read.apply(text).doubleValue())
                .orElse(Double.NaN);
    }

    /**
     * A time, ms: a number, or one with its unit.
     *
     * @param text that stands for the column's field
     * @throws BadTable if it is none
     */
    BigDecimal milliseconds(String column, String text) {
        try {
            return new BigDecimal(text.strip());
        } catch (NumberFormatException hasUnit) {
            try {
                return BigDecimal.valueOf(Durations.nanos(text, "ms"), NANO_DIGITS).stripTrailingZeros();
            } catch (IllegalArgumentException wrong) {
                throw wrong(column, wrong.getMessage());
            }
        }
    }

    /** Times as they stand in a field, with their unit. */
    static String withUnit(String times) {
        return times.matches(".*\\p{L}") ? times : times + " ms";
    }

    int whole(String column) {
        return whole(column, text(column));
    }

    /** @param text that stands for the column's field */
    int whole(String column, String text) {
        NumberText.thousands(text).ifPresent(remark -> Doubts.raise(wrong(column, remark)));
        try {
            return new BigDecimal(text).intValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            throw wrong(column, "'" + text + "' is not a whole number");
        }
    }

    /** A field that must be one of these words. */
    String oneOf(String column, List<String> right) {
        String word = text(column);
        String text = right.contains("off") ? WordList.onOrOff(word) : word;
        if (!right.contains(text)) {
            throw wrong(column, "invalid value '" + text + "'" + Nearest.hint(text, right) + " (valid values: "
                    + String.join(", ", right) + ")");
        }
        return text;
    }

    BadTable wrong(String what) {
        return new BadTable(file, number, what);
    }

    BadTable wrong(String column, String what) {
        return new BadTable(file, number, column, what);
    }
}
