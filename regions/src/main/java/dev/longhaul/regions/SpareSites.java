package dev.longhaul.regions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sites of a topology that have no node, but could have a supporting process, such as a third etcd member. */
public record SpareSites(World topology) {
    /**
     * The sites that have an RTT to every node. Those for which the topology named a node come first, and those with
     * only clients last, because they may be offices without servers.
     */
    public List<String> all() {
        Map<RegionPair, Long> known = known();
        return Stream.of(vacated(), withoutClients(), topology.clients()).flatMap(List::stream).distinct()
                .filter(site -> !topology.nodes().contains(site)
                        && topology.nodes().stream().allMatch(node -> known.containsKey(new RegionPair(site, node))))
                .toList();
    }

    /** The only spare site, or else the only one that lost its nodes, or else the only one without clients. */
    public Optional<String> only() {
        List<String> all = all();
        return Stream.of(all, vacated(), withoutClients()).map(sites -> sites.stream().filter(all::contains).toList())
                .filter(sites -> sites.size() == 1).map(List::getFirst).findFirst();
    }

    /**
     * Returns the sites of these names or {@link Positions}. The spare sites are numbered after those of the nodes.
     *
     * @throws IllegalArgumentException if there is no such site, with those that there are
     */
    public List<String> sitesOf(List<String> entries) {
        List<String> sites = Stream.concat(topology.nodes().stream().distinct(), all().stream()).toList();
        try {
            return new Positions(sites).resolve(entries, topology.name());
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException(
                    none.getMessage() + ". To add a site, give its RTT to each node's region under 'roundTrips'", none);
        }
    }

    /** Returns every site that the topology names, including those that have only RTTs. */
    List<String> withOwnSites() {
        return Stream.concat(topology.sites().stream(), withoutClients().stream()).distinct().toList();
    }

    /** Returns the spare delays once only these sites have nodes. The sites that lose theirs come first. */
    Map<RegionPair, Long> spareIfOnly(List<String> used) {
        Map<RegionPair, Long> spare = new LinkedHashMap<>();
        for (String site : topology.nodes()) {
            RegionPair pair = new RegionPair(site, used.getFirst());
            if (!used.contains(site)) {
                spare.put(pair, topology.oneWay().get(pair));
            }
        }
        spare.putAll(topology.spare());
        return spare;
    }

    /** The sites that had nodes before a deployment was placed. Only they have a link that is both used and spare. */
    private List<String> vacated() {
        return topology.spare().keySet().stream().filter(topology.oneWay()::containsKey).map(RegionPair::from)
                .distinct().toList();
    }

    private List<String> withoutClients() {
        return known().keySet().stream().map(RegionPair::from).distinct()
                .filter(site -> !topology.clients().contains(site)).toList();
    }

    /** Returns the one-way delays that further processes in these sites need, beside the topology's own. */
    Map<RegionPair, Long> delaysWith(List<String> sites) {
        Map<RegionPair, Long> known = known();
        Map<RegionPair, Long> delays = new LinkedHashMap<>(topology.oneWay());
        List<String> all = Stream.concat(topology.nodes().stream(), sites.stream()).toList();
        sites.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), 0L));
        for (RegionPair pair : World.pairs(all, topology.clients())) {
            if (known.containsKey(pair)) {
                delays.putIfAbsent(pair, known.get(pair));
            } else if (!all.contains(pair.from()) || !all.contains(pair.to())) {
                // Clients never connect to a supporting process.
                delays.put(pair, 0L);
            }
        }
        return delays;
    }

    private Map<RegionPair, Long> known() {
        Map<RegionPair, Long> known = new LinkedHashMap<>(topology.oneWay());
        topology.spare().forEach(known::putIfAbsent);
        return known;
    }
}
