package dev.longhaul.chaos.tool.advice;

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
record Layout(List<String> sites, List<Node> nodes) {
    record Node(String site, NodeRole role) {}

    static Layout of(World world) {
        return new Layout(world.sites(),
                IntStream.range(0, world.nodes().size())
                        .mapToObj(id -> new Node(world.nodes().get(id), world.roles().get(id))).toList());
    }

    Layout withWitness(String site) {
        return new Layout(Stream.concat(sites.stream(), Stream.of(site)).distinct().toList(),
                Stream.concat(nodes.stream(), Stream.of(new Node(site, NodeRole.WITNESS))).toList());
    }

    int count(String site, NodeRole role) {
        return (int) nodes.stream().filter(new Node(site, role)::equals).count();
    }

    int votes() {
        return votesIn(site -> true);
    }

    int votes(String site) {
        return votesIn(site::equals);
    }

    private int votesIn(Predicate<String> where) {
        return (int) nodes.stream().filter(node -> node.role().votes() && where.test(node.site())).count();
    }

    int quorum() {
        return votes() / 2 + 1;
    }

    List<String> sitesWithNodes() {
        return nodes.stream().map(Node::site).distinct().toList();
    }

    /** Returns the sites whose nodes can lead and serve clients. A witness cannot. */
    List<String> sitesWithVoters() {
        return nodes.stream().filter(node -> node.role() == NodeRole.VOTER).map(Node::site).distinct().toList();
    }

    /** Returns the sites from which a leader reaches a quorum during the failure. */
    List<String> leaders(Failure failure) {
        return sitesWithVoters().stream().filter(site -> canLead(site, failure)).toList();
    }

    boolean survives(Failure failure) {
        return sitesWithVoters().stream().anyMatch(site -> canLead(site, failure));
    }

    private boolean canLead(String site, Failure failure) {
        return votesIn(other -> failure.connects(site, other)) >= quorum();
    }

    /** Returns the sites whose loss stops all writes. */
    List<String> criticalSites() {
        return sites.stream().filter(site -> !survives(Failure.site(site))).toList();
    }
}
