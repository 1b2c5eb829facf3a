package dev.longhaul.chaos.calibration;

import java.util.List;
import java.util.Set;

/**
 * What a {@link CalibrationStore} does over a whole run. Like the store, it uses only the JDK.
 *
 * @param errors the share of all requests that are refused, with or without a fault
 * @param features what the store offers or needs besides writes and reads
 */
record Program(List<Episode> episodes, double errors, Set<Feature> features) {
    static final Program NONE = new Program(List.of(), 0);

    Program(List<Episode> episodes, double errors) {
        this(episodes, errors, Set.of());
    }

    enum Feature {
        LOGINS,
        DELETES,

        /** The file says that reads may be stale. */
        LOCAL_READS,
        /** A new key takes {@link #NEW_KEY_TIME}, and another one in that time is rejected. */
        COSTLY_KEYS,
        /** The file declares its keys. */
        DECLARED_KEYS
    }

    /** The event from which an episode is timed. */
    enum Anchor {
        START,
        FAULT,
        HEAL
    }

    /** What happens. The last two are the test's doing, not the store's. */
    enum Effect {
        DOWN,
        READS_DOWN,
        /** Half of the keys fail. */
        SHARD_DOWN,
        /** Every request takes {@link #SLOW_LATENCY} longer. */
        SLOW,
        /** Drops the writes of the given length before it. */
        LOSE,
        /** Cuts those values in half. */
        GARBLE,
        /** Reads return an error message as their value. */
        ERROR_TEXT,
        /** Undoes the deletes of the given length before it. */
        UNDELETE,
        /** Reads of the workload's keys return the previous value. */
        PREVIOUS_VALUE,
        /** Reads fail for the keys from before the period. */
        OLD_READS_DOWN,
        /** Those keys are not found. */
        OLD_KEYS_ABSENT,
        /** Reads fail for the keys that were created during the period. */
        NEW_READS_DOWN,
        CREATES_DOWN,
        UPDATES_DOWN,
        DELETES_DOWN,
        LOGINS_DOWN,
        /** The tokens from before the period are no longer valid. */
        END_SESSIONS,
        /** Like {@link #DOWN}, but every third request hangs, and is served at the next heal. */
        LATE_ANSWERS,
        /** Reads return the values from the start of the period, if the key existed then. */
        CACHED,
        /** Reads of the keys that were written in the given length before it fail for good. */
        SEAL,
        /** No probe is recorded. */
        GAP,
        /** The host is overloaded, so that the store is down. */
        OVERLOAD;

        boolean stops(boolean writes) {
            return this == DOWN || this == LATE_ANSWERS || this == SHARD_DOWN || this == OVERLOAD
                    || this == READS_DOWN && !writes;
        }
    }

    static final long NEW_KEY_TIME = 6 * Plant.SECOND;
    static final long SLOW_LATENCY = 1500 * Plant.MILLISECOND;

    /** @param number counts the faults or the heals from 1; 0 means each of them */
    record Episode(Effect effect, Anchor anchor, int number, long delay, long length) {
        Episode longer(long nanos) {
            return new Episode(effect, anchor, number, delay, length + nanos);
        }
    }

    /** An episode that has been scheduled. */
    record Period(Effect effect, long from, long to) {
        boolean contains(long time) {
            return from <= time && time < to;
        }
    }

    static Program of(Episode... episodes) {
        return new Program(List.of(episodes), 0);
    }

    Program with(Feature... all) {
        return new Program(episodes, errors, Set.of(all));
    }

    List<Period> startedBy(Anchor anchor, int number, long now) {
        return episodes.stream().filter(one -> one.anchor == anchor && (one.number == 0 || one.number == number))
                .map(one -> new Period(one.effect, now + one.delay, now + one.delay + one.length)).toList();
    }
}
