package dev.longhaul.regions;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times of samples, in seconds: since 1970 if the date is unambiguous, and otherwise since midnight. */
final class Timestamps {
    private static final String CLOCK = "(?<![\\d:])(\\d\\d?):(\\d\\d)(?::(\\d\\d(?:[.,]\\d+)?))?";
    private static final String DATE = "(?:\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?[-/.]\\d\\d?[-/.]\\d{2,4})";
    /** Unix time in seconds, milliseconds, microseconds or nanoseconds. */
    private static final Pattern UNIX = Pattern
            .compile("(?<![\\d.])([12]\\d{9})(?:((?:\\d{3}){1,3})|\\.(\\d+))?(?![\\d.])");
    private static final Pattern TIME = Pattern
            .compile("(?:(\\d{4})[-/.](\\d\\d)[-/.](\\d\\d)[T ,]+)?" + CLOCK + "(?: ?([-+]\\d\\d:?\\d\\d))?");
    private static final Pattern FIELD = Pattern
            .compile(DATE + "|(?:" + DATE + "[T ,]+)?" + CLOCK + "(?: ?(?:[-+]\\d\\d(?::?\\d\\d)?|[A-Z]{1,4})){0,2}");
    private static final double YEAR_2001 = 1e9;
    private static final int DAY = 86_400;

    private Timestamps() {
    }

    /** Whether a field of a table is a date, a time of day or both. */
    static boolean isTime(String field) {
        return UNIX.matcher(field).matches() || FIELD.matcher(field).matches();
    }

    static boolean hasDate(double seconds) {
        return seconds >= YEAR_2001;
    }

    /** The first time in a text; NaN if the text has none. */
    static double find(String text) {
        if (text.indexOf(':') >= 0) {
            Matcher time = TIME.matcher(text);
            if (time.find()) {
                return seconds(time);
            }
        }
        Matcher unix = UNIX.matcher(text);
        return unix.find()
                ? Double.parseDouble(unix.group(1) + "." + (unix.group(2) != null ? unix.group(2) : "")
                        + (unix.group(3) != null ? unix.group(3) : ""))
                : Double.NaN;
    }

    private static double seconds(Matcher time) {
        double seconds = 3600 * Integer.parseInt(time.group(4)) + 60 * Integer.parseInt(time.group(5))
                + (time.group(6) == null ? 0 : Double.parseDouble(time.group(6).replace(',', '.')));
        if (time.group(1) == null) {
            return seconds;
        }
        try {
            long day = LocalDate.of(Integer.parseInt(time.group(1)), Integer.parseInt(time.group(2)),
                    Integer.parseInt(time.group(3))).toEpochDay();
            return day * DAY + seconds - (time.group(7) == null ? 0 : ZoneOffset.of(time.group(7)).getTotalSeconds());
        } catch (DateTimeException invalid) {
            return Double.NaN;
        }
    }
}
