package dev.longhaul.chaos.product.log;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A moment as a log has it: a date as in RFC 3339, or a number since 1970 whose digits tell its unit.
 *
 * @param nanos since 1970
 * @param error one unit of the last digit that is written
 */
public record LogStamp(long nanos, long error) {
    private static final long SECOND = 1_000_000_000L;
    /** Farther from the present no clock of this machine is: the stamp is of another time zone, or no stamp. */
    private static final long PRESENT = 600 * SECOND;
    private static final Pattern ZONED = Pattern.compile("(Z|[+-]\\d\\d:?\\d\\d)$", Pattern.CASE_INSENSITIVE);
    private static final Pattern FRACTION = Pattern.compile("\\.(\\d{1,9})");
    /** Seconds, milliseconds, microseconds or nanoseconds of this century. */
    private static final Pattern SINCE_1970 = Pattern.compile("(\\d{10})(\\d{3}|\\d{6}|\\d{9})?(?:\\.(\\d{1,9}))?");
    private static final int DIGITS = 9;

    /** Whether it is of about now, by this machine's clock. */
    boolean isPresent() {
        Instant now = Instant.now();
        return Math.abs(now.getEpochSecond() * SECOND + now.getNano() - nanos) < PRESENT;
    }

    /** Empty if it is none. One without a zone is taken for UTC: where it is not, it is not of about now. */
    public static Optional<LogStamp> of(String text) {
        Matcher since = SINCE_1970.matcher(text.strip());
        if (since.matches()) {
            String digits = Optional.ofNullable(since.group(2)).orElse("")
                    + Optional.ofNullable(since.group(3)).orElse("");
            return Optional.of(at(Long.parseLong(since.group(1)), digits));
        }
        try {
            String iso = text.strip().replace(" UTC", "Z").replace('/', '-').replace(' ', 'T').replace(',', '.')
                    .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
            Instant instant = OffsetDateTime.parse(ZONED.matcher(iso).find() ? iso : iso + "Z").toInstant();
            Matcher fraction = FRACTION.matcher(iso);
            return Optional.of(at(instant.getEpochSecond(), fraction.find() ? fraction.group(1) : ""));
        } catch (DateTimeException noStamp) {
            return Optional.empty();
        }
    }

    /** @param digits behind the point */
    private static LogStamp at(long seconds, String digits) {
        int exact = Math.min(DIGITS, digits.length());
        long nanos = Long.parseLong((digits + "0".repeat(DIGITS)).substring(0, DIGITS));
        return new LogStamp(seconds * SECOND + nanos, Math.round(SECOND / Math.pow(10, exact)));
    }
}
