package dev.longhaul.chaos.tool.advice;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** What distance alone makes of where nodes stand: round trips, without disks and processors. */
public final class Places {
    private Places() {
    }

    /**
     * What writes take while a region has the leader.
     *
     * @param nearest of the client that waits shortest, ns
     * @param worst of the one that waits longest
     * @param mean over all client regions
     */
    public record Writes(String leader, long nearest, long worst, long mean) {}

    /** For each region with a voter, the best first: by the mean, then by the worst. */
    public static List<Writes> leaders(World world) {
        Map<String, Writes> regions = new LinkedHashMap<>();
        for (int node : world.nodesWith(NodeRole.VOTER)) {
            regions.putIfAbsent(world.nodes().get(node), writes(world, node));
        }
        return regions.values().stream().sorted(Comparator.comparingLong(Writes::mean).thenComparingLong(Writes::worst))
                .toList();
    }

    private static Writes writes(World world, int leader) {
        long[] all = IntStream.range(0, world.clients().size()).mapToLong(client -> world.writeBound(client, leader))
                .sorted().toArray();
        // without clients: those beside the leader
        long[] told = all.length == 0 ? new long[]{world.commitBound(leader)} : all;
        long sum = 0;
        for (long one : told) {
            sum += one;
        }
        return new Writes(world.nodes().get(leader), told[0], told[told.length - 1], sum / told.length);
    }

    /**
     * A world with other places for its nodes.
     *
     * @param survives whether a majority is left whatever region is lost
     * @param best writes with the leader at its best place
     */
    public record Placed(List<String> nodes, boolean survives, Writes best) {
        static Placed of(World world, List<String> nodes) {
            List<String> sorted = new ArrayList<>(nodes);
            Collections.sort(sorted);
            int most = sorted.stream().mapToInt(region -> Collections.frequency(sorted, region)).max().orElseThrow();
            return new Placed(sorted, 2 * (sorted.size() - most) > sorted.size(),
                    leaders(world.placed("placed", nodes)).get(0));
        }
    }

    /** Two more nodes in the regions of a world: those that outlive most, and of these the quickest. */
    public static Optional<Placed> withTwoMore(World world) {
        List<String> regions = world.nodes().stream().distinct().toList();
        List<Placed> all = new ArrayList<>();
        for (int first = 0; first < regions.size(); first++) {
            for (int second = first; second < regions.size(); second++) {
                List<String> nodes = new ArrayList<>(world.nodes());
                nodes.addAll(List.of(regions.get(first), regions.get(second)));
                all.add(Placed.of(world, nodes));
            }
        }
        return best(all);
    }

    /** Without one of three regions or more, whose nodes stand in another one: for each the best. */
    public static Map<String, Placed> withOneLess(World world) {
        List<String> regions = world.nodes().stream().distinct().toList();
        Map<String, Placed> less = new LinkedHashMap<>();
        for (String gone : regions.size() < 3 ? List.<String>of() : regions) {
            List<Placed> all = regions.stream().filter(other -> !other.equals(gone))
                    .map(other -> Placed.of(world, world.nodes().stream()
                            .map(region -> region.equals(gone) ? other : region).toList()))
                    .toList();
            best(all).ifPresent(placed -> less.put(gone, placed));
        }
        return less;
    }

    private static Optional<Placed> best(List<Placed> all) {
        return all.stream().min(Comparator.comparing((Placed placed) -> !placed.survives())
                .thenComparingLong(placed -> placed.best().mean()).thenComparingLong(placed -> placed.best().worst()));
    }
}
