package dev.longhaul.regions;

import dev.longhaul.text.TimeUnits;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number as a field of a table has it.
 *
 * @param digits with its marks for decimals and thousands
 * @param unit of time behind it; empty if there is none
 */
record TableNumber(String digits, String unit) {
    private static final Pattern FORM = Pattern
            .compile("([-+]?(?:\\d[\\d.,' ]*|[.,]\\d+)(?:[eE][-+]?\\d+)?)\\s*(\\p{L}{0,20})\\.?");
    private static final String EXPONENT = "([eE][-+]?\\d+)?";
    private static final Pattern WITH_POINT = Pattern
            .compile("[-+]?(\\d+\\.?\\d*|\\.\\d+|[1-9]\\d{0,2}([,' ]\\d{3})+(\\.\\d*)?)" + EXPONENT);
    private static final Pattern WITH_COMMA = Pattern
            .compile("[-+]?(\\d+,?\\d*|,\\d+|[1-9]\\d{0,2}([.' ]\\d{3})+(,\\d*)?)" + EXPONENT);

    /** A star or a small digit behind a number, or one in brackets, which leads to a remark below the table. */
    private static final Pattern FOOTNOTE = Pattern.compile(
            "(?<=[\\d\\p{L}.])\\s*(?:[*\u2020\u2021\u00a7\u00b9\u00b2\u00b3\u2070\u2074-\u2079\u2080-\u2089\u2460-\u2473]+|\\[\\w{1,3}\\])$");

    /** Which of the two marks stands before the decimals. */
    enum Mark {
        POINT,
        COMMA
    }

    /** Reads a field; digits of every script and width are digits. */
    static Optional<TableNumber> of(String field) {
        // logs have millions of fields, and most are plain numbers, names or times
        if (isPlain(field)) {
            return Optional.of(new TableNumber(field, ""));
        }
        if (field.isEmpty() || field.charAt(0) < 128 && Character.isLetter(field.charAt(0)) || field.contains(":")) {
            return Optional.empty();
        }
        String number = FOOTNOTE.matcher(field.strip().replace('\u2019', '\'')).replaceFirst("");
        Matcher form = FORM.matcher(Normalizer.normalize(number, Normalizer.Form.NFKC).strip());
        return Optional.of(form).filter(found -> found.matches())
                .map(found -> new TableNumber(found.group(1).strip(), found.group(2)))
                .filter(found -> found.unit().isEmpty() || TimeUnits.has(found.unit()))
                .filter(found -> found.fits(Mark.POINT) || found.fits(Mark.COMMA));
    }

    /** Whether it has only ASCII digits, with at most one point between them. */
    private static boolean isPlain(String text) {
        int point = text.indexOf('.');
        for (int i = 0; i < text.length(); i++) {
            if (i != point && (text.charAt(i) < '0' || text.charAt(i) > '9')) {
                return false;
            }
        }
        return point != 0 && point != text.length() - 1;
    }

    boolean fits(Mark mark) {
        return mark == Mark.POINT && isPlain(digits)
                || (mark == Mark.POINT ? WITH_POINT : WITH_COMMA).matcher(digits).matches();
    }

    /** Whether only the mark tells what it is worth. */
    boolean hasComma() {
        return digits.indexOf(',') >= 0;
    }

    double value(Mark mark) {
        if (mark == Mark.POINT && isPlain(digits)) {
            return Double.parseDouble(digits);
        }
        String plain = mark == Mark.POINT
                ? digits.replaceAll("[,' ]", "")
                : digits.replaceAll("[.' ]", "").replace(',', '.');
        return Double.parseDouble(plain);
    }
}
