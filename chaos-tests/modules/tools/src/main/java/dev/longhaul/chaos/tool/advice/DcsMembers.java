package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.SitePlan;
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
 * Where the members of Patroni's DCS are. They are where a study would put them, unless the user's file has another
 * number of them.
 *
 * @param layout the databases, and a witness for each member without one; if apart, only the members
 * @param world a topology whose voters are the members
 * @param tieBreaker the site of the member that joins an even number of nodes
 */
record DcsMembers(Layout layout, World world, Optional<String> tieBreaker, Basis basis) {
    /** The name of the DCS in {@code sites}, whatever the product. A run always starts etcd. */
    static final String KIND = "etcd";
    /** In nanoseconds, for a topology that has no RTT within a site. */
    private static final long LOCAL_DELAY = 150_000;

    /** What the sites of the members follow from. */
    enum Basis {
        BESIDE_NODES,
        /** The topology's {@code sites}. */
        GIVEN,
        /** The user's file has as many hosts as the topology has sites. */
        ONE_PER_SITE,
        /** The number of hosts fits neither the nodes nor the sites. */
        GUESS
    }

    /** @param count the number of members in the user's file */
    static DcsMembers of(World world, Optional<Integer> count) {
        if (world.processes().has(KIND)) {
            return in(world, world.processes().sites(KIND), Basis.GIVEN);
        }
        List<String> implied = count.map(hosts -> SitePlan.onePerSite(world, hosts)).orElse(List.of());
        if (!implied.isEmpty()) {
            return in(world, implied, Basis.ONE_PER_SITE);
        }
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
        return new DcsMembers(layout, placed.withRoles(roles), tieBreaker, Basis.BESIDE_NODES);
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
        return new DcsMembers(new Layout(usual.sites(), members), ofMembers(placed, homes), Optional.empty(),
                Basis.GUESS);
    }

    private static DcsMembers in(World world, List<String> homes, Basis basis) {
        List<String> sites = Stream.concat(world.sites().stream(), homes.stream()).distinct().toList();
        return new DcsMembers(new Layout(sites, Layout.ofVoters(homes).nodes()), ofMembers(world.with(homes), homes),
                Optional.empty(), basis);
    }

    private static World ofMembers(World placed, List<String> homes) {
        Map<RegionPair, Long> delays = new LinkedHashMap<>(placed.oneWay());
        homes.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), LOCAL_DELAY));
        return new World(placed.name(), placed.title(), homes, List.of(), delays, placed.jitterShare(), placed.drift(),
                placed.episodes(), placed.sources(), Collections.nCopies(homes.size(), NodeRole.VOTER), placed.loss());
    }

    int count() {
        return layout.votes();
    }

    /** Whether the members do not match the nodes. */
    boolean apart() {
        return basis != Basis.BESIDE_NODES;
    }

    boolean guessed() {
        return basis == Basis.GUESS;
    }

    /** Whether site losses depend on a guess. One or two members lose their quorum with a site, wherever they are. */
    boolean unknown() {
        return guessed() && count() > 2 && layout.sitesWithNodes().size() > 1;
    }
}
