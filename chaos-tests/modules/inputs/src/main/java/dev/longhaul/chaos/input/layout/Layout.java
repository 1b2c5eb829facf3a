package dev.longhaul.chaos.input.layout;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The quorum arithmetic of a cluster: where its nodes are, and which failures leave it a quorum.
 *
 * @param sites the sites with nodes, then those with clients only
 */
public record Layout(List<String> sites, List<Node> nodes) {
    /** One process of the cluster. */
    public record Node(String site, NodeRole role) {}

    public static Layout of(World world) {
        return new Layout(world.sites(),
                IntStream.range(0, world.nodes().size())
                        .mapToObj(id -> new Node(world.nodes().get(id), world.roles().get(id))).toList());
    }

    /** Returns the layout of one voter for each entry. */
    public static Layout ofVoters(List<String> sites) {
        return new Layout(sites.stream().distinct().toList(),
                sites.stream().map(site -> new Node(site, NodeRole.VOTER)).toList());
    }

    public Layout withWitness(String site) {
        return new Layout(Stream.concat(sites.stream(), Stream.of(site)).distinct().toList(),
                Stream.concat(nodes.stream(), Stream.of(new Node(site, NodeRole.WITNESS))).toList());
    }

    public int count(String site, NodeRole role) {
        return (int) nodes.stream().filter(new Node(site, role)::equals).count();
    }

    public int votes() {
        return votesIn(site -> true);
    }

    public int votes(String site) {
        return votesIn(site::equals);
    }

    private int votesIn(Predicate<String> where) {
        return (int) nodes.stream().filter(node -> node.role().votes() && where.test(node.site())).count();
    }

    public int quorum() {
        return votes() / 2 + 1;
    }

    public List<String> sitesWithNodes() {
        return nodes.stream().map(Node::site).distinct().toList();
    }

    /** Returns the sites whose nodes can lead and serve clients. A witness cannot. */
    public List<String> sitesWithVoters() {
        return nodes.stream().filter(node -> node.role() == NodeRole.VOTER).map(Node::site).distinct().toList();
    }

    /** Returns the sites from which a leader reaches a quorum during the failure. */
    public List<String> leaders(Failure failure) {
        return sitesWithVoters().stream().filter(site -> canLead(site, failure)).toList();
    }

    public boolean survives(Failure failure) {
        return sitesWithVoters().stream().anyMatch(site -> canLead(site, failure));
    }

    private boolean canLead(String site, Failure failure) {
        return votesIn(other -> failure.connects(site, other)) >= quorum();
    }

    /** Returns the sites whose loss stops all writes. */
    public List<String> criticalSites() {
        return sites.stream().filter(site -> !survives(Failure.site(site))).toList();
    }

    /**
     * Returns the sites that can hold a database's primary and all of its synchronous standbys. Patroni promotes no
     * other node.
     */
    public List<String> crowdedSites(int standbys) {
        List<String> homes = sitesWithVoters();
        if (standbys == 0 || homes.size() == 1) {
            return List.of();
        }
        return homes.stream().filter(site -> count(site, NodeRole.VOTER) > standbys).toList();
    }
}
