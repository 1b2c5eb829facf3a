package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The figures of one configuration, over all its clusters. Times are nanoseconds. */
public final class Configuration {
    private final List<Cluster> clusters;

    Configuration(List<Cluster> clusters) {
        this.clusters = clusters;
    }

    /** Returns whether Longhaul cannot see a quorum follow a leader, as in a leaderless system or a Compose project. */
    boolean hasTargets() {
        return clusters.stream().anyMatch(Cluster::hasTargets);
    }

    public Values timeToLeader(String... kinds) {
        return new Values(clusters.stream().flatMap(cluster -> TimeToLeader.of(cluster, kinds).stream()).toList());
    }

    /** Returns the downtimes of each target. A figure is the median of the worst one. */
    public List<Values> downtimes(String kind, boolean writes) {
        Map<Object, List<Value>> targets = new HashMap<>();
        for (Cluster cluster : clusters) {
            Leaders leaders = new Leaders(cluster);
            for (Line trial : cluster.validTrials(kind)) {
                cluster.fault(trial).ifPresent(fault -> {
                    Object target = !cluster.hasTargets() || leaders.hitsLeader(fault)
                            ? "leader"
                            : fault.nodes("nodes");
                    new Downtimes(cluster, trial, fault).longest(writes)
                            .ifPresent(value -> targets.computeIfAbsent(target, any -> new ArrayList<>()).add(value));
                });
            }
        }
        return targets.values().stream().map(Values::new).toList();
    }

    long longestPossibleOutage() {
        return clusters.stream().mapToLong(Outages::upperBound).max().orElse(0);
    }

    /** Returns the write latencies of each route. A figure is the median of the slowest one. */
    public List<Values> writeLatencies() {
        return Latencies.of(clusters);
    }

    List<Values> loginLatencies() {
        return Logins.latencies(clusters);
    }

    Value loginDowntime() {
        return clusters.stream().map(Logins::downtime).reduce(Value.exactly(0), Value::max);
    }

    public Value elections() {
        return clusters.stream().map(cluster -> new Elections(cluster).count()).reduce(Value.exactly(0),
                Value::plus);
    }

    Value steadyState() {
        return clusters.stream().map(cluster -> new Elections(cluster).observed()).reduce(Value.exactly(0),
                Value::plus);
    }

    /** Returns the longest time for which an old leader served beside its successor. */
    public Value splitBrain() {
        return clusters.stream().map(cluster -> new SplitBrains(cluster).longest()).reduce(Value.exactly(0),
                Value::max);
    }

    public long roleOverlap() {
        return clusters.stream().mapToLong(cluster -> new Leaders(cluster).roleOverlap()).max().orElse(0);
    }

    public long lostWrites() {
        return clusters.stream().mapToLong(LostWrites::of).sum();
    }
}
