package dev.longhaul.chaos.client.probe;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells corrupted values from error messages that a client took for values. A key is corrupted if it keeps returning
 * the same wrong text, and that text does not read like a message.
 */
final class WrongValues {
    private static final long MIN_DURATION = 5_000_000_000L;
    private static final int MIN_READS = 3;
    private static final int MAX_LENGTH = 200;
    /** A JSON or HTML document, two words, or one of the words that a terse message consists of. */
    private static final Pattern MESSAGE = Pattern.compile("(?is)\\s*[{<].*|.*[a-z]{2}[:,.)]? +[a-z]{2}.*"
            + "|.*(err|fail|unavail|time.?out|refus|denied|exception|retry|again|busy|down|loading|sealed).*");

    private final Map<String, Seen> keys = new HashMap<>();

    private record Seen(String text, long since, int reads) {}

    /** Returns whether a text may be a stored value. The key is left out, because its letters are random. */
    static boolean mayBeValue(String key, String text) {
        return key.contains(text) || !MESSAGE.matcher(shortened(text).replace(key, "0")).matches();
    }

    static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }

    /** Notes a wrong text, and returns whether the key has returned it for long enough. */
    boolean persists(String key, String text, long now) {
        Seen seen = keys.merge(key, new Seen(shortened(text), now, 1),
                (before, next) -> before.text.equals(next.text)
                        ? new Seen(next.text, before.since, before.reads + 1)
                        : next);
        return seen.reads >= MIN_READS && now - seen.since >= MIN_DURATION;
    }

    boolean has(String key) {
        return keys.containsKey(key);
    }
}
