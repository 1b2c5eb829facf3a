package dev.longhaul.chaos.tool.advice;

import java.util.Map;

/** How long the leader of a product without a simulation may be out of reach. Times are in nanoseconds. */
enum LeaderRules {
    /** The primary renews its lock every loop_wait, and demotes itself if that fails for retry_timeout. */
    PATRONI("patroni", "retry_timeout", 1, "The primary survives a DCS outage well under %s (retry_timeout), and is"
            + " demoted by one over %s (loop_wait + retry_timeout)."),
    /** The leader pings twice in each tick. */
    ZOOKEEPER("zookeeper", "syncLimit", 1,
            "The leader survives a silence under %s, and is replaced after one over %s (syncLimit * tickTime)."),
    /** Sentinel pings once a second, and counts from the first unanswered ping. */
    SENTINEL("valkey", "down-after-milliseconds", 1000, "The primary survives a silence under %s"
            + " (down-after-milliseconds), and is replaced after one over %s.");

    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1000 * MILLISECOND;

    final String system;
    /** The setting that lengthens the tolerance, and the smallest step that is worth advising. */
    final String setting;
    final long step;
    /** Has places for {@link #harmless} and {@link #fatal}. */
    final String sentence;

    LeaderRules(String system, String setting, long step, String sentence) {
        this.system = system;
        this.setting = setting;
        this.step = step;
        this.sentence = sentence;
    }

    static LeaderRules of(CurrentSettings settings) {
        for (LeaderRules rules : values()) {
            if (settings.system().startsWith(rules.system)) {
                return rules;
            }
        }
        throw new IllegalArgumentException("no rules for " + settings.system());
    }

    /** A shorter silence never deposes the leader. */
    long harmless(Map<String, Long> values) {
        return switch (this) {
            case PATRONI -> values.get(setting) * SECOND;
            case ZOOKEEPER -> fatal(values) - values.get("tickTime") * MILLISECOND / 2;
            case SENTINEL -> values.get(setting) * MILLISECOND;
        };
    }

    /** A longer silence always does. */
    long fatal(Map<String, Long> values) {
        return switch (this) {
            case PATRONI -> harmless(values) + values.get("loop_wait") * SECOND;
            case ZOOKEEPER -> values.get(setting) * values.get("tickTime") * MILLISECOND;
            case SENTINEL -> harmless(values) + Math.min(SECOND, harmless(values));
        };
    }

    /** A paused primary cannot demote itself, so it lasts as long as its lock. */
    long harmlessPause(Map<String, Long> values) {
        return this == PATRONI ? (values.get("ttl") - values.get("loop_wait")) * SECOND : harmless(values);
    }

    /** The longest time until the others start to replace a leader that has gone silent. */
    long detection(Map<String, Long> values) {
        return this == PATRONI ? values.get("ttl") * SECOND : fatal(values);
    }

    /** Whether other processes than the servers vote, so that a site can have a vote and no data. */
    boolean hasWitnesses() {
        return this != ZOOKEEPER;
    }
}
