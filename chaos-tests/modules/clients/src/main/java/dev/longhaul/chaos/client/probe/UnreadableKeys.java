package dev.longhaul.chaos.client.probe;

import java.util.HashMap;
import java.util.Map;

/**
 * Tells damaged keys from an outage. The caller reports only the reads that fail while newer keys are readable at the
 * same node. A key is damaged if that lasts for longer than an outage may.
 */
final class UnreadableKeys {
    private static final int MIN_READS = 3;

    private final long duration;
    private final ProbeKeys earlier;
    private final Map<String, Failures> keys = new HashMap<>();

    private record Failures(long first, long latest, int count) {}

    UnreadableKeys(long duration, ProbeKeys earlier) {
        this.duration = duration;
        this.earlier = earlier;
    }

    /** Notes a failed read, and returns whether the key is damaged. */
    boolean failed(String key, long now) {
        Failures seen = keys.merge(key, new Failures(now, now, 1),
                (before, next) -> new Failures(before.first, now, before.count + 1));
        return seen.count >= MIN_READS && (now - seen.first >= duration || earlier.wasUnreadable(key));
    }

    /** The pauses between the reads of a key grow, because thousands of keys may fail. */
    boolean isDue(String key, long now) {
        Failures seen = keys.get(key);
        return seen == null || now - seen.latest >= (seen.latest - seen.first) / 2
                || seen.count >= MIN_READS && now - seen.first >= duration;
    }
}
