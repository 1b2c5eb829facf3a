package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.longhaul.results.record.RunHeader.WorldRecord;

/**
 * What a write takes in a world, all its settings together: while the leader stands, that does not depend on the timeouts.
 *
 * @param pairs one for each client region and leader's region, by these
 * @param sync median time of a sync of the nodes' disks as it was measured in the run, ns, or {@link #UNMEASURED}
 */
public record WorldWrites(List<WriteLatency> pairs, long sync) {
    /** Nobody knows what a sync takes there. */
    public static final long UNMEASURED = -1;
    /** Below this RTT between voters, in nanoseconds, it does not matter which of them leads. */
    private static final long NEAR = 5_000_000;

    /** Puts the settings of a world together. */
    public static WorldWrites of(Collection<WriteLatency> writes, long sync) {
        Map<List<String>, WriteLatency> pairs = new LinkedHashMap<>();
        writes.forEach(w -> pairs.merge(List.of(w.leader(), w.client()), w, WorldWrites::plus));
        return new WorldWrites(pairs.values().stream()
                .sorted(Comparator.comparing(WriteLatency::leader).thenComparing(WriteLatency::client)).toList(), sync);
    }

    /**
     * Regions of voters that did not lead while writes were measured; none where no writes were, or nobody ever leads.
     *
     * @param writes of the world
     */
    public static List<String> leadersMissing(WorldRecord world, Collection<WriteLatency> writes) {
        return otherLeaders(world, leaders(writes));
    }

    /** Returns the other regions that can lead; none if no region was tested, or if all voters are near. */
    public static List<String> otherLeaders(WorldRecord world, Collection<String> tested) {
        // An existing cluster has no configured delays, so its nodes may be far apart.
        long longest = world.links().stream().filter(link -> world.votes(link.from()) && world.votes(link.to()))
                .mapToLong(link -> 2 * link.delay()).max().orElse(0);
        return tested.isEmpty() || longest > 0 && longest < NEAR
                ? List.of()
                : IntStream.range(0, world.nodes().size()).filter(world::mayLead).mapToObj(world.nodes()::get)
                        .distinct().filter(region -> !tested.contains(region)).toList();
    }

    /** Returns whether configurations of one topology had their writes measured under different leader regions. */
    public static boolean leadersDiffer(List<CellResult> cells) {
        Map<String, Set<String>> first = new LinkedHashMap<>();
        return cells.stream().anyMatch(cell -> {
            Set<String> leaders = leaders(cell.writes());
            return !leaders.isEmpty() && !first.computeIfAbsent(cell.cell().world(), any -> leaders).equals(leaders);
        });
    }

    private static Set<String> leaders(Collection<WriteLatency> writes) {
        return writes.stream().filter(w -> w.led() && !w.latency().isEmpty()).map(WriteLatency::leader)
                .collect(Collectors.toSet());
    }

    private static WriteLatency plus(WriteLatency a, WriteLatency b) {
        return new WriteLatency(a.client(), a.leader(), a.bound(), a.latency().plus(b.latency()),
                a.refused() + b.refused(), a.unknown() + b.unknown(), a.moved() + b.moved());
    }
}
