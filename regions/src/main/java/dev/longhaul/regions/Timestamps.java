package dev.longhaul.regions;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times of one log, in seconds: since 1970 if they have a date, and otherwise since midnight. */
final class Timestamps {
    /** The key of a {@code matrix} entry that says how to read 02/03/2026. */
    static final String ORDER = "dateOrder";
    static final String MONTH_FIRST = "month-first";
    static final List<String> ORDERS = List.of("day-first", MONTH_FIRST);

    private static final String CLOCK = "(?<![\\d:])(\\d\\d?):(\\d\\d)(?::(\\d\\d(?:[.,]\\d+)?))?";
    private static final String DATE = "(?:\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?[-/.]\\d\\d?[-/.]\\d{2,4})";
    /** Unix time in seconds, milliseconds, microseconds or nanoseconds. */
    private static final Pattern UNIX = Pattern
            .compile("(?<![\\d.])([12]\\d{9})(?:((?:\\d{3}){1,3})|\\.(\\d+))?(?![\\d.])");
    private static final String HALF = "(?i: ?([ap])\\.?m\\b\\.?)?";
    private static final Pattern TIME = Pattern.compile(CLOCK + HALF + "(?: ?([-+]\\d\\d:?\\d\\d))?");
    private static final Pattern NUMERIC_DATE = Pattern
            .compile("(?<![\\d.])(\\d{4}|\\d\\d?)([-/.])(\\d\\d?)[-/.](\\d{4}|\\d\\d?)(?!\\.?\\d)");
    /** Two numbers with a separator, or a word beside a number. */
    private static final Pattern DATE_LIKE = Pattern
            .compile("\\d[-/]\\d|\\p{L}{3}[-/., ]+\\d|\\d[-/. ]+\\p{L}{3}|\\d{8}");
    /** What ping prints between a timestamp and "bytes from". */
    private static final Pattern PACKET_SIZE = Pattern.compile("\\d+ $");
    private static final String FIX = " Write times like 2026-03-02 14:30:00, or use ping -D.";
    private static final Pattern FIELD = Pattern
            .compile(DATE + "|(?:" + DATE + "[T ,]+)?" + CLOCK + HALF
                    + "(?: ?(?:[-+]\\d\\d(?::?\\d\\d)?|[A-Z]{1,4})){0,2}");
    private static final double YEAR_2001 = 1e9;
    private static final int DAY = 86_400;

    private final boolean dayFirst;
    private final DoubleSummaryStatistics days = new DoubleSummaryStatistics();
    private int unread;
    private Example firstUnread;
    /** The first date that depends on the order of day and month. */
    private Example firstOrdered;

    private record Example(int line, String text) {}

    private Timestamps(boolean dayFirst) {
        this.dayFirst = dayFirst;
    }

    /**
     * Reads a log, and records its unclear times as doubts. Unless the topology gives the order, a log with dates such
     * as 02/03/2026 is read in both. The order with fewer invalid dates wins, and then the one with the shorter period.
     */
    static <T> T read(MatrixFile file, Matrix matrix, Function<Timestamps, T> reader) {
        Optional<String> order = file.option(ORDER);
        Timestamps times = new Timestamps(!order.equals(Optional.of(MONTH_FIRST)));
        T result = reader.apply(times);
        Example ordered = times.firstOrdered;
        if (ordered != null && order.isEmpty()) {
            Timestamps other = new Timestamps(false);
            T monthFirst = reader.apply(other);
            boolean ambiguous = other.unread == times.unread && times.days.getCount() > 0;
            if (other.unread < times.unread || ambiguous && other.period() < times.period()) {
                times = other;
                result = monthFirst;
            }
            if (ambiguous) {
                matrix.doubt(file.label(), ordered.line, ORDER, "the date '" + ordered.text + "' is ambiguous: the day"
                        + " or the month can be first. With day-first or month-first as the ORDER, "
                        + file.fix(ORDER + ": ORDER"));
            }
        }
        if (times.unread > 0) {
            matrix.doubt(file.label(), times.firstUnread.line, "date", "cannot read the date in '"
                    + times.firstUnread.text + "', so the samples can be from one day or from several." + FIX);
        }
        return result;
    }

    private double period() {
        return days.getMax() - days.getMin();
    }

    /** Whether a field of a table is a date, a time of day or both. */
    static boolean isTime(String field) {
        return UNIX.matcher(field).matches() || FIELD.matcher(field).matches();
    }

    static boolean showsDate(String field) {
        return NUMERIC_DATE.matcher(field).find() || UNIX.matcher(field).matches();
    }

    static boolean hasDate(double seconds) {
        return seconds >= YEAR_2001;
    }

    /** The first time in a text; NaN if the text has none. */
    double find(int line, String text) {
        Matcher time = text.indexOf(':') < 0 ? null : TIME.matcher(text);
        try {
            if (time != null && time.find()) {
                return seconds(line, text, time);
            }
            Matcher unix = UNIX.matcher(text);
            if (unix.find()) {
                return Double.parseDouble(unix.group(1) + "." + (unix.group(2) != null ? unix.group(2) : "")
                        + (unix.group(3) != null ? unix.group(3) : ""));
            }
            return midnight(line, text, text);
        } catch (DateTimeException invalid) {
            return unreadable(line, text);
        }
    }

    private double seconds(int line, String text, Matcher time) {
        int hour = Integer.parseInt(time.group(1));
        if (time.group(4) != null && hour <= 12) {
            hour = hour % 12 + (time.group(4).equalsIgnoreCase("p") ? 12 : 0);
        }
        double seconds = 3600 * hour + 60 * Integer.parseInt(time.group(2))
                + (time.group(3) == null ? 0 : Double.parseDouble(time.group(3).replace(',', '.')));
        String before = text.substring(0, time.start());
        double midnight = midnight(line, text, before + "|" + text.substring(time.end()));
        if (Double.isNaN(midnight)) {
            return seconds;
        }
        boolean zoned = time.group(5) != null;
        return midnight + seconds - (zoned ? ZoneOffset.of(time.group(5)).getTotalSeconds() : 0);
    }

    /** @param rest the text without its time of day */
    private double midnight(int line, String text, String rest) {
        Matcher date = NUMERIC_DATE.matcher(rest);
        if (!date.find()) {
            return DATE_LIKE.matcher(PACKET_SIZE.matcher(rest).replaceFirst("")).find()
                    ? unreadable(line, text)
                    : Double.NaN;
        }
        int first = Integer.parseInt(date.group(1));
        int second = Integer.parseInt(date.group(3));
        int third = Integer.parseInt(date.group(4));
        if (date.group(1).length() == 4) {
            return LocalDate.of(first, second, third).toEpochDay() * DAY;
        }
        if (date.group(4).length() < 4) {
            return unreadable(line, text); // either end may be the year
        }
        if (firstOrdered == null && first != second && !(date.group(2).equals(".") && second <= 12)) {
            firstOrdered = new Example(line, date.group());
        }
        long day = LocalDate.of(third, dayFirst ? second : first, dayFirst ? first : second).toEpochDay();
        days.accept(day);
        return day * DAY;
    }

    private double unreadable(int line, String text) {
        if (unread++ == 0) {
            firstUnread = new Example(line, PACKET_SIZE.matcher(text).replaceFirst("").strip());
        }
        return Double.NaN;
    }
}
