package dev.longhaul.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Units of time, by the names that people give them; letter case does not matter. */
public final class TimeUnits {
    private static final Map<String, BigDecimal> NANOS = nanos();
    /** These are units only in a duration. In the heading of a table, such a word names a column of dates. */
    private static final Map<String, BigDecimal> CALENDAR = calendar();
    private static final List<String> USUAL = List.of("ms", "s", "min", "h", "d", "w", "mo", "y");

    private TimeUnits() {
    }

    private static Map<String, BigDecimal> nanos() {
        Map<String, BigDecimal> units = new LinkedHashMap<>();
        add(units, 1, "ns", "nsec", "nanos", "nanosecond", "nanoseconds");
        add(units, 1_000, "us", "\u00b5s", "\u03bcs", "usec", "usecs", "\u00b5sec", "\u03bcsec", "micros", "microsec",
                "microsecs", "microsecond", "microseconds", "mikrosekunden");
        add(units, 1_000_000, "ms", "msec", "msecs", "millis", "millisecond", "milliseconds", "millisekunden");
        add(units, 1_000_000_000, "s", "sec", "secs", "second", "seconds", "sekunden");
        add(units, 60_000_000_000L, "min", "m", "mins", "minute", "minutes");
        add(units, 3_600_000_000_000L, "h", "hr", "hrs", "hour", "hours");
        add(units, 86_400_000_000_000L, "d", "day", "days");
        return units;
    }

    private static Map<String, BigDecimal> calendar() {
        long year = Duration.ofDays(1461).toNanos() / 4;
        Map<String, BigDecimal> units = new LinkedHashMap<>();
        add(units, Duration.ofDays(7).toNanos(), "w", "wk", "wks", "week", "weeks");
        add(units, year / 12, "mo", "mos", "mon", "month", "months");
        add(units, year, "y", "yr", "yrs", "year", "years");
        return units;
    }

    private static void add(Map<String, BigDecimal> units, long nanos, String... names) {
        Stream.of(names).forEach(name -> units.put(name, BigDecimal.valueOf(nanos)));
    }

    /** A wrong unit is worse than no hint, so the nearest names must mean the same. */
    private static String hint(String wrong) {
        int most = Math.min(2, (wrong.length() - 1) / 2);
        List<String> near = Stream.concat(NANOS.keySet().stream(), CALENDAR.keySet().stream())
                .filter(name -> wrong.startsWith(name.substring(0, 1)))
                .collect(
                        Collectors.groupingBy(name -> Nearest.distance(wrong, name), TreeMap::new, Collectors.toList()))
                .headMap(most, true).values().stream().findFirst().orElse(List.of());
        return near.stream().map(TimeUnits::nanos).distinct().count() == 1 ? Nearest.hint(wrong, near) : "";
    }

    /** All of them, in small letters. */
    public static Set<String> names() {
        return Collections.unmodifiableSet(NANOS.keySet());
    }

    public static boolean has(String name) {
        return NANOS.containsKey(name.toLowerCase(Locale.ROOT));
    }

    /** Nanoseconds in a unit. */
    public static BigDecimal nanos(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        BigDecimal unit = NANOS.getOrDefault(lower, CALENDAR.get(lower));
        if (unit == null) {
            throw new IllegalArgumentException("unknown time unit '" + name + "'" + hint(lower)
                    + " (valid units: " + String.join(", ", USUAL) + ")");
        }
        return unit;
    }
}
