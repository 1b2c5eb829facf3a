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

    /** Like {@link #only()}, but never a site that has had only clients. */
    public Optional<String> onlyForServers() {
        return only().filter(site -> vacated().contains(site) || withoutClients().contains(site));
    }

    /**
     * Returns the sites of these names, or at these positions from 1. The spare sites come after those of the nodes.
     *
     * @throws IllegalArgumentException if there is no such site, with those that there are
     */
    public List<String> sitesOf(List<String> entries) {
        try {
            return resolve(usable(), entries, topology.name());
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException(
                    none.getMessage() + ". To add a site, give its RTT to each node's region under 'roundTrips'", none);
        }
    }

    /** Returns whether a list fits both the names and the positions of the sites, with different results. */
    public boolean isAmbiguous(List<String> entries) {
        return usable().containsAll(entries) && !sitesOf(entries).equals(entries);
    }

    /** Returns the sites in which a process can run, in the order of their positions. */
    public List<String> usable() {
        return Stream.concat(topology.nodes().stream().distinct(), all().stream()).toList();
    }

    /**
     * A deployment does not know what the sites are called, so a number is a position even if a site has it as its
     * name, unless only the names fit the whole list.
     */
    static List<String> resolve(List<String> sites, List<String> entries, String topology) {
        if (sites.containsAll(entries) && !entries.stream().allMatch(entry -> isPosition(sites, entry))) {
            return entries;
        }
        return entries.stream().map(entry -> site(sites, entry, topology)).toList();
    }

    private static boolean isPosition(List<String> sites, String entry) {
        return entry.matches("[1-9]\\d{0,2}") && Integer.parseInt(entry) <= sites.size();
    }

    private static String site(List<String> sites, String entry, String topology) {
        if (isPosition(sites, entry)) {
            return sites.get(Integer.parseInt(entry) - 1);
        }
        if (!sites.contains(entry)) {
            throw new IllegalArgumentException("in region " + entry + ", but topology " + topology
                    + " has no such region. Use " + String.join(", ", sites) + ", or a region number from 1 to "
                    + sites.size());
        }
        return entry;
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
                spare.put(pair, known().get(pair));
            }
        }
        Map<RegionPair, Long> links = delaysWithNodes(used);
        topology.spare().forEach((pair, delay) -> {
            boolean usedFromNow = links.containsKey(pair) && !topology.oneWay().containsKey(pair);
            if (!usedFromNow) {
                spare.put(pair, delay);
            }
        });
        return spare;
    }

    /** Returns the topology's one-way delays, and those that nodes in these sites need. */
    Map<RegionPair, Long> delaysWithNodes(List<String> sites) {
        Map<RegionPair, Long> known = known();
        Map<RegionPair, Long> delays = new LinkedHashMap<>(topology.oneWay());
        sites.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), 0L));
        List<String> all = Stream.concat(topology.nodes().stream(), sites.stream()).distinct().toList();
        for (RegionPair pair : World.pairs(all, topology.clients())) {
            if (known.containsKey(pair)) {
                delays.putIfAbsent(pair, known.get(pair));
            }
        }
        for (RegionPair pair : World.pairs(sites, topology.clients())) {
            if (!delays.containsKey(pair)) {
                throw new IllegalArgumentException("topology " + topology.name() + " has no RTT between " + pair.from()
                        + " and " + pair.to() + ". Add it under 'roundTrips'.");
            }
        }
        return delays;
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
