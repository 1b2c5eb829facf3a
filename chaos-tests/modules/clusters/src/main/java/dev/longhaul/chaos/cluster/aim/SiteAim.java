package dev.longhaul.chaos.cluster.aim;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.SiteLinks;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the nodes of a link fault that acts on whole sites. */
final class SiteAim {
    private final World world;
    private final ClusterView view;

    SiteAim(World world, ClusterView view) {
        this.world = world;
        this.view = view;
    }

    /**
     * A fault between two sites hits links, not nodes. It lists a site's nodes only if it cuts them off from a quorum,
     * because a leader there is then lost. If that is true of both sites, it lists the leader's site.
     *
     * @param whole the topology with the supporting processes as further nodes
     */
    Aim between(Fault fault, Target.Between sites, World whole) {
        Optional<String> refusal = SiteLinks.refusal(fault, sites).or(() -> SiteLinks.refusal(whole, sites));
        if (refusal.isPresent()) {
            return Aim.nobody(refusal.get());
        }
        List<String> supporting = whole.nodes().subList(world.nodes().size(), whole.nodes().size());
        if (supporting.stream().anyMatch(site -> !site.equals(sites.first()) && !site.equals(sites.second()))) {
            // The nodes do not vote then, and both sites still reach the tie-breaker.
            return Aim.at(List.of());
        }
        int leader = view.recognisedLeader().orElse(-1);
        return Aim.at(Stream.of(sites.first(), sites.second())
                .filter(site -> fault.kind().nature().cuts()
                        && !hasQuorumWithout(site.equals(sites.first()) ? sites.second() : sites.first()))
                .map(this::nodes).max(Comparator.comparing(nodes -> nodes.contains(leader))).orElse(List.of()));
    }

    private boolean hasQuorumWithout(String site) {
        List<Integer> voting = world.votingNodes();
        return 2 * voting.stream().filter(node -> !site(node).equals(site)).count() > voting.size();
    }

    /**
     * Returns the nodes of the region, followed by those of the other site with the most voters. Running sites come
     * first, and a tie is drawn at random. Returns nothing if no other site has a node.
     */
    Optional<Aim> withOtherSite(String region, RandomGenerator random) {
        List<String> others = world.nodes().stream().distinct().filter(site -> !site.equals(region)).toList();
        Comparator<String> rank = Comparator.comparing(this::runs).thenComparingLong(this::voters);
        return others.stream().max(rank).map(best -> {
            List<String> tied = others.stream().filter(site -> rank.compare(site, best) == 0).toList();
            String other = tied.get(random.nextInt(tied.size()));
            return Aim.at(Stream.concat(nodes(region).stream(), nodes(other).stream()).toList());
        });
    }

    private boolean runs(String site) {
        return nodes(site).stream().map(view::node).anyMatch(node -> node.up() && !node.paused());
    }

    private long voters(String site) {
        return nodes(site).stream().filter(node -> world.roles().get(node) == NodeRole.VOTER).count();
    }

    private List<Integer> nodes(String site) {
        return IntStream.range(0, world.nodes().size()).filter(node -> site(node).equals(site)).boxed().toList();
    }

    private String site(int node) {
        return world.nodes().get(node);
    }
}
