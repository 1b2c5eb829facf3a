package dev.longhaul.results.safety.history;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time of an event as logs of all kinds write it. Only times of one clock can be compared.
 *
 * @param time since its clock began; of a number without a unit, as if it were seconds
 */
record Moment(Clock clock, Duration time) {
    /** What a time is counted from. */
    enum Clock {
        /** The year 1970 in UTC. */
        EPOCH,
        /** The year 1970 in a zone that is not told. */
        LOCAL,
        /** Midnight. */
        DAY,
        /** A beginning that is not told, in a unit that is. */
        ELAPSED,
        /** Anything, in any unit. */
        NUMBER
    }

    private static final Pattern NUMBER = Pattern.compile("(\\d{1,30}(?:[.,]\\d+)?)\\s*(\\p{L}*)");
    /** How many decimal places of a second each unit is. */
    private static final Map<String, Integer> UNITS = Map.of("ns", 9, "us", 6, "\u00b5s", 6, "\u03bcs", 6, "ms", 3,
            "s", 0, "sec", 0);
    private static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final long YEAR_2001 = 978_307_200;
    private static final long YEAR_2100 = 4_102_444_800L;
    private static final List<String> MONTHS = List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep",
            "oct", "nov", "dec");
    private static final Pattern IN_WORDS = Pattern
            .compile("(?:\\p{L}+,? )?(\\d{1,2})[ -](\\p{L}{3})\\p{L}*[ -](\\d{4})\\b(.*)");
    private static final Pattern SLASHED = Pattern.compile("^(\\d{1,2})/(\\d{1,2})/(\\d{4})\\b,?");
    private static final Pattern HALF_DAY = Pattern.compile("(.*?)\\b(\\d{1,2})(:\\d{2}.*?) ?([AaPp])\\.?[Mm]\\.?(.*)");
    private static final DateTimeFormatter ISO = new DateTimeFormatterBuilder()
            .appendPattern("[uuuu-MM-dd]['T'][' ']").append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendPattern("[' '][XXX][XX][X]").toFormatter(Locale.ROOT);

    /**
     * Null where it is no time.
     *
     * @param unit of a number that has none by itself; empty where that is not known
     */
    static Moment of(Object written, String unit) {
        if (written instanceof Long number) {
            return unit.isEmpty()
                    ? new Moment(Clock.NUMBER, Duration.ofSeconds(number))
                    : counted(BigDecimal.valueOf(number), unit);
        }
        if (written instanceof Double number) {
            return number.isNaN() || number.isInfinite() ? null : counted(BigDecimal.valueOf(number), unit);
        }
        if (written instanceof BigDecimal || written instanceof BigInteger) {
            return counted(new BigDecimal(written.toString()), unit);
        }
        return written instanceof String text ? ofText(text.strip(), unit) : null;
    }

    private static Moment ofText(String text, String unit) {
        Matcher number = NUMBER.matcher(text);
        if (number.matches()) {
            String own = number.group(2);
            return own.isEmpty() || UNITS.containsKey(own)
                    ? counted(new BigDecimal(number.group(1).replace(',', '.')), own.isEmpty() ? unit : own)
                    : null;
        }
        Moment dated = ofDate(text);
        return dated == null && isSlashed(text) ? slashed(text, true) : dated;
    }

    /** Whether the text begins with a date that has its year behind two numbers, which may be a day and a month, or a month and a day. */
    static boolean isSlashed(String text) {
        return SLASHED.matcher(text.strip()).find();
    }

    /** Such a text; null if it is no time when read so. */
    static Moment slashed(String text, boolean dayFirst) {
        return ofDate(SLASHED.matcher(text.strip()).replaceFirst(dayFirst ? "$2/$1/$3" : "$1/$2/$3"));
    }

    private static Moment ofDate(String text) {
        try {
            TemporalAccessor moment = ISO.parse(iso(text));
            Duration time = Duration.ofNanos(moment.getLong(ChronoField.NANO_OF_DAY));
            if (!moment.isSupported(ChronoField.EPOCH_DAY)) {
                return new Moment(Clock.DAY, time);
            }
            boolean zoned = moment.isSupported(ChronoField.OFFSET_SECONDS);
            return new Moment(zoned ? Clock.EPOCH : Clock.LOCAL, time.plusDays(moment.getLong(ChronoField.EPOCH_DAY))
                    .minusSeconds(zoned ? moment.getLong(ChronoField.OFFSET_SECONDS) : 0));
        } catch (DateTimeParseException noMoment) {
            return null;
        }
    }

    private static Moment counted(BigDecimal number, String unit) {
        BigDecimal seconds = unit.isEmpty() ? number : number.movePointLeft(UNITS.get(unit));
        BigDecimal whole = seconds.setScale(0, RoundingMode.FLOOR);
        if (whole.abs().compareTo(MOST) > 0) {
            return null;
        }
        Duration time = Duration.ofSeconds(whole.longValue(),
                seconds.subtract(whole).movePointRight(9).longValue());
        return new Moment(unit.isEmpty() ? Clock.NUMBER : dated(time.getSeconds(), 1) ? Clock.EPOCH : Clock.ELAPSED,
                time);
    }

    /** How often a second has the unit in which a number counts from 1970; 0 if its digits say that it does not, -1 of what is more than a number. */
    long perSecond() {
        for (long unit = 1; clock == Clock.NUMBER && unit <= 1_000_000_000; unit *= 1000) {
            if (dated(time.getSeconds(), unit)) {
                return unit;
            }
        }
        return clock == Clock.NUMBER ? 0 : -1;
    }

    boolean isDate() {
        return clock == Clock.EPOCH || clock == Clock.LOCAL || perSecond() > 0;
    }

    private static boolean dated(long count, long unit) {
        return count >= YEAR_2001 * unit && count < YEAR_2100 * unit;
    }

    /** The same as a time since 1970, where the digits of a number say that it is one. */
    Moment dated() {
        long unit = perSecond();
        return unit <= 0 ? this : new Moment(Clock.EPOCH, unit == 1 ? time : time.dividedBy(unit));
    }

    /** {@code 01.03.2024}, {@code 2024/03/01}, {@code 3/1/2024} and {@code Fri, 01 Mar 2024} as {@code 2024-03-01}; of a clock with two halves the hour of the day. */
    private static String iso(String text) {
        String date = text;
        Matcher words = IN_WORDS.matcher(text);
        if (words.matches() && MONTHS.contains(words.group(2).toLowerCase(Locale.ROOT))) {
            date = String.format(Locale.ROOT, "%s-%02d-%02d%s", words.group(3),
                    MONTHS.indexOf(words.group(2).toLowerCase(Locale.ROOT)) + 1, Integer.parseInt(words.group(1)),
                    words.group(4));
        }
        date = date.replaceFirst("^(\\d{4})/(\\d{2})/(\\d{2})\\b", "$1-$2-$3")
                .replaceFirst("^(\\d{1,2})\\.(\\d{1,2})\\.(\\d{4})\\b,?", "$3-0$2-0$1")
                .replaceFirst(SLASHED.pattern(), "$3-0$1-0$2")
                .replaceFirst("^(\\d{4})-0?(\\d{2})-0?(\\d{2})\\b", "$1-$2-$3");
        Matcher half = HALF_DAY.matcher(date);
        if (half.matches()) {
            int hour = Integer.parseInt(half.group(2)) % 12 + (half.group(4).equalsIgnoreCase("p") ? 12 : 0);
            date = String.format(Locale.ROOT, "%s%02d%s%s", half.group(1), hour, half.group(3), half.group(5));
        }
        // a zone that is the same for all does not change their order
        return date.replaceFirst(" (UTC|GMT)$", "Z").replaceFirst(" [A-Z]{3,5}$", "").replace(',', '.');
    }
}
