package dev.longhaul.regions;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A set of periods of time, in milliseconds. */
final class ObservedTime {
    /** The end of each period, by its start. No two periods touch. */
    private final TreeMap<Long, Long> ends = new TreeMap<>();

    void add(long start, long end) {
        Map.Entry<Long, Long> before = ends.floorEntry(start);
        long from = before != null && before.getValue() >= start ? before.getKey() : start;
        Map<Long, Long> covered = ends.subMap(from, true, end, true);
        long to = covered.values().stream().reduce(end, Math::max);
        covered.clear();
        ends.put(from, to);
    }

    void addAll(ObservedTime other) {
        other.ends.forEach(this::add);
    }

    ObservedTime intersection(ObservedTime other) {
        ObservedTime both = new ObservedTime();
        ends.forEach((start, end) -> other.ends
                .subMap(Objects.requireNonNullElse(other.ends.floorKey(start), start), end).forEach((from, to) -> {
                    if (to > start) {
                        both.add(Math.max(start, from), Math.min(end, to));
                    }
                }));
        return both;
    }

    boolean contains(long time) {
        Map.Entry<Long, Long> period = ends.floorEntry(time);
        return period != null && time <= period.getValue();
    }

    long length() {
        return ends.entrySet().stream().mapToLong(period -> period.getValue() - period.getKey()).sum();
    }
}
