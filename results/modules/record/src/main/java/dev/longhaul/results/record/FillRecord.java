package dev.longhaul.results.record;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The data that a cluster was loaded with before its trials.
 *
 * @param system the name of the system without this fill, which all of its sizes share
 * @param label the fill as {@code -Dfill} spells it, such as {@code 100MB} or {@code 10000x1KB+mounts=100}
 * @param keys the number of keys
 * @param valueBytes the size of each value
 * @param extras the number of other objects by name, such as mounts or leases
 * @param settings the non-default settings that the nodes had because of the fill or its trials; empty if none
 */
public record FillRecord(String system, String label, long keys, int valueBytes, Map<String, Long> extras,
        String settings) {

    /** Stands between a system's name and the label of its fill in {@link Cell#system()}. */
    public static final String SEPARATOR = "+fill=";

    public FillRecord {
        extras = Collections.unmodifiableSortedMap(new TreeMap<>(extras));
    }

    /** Returns the size of all values together. */
    public long bytes() {
        return keys * valueBytes;
    }

    /** Returns the name of the filled system, as its configurations have it. */
    public String variant() {
        return system + SEPARATOR + label;
    }

    /** Returns the same data in another system, with that system's non-default settings. */
    public FillRecord in(String otherSystem, String otherSettings) {
        return new FillRecord(otherSystem, label, keys, valueBytes, extras, otherSettings);
    }
}
