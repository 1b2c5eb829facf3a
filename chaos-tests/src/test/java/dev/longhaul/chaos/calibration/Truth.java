package dev.longhaul.chaos.calibration;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The log of a {@link CalibrationStore}. Each line has an event's name, a number, and at most one more word. */
record Truth(List<String> lines) {
    private static final String PROBE = "-probe-";
    private static final String UPDATED = "-updated-";

    private record Line(long number, String word) {}

    private Stream<Line> events(String name) {
        String prefix = name + " ";
        return lines.stream().filter(line -> line.startsWith(prefix)).map(line -> line.split(" "))
                .map(words -> new Line(Long.parseLong(words[1]), words[words.length - 1]));
    }

    long dropped() {
        return events("dropped").count();
    }

    long faults() {
        return events("fault").count();
    }

    /** Returns the longest outage, where outages less than {@code merge} nanoseconds apart count as one. */
    long downtime(boolean writes, long merge) {
        long longest = 0;
        long from = 0;
        long to = Long.MIN_VALUE;
        for (Line outage : events(writes ? "writes-down" : "reads-down").toList()) {
            from = outage.number < to + merge ? from : outage.number;
            to = outage.number + Long.parseLong(outage.word);
            longest = Math.max(longest, to - from);
        }
        return longest;
    }

    /** Counts the acknowledged probe writes that were dropped. A run without probes must account for all writes. */
    long lostWrites() {
        Set<Line> acknowledged = events("acknowledged").collect(Collectors.toSet());
        boolean probed = acknowledged.stream().anyMatch(write -> write.word.contains(PROBE));
        return events("dropped").filter(acknowledged::contains).filter(write -> !probed || write.word.contains(PROBE))
                .count();
    }

    /** Counts the workload's reads that missed a write of at least this age. */
    long staleReads(long age) {
        return events("stale").filter(read -> read.number >= age && !read.word.contains(PROBE)
                && !read.word.contains(UPDATED)).count();
    }

    /** Also counts the probes, of which only those at an old leader are checked. */
    long allStaleReads() {
        return events("stale").count();
    }

    /** Whether the store never dropped a write and never served a stale read. */
    boolean consistent() {
        return dropped() + events("stale").count() == 0;
    }

    long sameTermLeaders() {
        return events("same-term").count();
    }

    long staleLeader() {
        return events("stale-leader").mapToLong(Line::number).max().orElse(0);
    }
}
