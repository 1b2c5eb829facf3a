package dev.longhaul.results.record;

import java.util.Objects;

/**
 * Election timeout range and heartbeat of a setting, in nanoseconds; 0 < heartbeat < min <= max.
 *
 * @param adaptive whether the range holds only until a leader has measured its links, and follows these then
 * @param terms the product's own settings that give this range, such as {@code ttl=60+loop_wait=20}; empty if the
 *            range was chosen as such
 */
public record Timeouts(long min, long max, long heartbeat, boolean adaptive, String terms) {
    /** What Longhaul's own node does when it is told to follow its links. */
    public static final Timeouts ADAPTIVE = new Timeouts(1_000_000_000, 2_000_000_000, 100_000_000, true);
    /** How it is called in settings. */
    public static final String ADAPTIVE_TEXT = "adaptive";
    /** The shortest adaptive timeout, in heartbeats. */
    private static final int LEAST_HEARTBEATS = 3;

    public Timeouts {
        Objects.requireNonNull(terms, "terms");
        if (heartbeat <= 0 || min <= heartbeat || max < min) {
            throw new IllegalArgumentException(
                    "invalid timeouts " + min + "-" + max + "/" + heartbeat
                            + " ns: expected 0 < heartbeat < min <= max");
        }
    }

    /** Creates timeouts that were chosen as a range. */
    public Timeouts(long min, long max, long heartbeat, boolean adaptive) {
        this(min, max, heartbeat, adaptive, "");
    }

    /** Ones that stay as they are. */
    public Timeouts(long min, long max, long heartbeat) {
        this(min, max, heartbeat, false);
    }

    /** The shortest time for which a follower ever waits for its leader. */
    public long least() {
        return adaptive ? Math.min(min, LEAST_HEARTBEATS * heartbeat) : min;
    }

    /** For sentences: the label, with its unit where it has numbers. */
    public String text() {
        return label() + (adaptive || !terms.isEmpty() ? "" : " ms");
    }

    /** Returns these timeouts without the product's terms. */
    public Timeouts range() {
        return new Timeouts(min, max, heartbeat, adaptive);
    }

    /** A sweep's fingerprint hashes this text, so it is unchanged for a range. */
    @Override
    public String toString() {
        return "Timeouts[min=" + min + ", max=" + max + ", heartbeat=" + heartbeat + ", adaptive=" + adaptive
                + (terms.isEmpty() ? "" : ", terms=" + terms) + "]";
    }

    /** MIN-MAX in milliseconds, with /HEARTBEAT where that is not half the minimum; "adaptive"; or the terms. */
    public String label() {
        if (!terms.isEmpty()) {
            return terms;
        }
        if (adaptive) {
            return ADAPTIVE_TEXT;
        }
        return milliseconds(min) + "-" + milliseconds(max)
                + (heartbeat == min / 2 ? "" : "/" + milliseconds(heartbeat));
    }

    /** By how much something may be late and still be small beside the least timeout, ns: a tenth of it. */
    public long smear() {
        return least() / 10;
    }

    /**
     * For how long the leader's process or disk may stand still without being taken for dead, ns: its latest heartbeat may have left a whole
     * interval before, and the most impatient follower waits for the minimum.
     */
    public long toleratedPause() {
        return least() - heartbeat;
    }

    private static String milliseconds(long nanos) {
        return nanos % 1_000_000 == 0
                ? Long.toString(nanos / 1_000_000)
                : java.math.BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString();
    }
}
