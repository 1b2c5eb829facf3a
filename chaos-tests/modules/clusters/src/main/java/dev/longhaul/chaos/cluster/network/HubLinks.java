package dev.longhaul.chaos.cluster.network;

import dev.longhaul.regions.LinkId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The links of a host that belongs to no region, such as a managed control plane with a replica in each. They have no
 * delay. A node loses its link when it is cut off from most regions, or from all nodes including those of its region.
 *
 * @param regions the region of each node; the hub has the next node id
 */
record HubLinks(List<String> regions) {
    /** @param open whether a link between two nodes carries traffic */
    Map<LinkId, Impairment> given(Predicate<LinkId> open) {
        Map<LinkId, Impairment> links = new HashMap<>();
        for (int node = 0; node < regions.size(); node++) {
            LinkId toHub = LinkId.nodes(node, regions.size());
            links.put(toHub, of(node, open));
            links.put(toHub.reversed(), of(node, link -> open.test(link.reversed())));
        }
        return links;
    }

    private Impairment of(int node, Predicate<LinkId> open) {
        List<String> reached = IntStream.range(0, regions.size())
                .filter(peer -> peer == node || open.test(LinkId.nodes(node, peer))).mapToObj(regions::get).toList();
        boolean alone = reached.size() == 1 && Collections.frequency(regions, regions.get(node)) > 1
                && regions.size() > 2;
        return alone || 2 * Set.copyOf(reached).size() < Set.copyOf(regions).size()
                ? Impairment.PARTITION
                : Impairment.NONE;
    }
}
