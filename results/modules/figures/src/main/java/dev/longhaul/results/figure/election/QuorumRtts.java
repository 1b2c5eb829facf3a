package dev.longhaul.results.figure.election;

import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** The RTTs that the leaders of a topology need to reach a quorum, in nanoseconds. */
public record QuorumRtts(WorldRecord topology) {

    /** A loss that leaves this share of the longest RTT, or 5 ms less than it, is as good a test as the worst one. */
    private static final double NEARLY = 0.95;
    private static final long NEGLIGIBLE = 5_000_000;

    /** Returns the RTT from a leader to its nearest quorum, without the lost nodes; empty if there is none. */
    public OptionalLong from(int leader, Collection<Integer> lost) {
        return topology.votingNodes().stream().filter(node -> !lost.contains(node))
                .mapToLong(node -> roundTrip(leader, node)).sorted().skip(topology.quorum() - 1).findFirst();
    }

    /** Returns the RTT to a quorum of the best successor after a loss; empty if no quorum is left. */
    public OptionalLong without(Collection<Integer> lost) {
        return leaders().filter(node -> !lost.contains(node))
                .mapToObj(node -> from(node, lost)).flatMapToLong(OptionalLong::stream).min();
    }

    /** Returns the nodes that a partition takes with a leader: its whole site, unless that would leave no quorum. */
    public List<Integer> lostWith(int leader) {
        String site = topology.nodes().get(leader);
        List<Integer> inSite = IntStream.range(0, topology.nodes().size())
                .filter(node -> topology.nodes().get(node).equals(site)).boxed().toList();
        return without(inSite).isPresent() ? inSite : List.of(leader);
    }

    /** Returns the leaders whose loss leaves the longest RTT to a quorum, or no quorum. */
    public List<Integer> worstLeaders() {
        return leaders().filter(node -> isWorst(lostWith(node))).boxed().toList();
    }

    /** Returns whether the loss of these nodes leaves the longest RTT to a quorum, or no quorum. */
    public boolean isWorst(Collection<Integer> lost) {
        long longest = longest();
        long left = without(lost).orElse(Long.MAX_VALUE);
        return left >= Math.min(NEARLY * longest, longest - NEGLIGIBLE);
    }

    private long longest() {
        return leaders().mapToLong(node -> without(lostWith(node)).orElse(0)).max().orElse(0);
    }

    private IntStream leaders() {
        return IntStream.range(0, topology.nodes().size()).filter(topology::mayLead);
    }

    private long roundTrip(int a, int b) {
        return topology.links().stream()
                .filter(link -> link.from() == a && link.to() == b || link.from() == b && link.to() == a)
                .mapToLong(LinkRecord::delay).sum();
    }
}
