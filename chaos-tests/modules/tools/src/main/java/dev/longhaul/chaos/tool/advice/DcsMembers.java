package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the members of Patroni's DCS are. They are where a run would put them, unless the user's file has another
 * number of them.
 *
 * @param layout the databases, and a witness for each member without one; if spread, only the members
 * @param world a topology whose voters are the members
 * @param tieBreaker the site of the member that joins an even number of nodes
 * @param spread whether the members do not match the nodes, so that their sites are a guess
 */
record DcsMembers(Layout layout, World world, Optional<String> tieBreaker, boolean spread) {
    /** In nanoseconds, for a topology that has no RTT within a site. */
    private static final long LOCAL_DELAY = 150_000;

    /** @param count the number of members in the user's file */
    static DcsMembers of(World world, Optional<Integer> count) {
        Layout nodes = Layout.of(world);
        boolean onePerNode = count.equals(Optional.of(nodes.votes()));
        Optional<String> tieBreaker = onePerNode ? Optional.empty() : tieBreaker(world);
        Layout layout = tieBreaker.map(nodes::withWitness).orElse(nodes);
        World placed = tieBreaker.map(site -> world.with(List.of(site))).orElse(world);
        if (count.isPresent() && count.get() != layout.votes()) {
            return spread(layout, placed, count.get());
        }
        List<NodeRole> roles = layout.nodes().stream().map(node -> node.role().votes() ? NodeRole.VOTER : node.role())
                .toList();
        return new DcsMembers(layout, placed.withRoles(roles), tieBreaker, false);
    }

    /** A topology with witnesses or non-voters says itself where the votes are. */
    private static Optional<String> tieBreaker(World world) {
        if (world.hasRoles()) {
            return Optional.empty();
        }
        return DescribedSystem.load(LeaderRules.PATRONI.system).beside(world).stream().map(Companion::region)
                .filter(site -> !world.nodes().contains(site)).findFirst();
    }

    /** An even spread is the best case: if it loses its quorum with a site, so does any other in these sites. */
    private static DcsMembers spread(Layout usual, World placed, int count) {
        List<String> sites = Stream.concat(usual.sitesWithVoters().stream(),
                usual.sitesWithNodes().stream().filter(site -> usual.votes(site) > 0)).distinct().toList();
        List<String> homes = IntStream.range(0, count).mapToObj(at -> sites.get(at % sites.size())).toList();
        List<Layout.Node> members = homes.stream().map(site -> new Layout.Node(site,
                usual.sitesWithVoters().contains(site) ? NodeRole.VOTER : NodeRole.WITNESS)).toList();
        Map<RegionPair, Long> delays = new LinkedHashMap<>(placed.oneWay());
        sites.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), LOCAL_DELAY));
        World world = new World(placed.name(), placed.title(), homes, List.of(), delays, placed.jitterShare(),
                placed.drift(), placed.episodes(), placed.sources(), Collections.nCopies(count, NodeRole.VOTER),
                placed.loss());
        return new DcsMembers(new Layout(usual.sites(), members), world, Optional.empty(), true);
    }

    int count() {
        return layout.votes();
    }
}
