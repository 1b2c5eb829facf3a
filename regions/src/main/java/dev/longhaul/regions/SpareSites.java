package dev.longhaul.regions;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sites of a topology that have no node, but could have a supporting process, such as a third etcd member. */
public record SpareSites(World topology) {
    /** The sites that have an RTT to every node, those with clients first. */
    public List<String> all() {
        Map<RegionPair, Long> known = known();
        return Stream.concat(topology.clients().stream(), known.keySet().stream().map(RegionPair::from)).distinct()
                .filter(site -> !topology.nodes().contains(site)
                        && topology.nodes().stream().allMatch(node -> known.containsKey(new RegionPair(site, node))))
                .toList();
    }

    /** The only spare site, or else the only one without clients. */
    public Optional<String> only() {
        List<String> all = all();
        return Stream.of(all, all.stream().filter(site -> !topology.clients().contains(site)).toList())
                .filter(sites -> sites.size() == 1).map(sites -> sites.get(0)).findFirst();
    }

    /**
     * Like {@link World#regionOf}, with the spare sites numbered after the regions of the nodes.
     *
     * @throws IllegalArgumentException if there is no such site, with those that there are
     */
    public String siteOf(String nameOrNumber) {
        List<String> sites = Stream.concat(topology.nodes().stream().distinct(), all().stream()).toList();
        if (sites.contains(nameOrNumber)) {
            return nameOrNumber;
        }
        int number = nameOrNumber.matches("\\d{1,3}") ? Integer.parseInt(nameOrNumber) : 0;
        if (number < 1 || number > sites.size()) {
            throw new IllegalArgumentException("in region " + nameOrNumber + ", but topology " + topology.name()
                    + " has no such region. Use " + String.join(", ", sites) + ", or a region number from 1 to "
                    + sites.size() + ". To add a site, give its RTT to each node's region under 'roundTrips'");
        }
        return sites.get(number - 1);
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
