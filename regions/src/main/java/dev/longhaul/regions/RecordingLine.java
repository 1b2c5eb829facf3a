package dev.longhaul.regions;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a recording, after its header. Times are milliseconds.
 *
 * @param start since 1970, on the clock that the recorders share
 * @param shortest the length of an observed period, or the lower bound of a disturbance's length
 * @param longest the upper bound; equal to {@code shortest} for an observed period
 * @param peer the other site of a link; otherwise empty
 * @param rtt the median RTT of a {@link Type#LINK}; otherwise 0
 */
public record RecordingLine(Type type, long start, long shortest, long longest, String peer, double rtt) {
    /** A site's name. It needs no quoting in a line, a topology or a fault's target. */
    public static final String SITE = "[A-Za-z0-9][\\w.:-]{0,62}";
    /** The largest start, in the year 2286. */
    public static final long LATEST = 9_999_999_999_999L;

    private static final String PERIOD = " (\\d{1,13}) (\\d{1,11})";
    private static final String BOUNDS = PERIOD + " (\\d{1,11})";

    /** What a line reports. */
    public enum Type {
        /** The recorder timed its host and its disk. */
        HOST(PERIOD),
        /** The recorders at both ends of a link ran. */
        LINK(PERIOD + " (" + SITE + ") (\\d{1,5}(?:\\.\\d{1,6})?)"),
        /** From this moment on, the peer's silences include those of a long-lived connection. */
        CONNECTION(PERIOD + " (" + SITE + ")"),
        SILENCE(BOUNDS + " (" + SITE + ")"),
        PAUSE(BOUNDS),
        STALL(BOUNDS);

        private final String word = name().toLowerCase(Locale.ROOT);
        private final Pattern pattern;

        Type(String fields) {
            pattern = Pattern.compile(word + fields);
        }

        boolean isPeriod() {
            return this == HOST || this == LINK || this == CONNECTION;
        }
    }

    /** Empty if the text is no valid line. */
    static Optional<RecordingLine> parse(String text) {
        for (Type type : Type.values()) {
            Matcher fields = type.pattern.matcher(text);
            if (fields.matches()) {
                long shortest = Long.parseLong(fields.group(2));
                long longest = type.isPeriod() ? shortest : Long.parseLong(fields.group(3));
                String peer = type == Type.LINK || type == Type.CONNECTION
                        ? fields.group(3)
                        : type == Type.SILENCE ? fields.group(4) : "";
                return Optional.of(new RecordingLine(type, Long.parseLong(fields.group(1)), shortest, longest, peer,
                        type == Type.LINK ? Double.parseDouble(fields.group(4)) : 0))
                        .filter(line -> shortest <= longest && line.rtt <= Matrix.MOST_MILLIS);
            }
        }
        return Optional.empty();
    }

    public long end() {
        return start + longest;
    }

    /** The line without its line feed. */
    public String text() {
        return type.word + " " + start + " " + shortest + (type.isPeriod() ? "" : " " + longest)
                + (peer.isEmpty() ? "" : " " + peer)
                + (type == Type.LINK ? " " + BigDecimal.valueOf(Math.round(rtt * 1000), 3).toPlainString() : "");
    }
}
