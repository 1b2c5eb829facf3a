package dev.longhaul.reference;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** "Successive faults" in probes.md: the most that any outage of a cluster can have lasted, at any probe rate. */
final class Outages {
    private static final long HANG = 2 * Cluster.SECOND;

    private Outages() {
    }

    /** Returns the longest time for which the probes ran between two faults that separate outages. */
    static long upperBound(Cluster cluster) {
        TreeSet<Long> separators = new TreeSet<>(List.of(Long.MIN_VALUE));
        for (Line trial : cluster.trials()) {
            cluster.fault(trial).filter(fault -> !failedBefore(cluster, fault))
                    .ifPresent(fault -> separators.add(fault.t()));
        }
        Map<Long, List<Line>> periods = cluster.probes().stream()
                .collect(Collectors.groupingBy(probe -> separators.floor(probe.end())));
        return periods.values().stream().mapToLong(Outages::length).max().orElse(0);
    }

    /** Returns whether a probe of the fault's trial shows that an earlier outage went on. */
    private static boolean failedBefore(Cluster cluster, Line fault) {
        return cluster.probes().stream()
                .filter(probe -> probe.is("trial", fault.text("trial")) && probe.end() < fault.t())
                .anyMatch(probe -> probe.is("result", "failed") || probe.end() - probe.t() >= HANG);
    }

    private static long length(List<Line> probes) {
        return probes.stream().mapToLong(Line::end).max().orElseThrow() - probes.getFirst().t();
    }
}
