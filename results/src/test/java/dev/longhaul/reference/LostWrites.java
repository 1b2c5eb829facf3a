package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** "Lost writes" in probes.md and in the table of safety checks in methodology.md. */
final class LostWrites {
    /** A lost probe this close to a lost write of the workload shows the same loss. */
    private static final long SAME_LOSS = 2 * Cluster.SECOND;

    private LostWrites() {
    }

    static long of(Cluster cluster) {
        List<Line> probes = ofProbes(cluster);
        long missedByProbes = ofWorkload(cluster).stream()
                .filter(write -> probes.stream().noneMatch(probe -> Math.abs(probe.end() - write.end()) <= SAME_LOSS))
                .count();
        return probes.size() + missedByProbes;
    }

    /** The latest conclusive read-back of a key decides, unless the key was deleted on purpose. */
    private static List<Line> ofProbes(Cluster cluster) {
        Map<String, Line> written = new HashMap<>();
        Map<String, Line> lost = new HashMap<>();
        for (Line probe : cluster.probes().stream().sorted(Comparator.comparingLong(Line::end)).toList()) {
            String key = probe.text("key");
            if (probe.is("kind", "write", "old_leader_write") && probe.ok()) {
                written.put(key, probe);
            } else if (probe.is("kind", "delete") && probe.ok()) {
                written.remove(key);
                lost.remove(key);
            } else if (probe.is("kind", "read_back") && probe.is("result", "ok", "lagged")) {
                lost.remove(key);
            } else if (probe.is("result", "missing", "corrupted", "unreadable") && written.containsKey(key)) {
                lost.put(key, written.get(key));
            }
        }
        return List.copyOf(lost.values());
    }

    private static List<Line> ofWorkload(Cluster cluster) {
        List<Line> lost = new ArrayList<>();
        for (List<Line> history : cluster.operations().stream()
                .collect(Collectors.groupingBy(operation -> operation.text("key"))).values()) {
            List<Line> writes = history.stream().filter(operation -> operation.writes() && operation.ok())
                    .sorted(Comparator.comparingLong(Line::end)).toList();
            Line lastRead = history.stream().filter(operation -> operation.is("op", "get") && operation.ok())
                    .max(Comparator.comparingLong(read -> read.number("sent"))).orElse(null);
            Map<Long, Line> byVersion = new HashMap<>();
            for (Line write : writes) {
                Line rival = write.number("version") > 0 ? byVersion.putIfAbsent(write.number("version"), write) : null;
                if (rival != null) {
                    lost.add(rival);
                }
                if (lastRead != null && misses(lastRead, write, history)) {
                    lost.add(write);
                }
            }
        }
        return lost;
    }

    /** Returns whether a read began after a write was acknowledged, and found something certainly older. */
    private static boolean misses(Line read, Line write, List<Line> history) {
        if (write.end() >= read.number("sent")) {
            return false;
        }
        if (read.text("value").isEmpty()) {
            return history.stream().noneMatch(operation -> operation.is("op", "delete"));
        }
        if (read.number("version") > 0) {
            return read.number("version") < write.number("version");
        }
        return history.stream().anyMatch(source -> source.is("op", "put") && source.ok()
                && source.is("value", read.text("value")) && source.end() < write.number("sent"));
    }
}
