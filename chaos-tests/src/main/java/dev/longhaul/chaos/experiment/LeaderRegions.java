package dev.longhaul.chaos.experiment;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Counts a configuration's failovers by the region of the failed leader, so that each region gets an equal share. The
 * downtime depends on that region, so an uneven mix would bias the median. Not thread-safe.
 */
final class LeaderRegions {
    /** A region may be this many trials ahead of the last one. Elections then do most of the rotation for free. */
    private static final int MAX_LEAD = 2;

    private record Key(TrialKind kind, String region) {}

    private final World topology;
    /** The regions in which the leader can be. */
    private final Set<String> regions = new LinkedHashSet<>();
    private final Map<Key, Integer> counts = new HashMap<>();

    LeaderRegions(World topology) {
        this.topology = topology;
        topology.nodesWith(NodeRole.VOTER).forEach(node -> regions.add(region(node)));
    }

    /** Adds {@code trials}, which may be negative, to the count of a leader's region. */
    void count(TrialKind kind, int leader, int trials) {
        counts.merge(new Key(kind, region(leader)), trials, Integer::sum);
    }

    /**
     * Gives a shard the regions of its trials' ordinals. The rest of its last round belongs to the next shard, so those
     * trials count as done.
     */
    void assign(TrialKind kind, int first, int trials) {
        List<Integer> rotation = onePerRegion();
        for (int next = trials; next % rotation.size() != 0; next++) {
            count(kind, rotation.get((first + next) % rotation.size()), 1);
        }
    }

    /** Returns whether one of the {@code pending} trials of a kind may fail this leader. */
    boolean hasRoom(TrialKind kind, int pending, int leader) {
        if (!regions.contains(region(leader))) {
            return true;
        }
        int own = count(kind, region(leader));
        int total = pending + counts(kind).sum();
        int share = total / regions.size();
        boolean remainderLeft = counts(kind).filter(count -> count > share).count() < total % regions.size();
        return own - counts(kind).min().orElseThrow() < MAX_LEAD && (own < share || own == share && remainderLeft);
    }

    /** Returns the voters whose regions have room for a trial of this kind, those with the fewest trials first. */
    List<Integer> withRoom(TrialKind kind, int pending) {
        return topology.nodesWith(NodeRole.VOTER).stream()
                .filter(node -> regions.contains(region(node)) && hasRoom(kind, pending, node))
                .sorted(Comparator.comparingInt(node -> count(kind, region(node)))).toList();
    }

    /** Returns the first voter of each region. */
    List<Integer> onePerRegion() {
        return regions.stream().flatMap(name -> topology.nodesWith(NodeRole.VOTER).stream()
                .filter(node -> region(node).equals(name)).limit(1)).toList();
    }

    /** Stops asking for a leader in this node's region, because a move there has failed. */
    void giveUp(int node) {
        regions.remove(region(node));
    }

    private IntStream counts(TrialKind kind) {
        return regions.stream().mapToInt(region -> count(kind, region));
    }

    private int count(TrialKind kind, String region) {
        return counts.getOrDefault(new Key(kind, region), 0);
    }

    private String region(int node) {
        return topology.nodes().get(node);
    }
}
