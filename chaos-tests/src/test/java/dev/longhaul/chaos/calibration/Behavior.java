package dev.longhaul.chaos.calibration;

/** What the {@link CalibrationStore} does when a fault hits it. */
enum Behavior {
    HEALTHY,
    /** Every request takes a fixed time longer, with or without a fault. */
    FIXED_LATENCY,
    /** All reads and writes fail. */
    DOWN,
    /** Down for one second, and again after a pause. */
    DOWN_TWICE,
    /** Writes still succeed. */
    READS_DOWN,
    /** Established connections still work. */
    NEW_CONNECTIONS_DOWN,
    /** A tenth of the keys fail. */
    SOME_KEYS_DOWN,
    /** Half of the keys fail until the heal. */
    SHARD_DOWN,
    /** A tenth of the keys fail until the heal. */
    SMALL_SHARD_DOWN,
    /** Rolls back the latest writes. */
    DROPS_LAST_WRITES,
    /** Loses the keys that nobody has written since the previous fault. */
    LOSES_OLD_DATA,
    /** Reads return the state at the time of the fault, at most until the heal. */
    STALE_READS,
    /** The old leader keeps its role in its old term. */
    STALE_LEADER,
    /** The old leader also claims its successor's term. */
    TWO_LEADERS
}
