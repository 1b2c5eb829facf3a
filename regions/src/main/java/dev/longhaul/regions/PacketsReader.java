package dev.longhaul.regions;

import dev.longhaul.text.yaml.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads a topology's {@code packets} key: a list of entries, each for one pair of sites or for all pairs. */
final class PacketsReader {
    static final String KEY = "packets";
    private static final String BETWEEN = "between";
    private static final String BURST = "lossBurst";
    private static final String DUPLICATION = "duplication";
    private static final String REORDERING = "reordering";
    private static final String MTU = "mtu";
    private static final String ICMP = "icmp";
    private static final List<String> KEYS = List.of(BETWEEN, BURST, DUPLICATION, REORDERING, MTU, ICMP);
    private static final int MOST_ENTRIES = World.MOST_SITES * World.MOST_SITES;

    private PacketsReader() {
    }

    /** Returns the topology, which already has its loss, with these effects. Entries for the same link add up. */
    static World apply(Fields file, World world) {
        if (!file.has(KEY)) {
            return world;
        }
        Map<RegionPair, PacketEffects> effects = new LinkedHashMap<>();
        for (Fields entry : file.list(KEY, 1, MOST_ENTRIES, KEYS)) {
            List<RegionPair> pairs = pairs(entry, new SpareSites(world).withOwnSites());
            if (pairs.isEmpty()) {
                throw file.error(KEY, "an entry without 'between' applies to the links between sites, but the topology"
                        + " has only one site. Name that site twice in 'between'.");
            }
            PacketEffects read = effects(entry,
                    pairs.stream().mapToDouble(pair -> world.loss().getOrDefault(pair, 0.0)).max().orElseThrow());
            pairs.forEach(pair -> effects.merge(pair, read, PacketEffects::and));
        }
        effects.values().removeIf(PacketEffects.NONE::equals);
        return world.withPackets(effects);
    }

    static boolean hasBursts(Fields file) {
        return file.has(KEY) && file.list(KEY, 1, MOST_ENTRIES, KEYS).stream().anyMatch(entry -> entry.has(BURST));
    }

    private static List<RegionPair> pairs(Fields entry, List<String> sites) {
        if (!entry.has(BETWEEN)) {
            return sites.stream().flatMap(from -> sites.stream().filter(to -> !to.equals(from))
                    .map(to -> new RegionPair(from, to))).toList();
        }
        List<String> ends = entry.texts(BETWEEN, 2, 2);
        ends.forEach(site -> LossReader.requireSite(entry, BETWEEN, site, sites));
        return Stream.of(new RegionPair(ends.get(0), ends.get(1)), new RegionPair(ends.get(1), ends.get(0)))
                .distinct().toList();
    }

    private static PacketEffects effects(Fields entry, double mostLoss) {
        PacketEffects effects = entry.has(BURST) ? bursts(entry, mostLoss) : PacketEffects.NONE;
        if (entry.has(DUPLICATION)) {
            effects = effects.and(PacketEffects.duplicating(entry.percentage(DUPLICATION)));
        }
        if (entry.has(REORDERING)) {
            effects = effects.and(PacketEffects.reordering(entry.percentage(REORDERING)));
        }
        if (entry.has(MTU) || entry.has(ICMP)) {
            int mtu = (int) entry.whole(MTU, PacketEffects.SMALLEST_MTU, PacketEffects.LARGEST_MTU);
            effects = effects.and(PacketEffects.limitedTo(mtu, entry.flag(ICMP)));
        }
        return effects;
    }

    private static PacketEffects bursts(Fields entry, double mostLoss) {
        double length = entry.number(BURST, PacketEffects.SHORTEST_BURST, PacketEffects.LONGEST_BURST);
        if (mostLoss == 0) {
            throw entry.error(BURST, "these links lose no packets. Set their loss with the top-level key 'loss'.");
        }
        try {
            return PacketEffects.bursts(length, mostLoss);
        } catch (IllegalArgumentException tooShort) {
            throw entry.error(BURST, tooShort.getMessage());
        }
    }
}
