package dev.longhaul.results.safety.history;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When an event was.
 *
 * @param moment null where there is no time, or none that can be read
 * @param written what stands there, null if nothing does
 */
record Stamp(Moment moment, Object written) {
    static final Stamp NONE = new Stamp(null, null);
    private static final Map<Keyword, Name> NAMES = names();
    private static final Pattern TIME = Pattern.compile("^\\d{10,19}(\\.\\d+)?\\b(?=\\s)"
            + "|(\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]|\\b)\\d\\d:\\d\\d:\\d\\d([.,]\\d{1,9})?(Z|[-+]\\d\\d:?\\d\\d)?");

    /**
     * A name under which clients record times.
     *
     * @param unit of its numbers, empty if it tells none
     * @param vague whether other things are called so too, of which no value looks like a date
     */
    private record Name(String unit, boolean vague) {}

    private static Map<Keyword, Name> names() {
        Map<Keyword, Name> names = new LinkedHashMap<>();
        add(names, false, "time", "timestamp", "ts", "@timestamp", "datetime", "event_time", "eventtime", "created_at",
                "wall_time", "walltime", "monotonic", "mono", "date", "t", "@t", "_time", "asctime", "time_utc");
        add(names, true, "epoch", "unix", "unix_time", "at", "when", "now", "clock", "wall", "wall_clock", "stamp",
                "instant", "logged", "logged_at", "recorded_at", "occurred_at", "millis", "nanos", "ts_unix");
        return names;
    }

    private static void add(Map<Keyword, Name> names, boolean vague, String... words) {
        for (String word : words) {
            names.put(new Keyword(word), new Name("", vague));
            for (String unit : List.of("ms", "us", "ns")) {
                for (String between : List.of("_", "-", "")) {
                    names.put(new Keyword(word + between + unit), new Name(unit, vague));
                }
            }
        }
    }

    static boolean namesTime(Object field) {
        return NAMES.containsKey(field);
    }

    /** The first time that can be read. */
    static Stamp of(Map<?, ?> event) {
        if (Collections.disjoint(NAMES.keySet(), event.keySet())) {
            return NONE;
        }
        Stamp odd = NONE;
        for (Map.Entry<Keyword, Name> name : NAMES.entrySet()) {
            Object written = event.get(name.getKey());
            Moment moment = written == null ? null : Moment.of(written, name.getValue().unit);
            boolean vague = name.getValue().vague;
            if (moment != null && (!vague || moment.isDate())) {
                return new Stamp(moment, written);
            }
            odd = written != null && odd == NONE && !vague ? new Stamp(null, written) : odd;
        }
        return odd;
    }

    /** Of what a log has before an event: a date, a time of day, or a number at its begin that counts from 1970. */
    static Stamp in(String prefix) {
        Matcher time = TIME.matcher(prefix);
        return time.find() ? new Stamp(Moment.of(time.group(), ""), time.group()) : NONE;
    }

    /** What stands there, for a message. */
    String text() {
        return written instanceof Double number
                ? BigDecimal.valueOf(number).toPlainString()
                : written instanceof String word ? word : EdnText.of(written);
    }
}
