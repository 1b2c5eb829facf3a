package dev.longhaul.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lengths of time, with their units or in the usual one of their place, and ranges of them. */
public final class Durations {
    private static final String NUMBER = "(?:\\d{1,12}(?:\\.\\d{1,9})?|\\.\\d{1,9})";
    private static final Pattern PART = Pattern.compile("(" + NUMBER + ")\\s*(\\p{L}{1,20})\\s*");
    private static final Pattern PLAIN = Pattern.compile(NUMBER);
    private static final Pattern UNIT_BEHIND = Pattern.compile(".*\\d\\s*(\\p{L}{1,20})");
    /** Hyphen, dashes and minus signs as keyboards and word processors make them, dots, and the word. */
    private static final Pattern TO = Pattern.compile("\\s*(?:\\.\\.+|\u2026|[-\u2010-\u2015\u2212]|\\bto\\b)\\s*");
    private static final BigDecimal LONGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private Durations() {
    }

    /** A time with its unit, in nanoseconds: {@code 500ms}, {@code 2.5 s}, {@code 5m} or {@code 5min}, {@code 1h30m}. */
    public static long nanos(String text) {
        BigDecimal nanos = exact(text);
        if (nanos.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("the duration '" + text.strip() + "' is too long. The maximum"
                    + " is 292 years.");
        }
        return nanos.longValueExact();
    }

    /** A time in nanoseconds; a number alone has the usual unit. */
    public static long nanos(String text, String usual) {
        return nanos(withUnit(text.strip(), usual));
    }

    /** How long something may take at most; a limit that no run reaches is one, too. */
    public static Duration limit(String text) {
        return Duration.ofNanos(exact(text).min(LONGEST).longValueExact());
    }

    private static BigDecimal exact(String text) {
        String time = text.strip();
        Matcher part = PART.matcher(time);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (end < time.length()) {
            if (!part.find(end) || part.start() != end || time.matches("[\\d.]+[eE][-+]?\\d.*")) {
                throw new IllegalArgumentException("invalid duration '" + time
                        + "'. Use a number and a unit, such as 500ms, 2.5s or 4m." + point(time));
            }
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(TimeUnits.nanos(part.group(2))));
            end = part.end();
        }
        if (end == 0) {
            throw new IllegalArgumentException("the duration is empty. Use a number and a unit, such as"
                    + " 500ms, 2.5s or 4m.");
        }
        return nanos.setScale(0, RoundingMode.HALF_UP);
    }

    /** What is odd about the number. */
    private static String point(String text) {
        if (text.matches(".*\\d[eE][-+]?\\d.*")) {
            return " Do not use an exponent.";
        }
        return text.matches(".*\\d,\\d.*")
                ? " Use a point as the decimal separator."
                : text.matches(".*\\d[ ']\\d{3}.*") ? " Do not use thousands separators." : "";
    }

    /** The ends of a range, one or two: {@code 150-300}, {@code 150 - 300}, {@code 150\u2013300}, {@code 2s..5s}, {@code 2 to 5 s}. */
    public static List<String> ends(String text) {
        List<String> ends = List.of(TO.split(text.strip(), -1));
        if (ends.size() > 2 || ends.contains("")) {
            throw new IllegalArgumentException("invalid range '" + text.strip() + "'. Use MIN-MAX, such as 150-300.");
        }
        return ends;
    }

    /**
     * Two times in nanoseconds, or one that is both; a unit behind the second is that of the first, too.
     *
     * @param usual unit of numbers without one; empty: there is none
     */
    public static List<Long> span(String text, String usual) {
        List<String> ends = ends(text);
        String last = ends.get(ends.size() - 1);
        long first = nanos(withUnitOf(last, ends.get(0)), usual);
        long second = nanos(last, usual);
        if (second < first && isPlain(last) && !isPlain(ends.get(0))) {
            throw new IllegalArgumentException("the range '" + text.strip()
                    + "' has a unit only on its first value. Put the unit on the second value, or on both.");
        }
        return List.of(first, second);
    }

    /** The first end of a range; the unit behind the last one is its own, too, if it has none. */
    public static String withUnitOf(String last, String first) {
        return withUnit(first, unitBehind(last).orElse(""));
    }

    /** The word behind the last number. */
    static Optional<String> unitBehind(String text) {
        Matcher behind = UNIT_BEHIND.matcher(text.strip());
        return behind.matches() ? Optional.of(behind.group(1)) : Optional.empty();
    }

    private static String withUnit(String time, String unit) {
        return isPlain(time) ? time + unit : time;
    }

    private static boolean isPlain(String text) {
        return PLAIN.matcher(text).matches();
    }
}
