package dev.longhaul.regions;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a topology's {@code loss} key, and converts its percentages to the share of packets lost in one direction. */
final class LossReader {
    static final String KEY = "loss";
    private static final String ONE_WAY = "oneWay";
    /** A later key overrides an earlier one. */
    private static final List<String> KEYS = List.of("roundTrip", "roundTrips", ONE_WAY);
    private static final String EXAMPLE = "Write 'loss: {roundTrip: 2%, source: TEXT}' for the loss that ping reports,"
            + " or 'loss: {oneWay: 1%, source: TEXT}' for the loss in each direction.";

    private final Fields fields;
    private final List<RegionPair> pairs;
    private final List<String> sites;
    private final boolean oneSite;
    private final Map<RegionPair, Double> shares;

    private LossReader(Fields fields, World world) {
        this.fields = fields;
        sites = new SpareSites(world).withOwnSites();
        oneSite = world.sites().size() == 1;
        // Every pair of sites counts, because a sweep or a deployment can put a process at a site without a node.
        pairs = sites.stream().flatMap(from -> sites.stream().map(to -> new RegionPair(from, to))).toList();
        shares = new LinkedHashMap<>(world.loss());
    }

    /** Returns the topology with the loss that its file gives. That loss overrides a table's loss, pair by pair. */
    static World apply(Fields file, World world) {
        if (!file.has(KEY)) {
            return world;
        }
        if (!(file.value(KEY) instanceof Yaml.Mapping)) {
            throw file.error(KEY, "the value must say how the loss was measured. " + EXAMPLE);
        }
        Fields fields = file.fields(KEY, "roundTrip", "roundTrips", ONE_WAY, "source");
        if (KEYS.stream().noneMatch(fields::has)) {
            throw file.error(KEY, "the percentage is missing. " + EXAMPLE);
        }
        LossReader reader = new LossReader(fields, world);
        KEYS.stream().filter(fields::has).forEach(reader::read);
        Map<String, String> sources = new LinkedHashMap<>(world.sources());
        sources.put(KEY, fields.text("source") + (reader.keepsSomeOf(world.loss()) && sources.containsKey(KEY)
                ? "; other pairs: " + sources.get(KEY)
                : ""));
        reader.shares.values().removeIf(share -> share == 0);
        return new World(world.name(), world.title(), world.nodes(), world.clients(), world.oneWay(),
                world.jitterShare(), world.drift(), world.episodes(), sources, world.roles(), reader.shares,
                world.packets(), world.exposure(), world.spare(), world.processes());
    }

    private boolean keepsSomeOf(Map<RegionPair, Double> table) {
        return table.entrySet().stream().anyMatch(entry -> entry.getValue().equals(shares.get(entry.getKey())));
    }

    private void read(String key) {
        boolean oneWay = key.equals(ONE_WAY);
        if (!(fields.value(key) instanceof Yaml.Mapping)) {
            double share = fields.packetLoss(key);
            pairs.stream().filter(pair -> !pair.from().equals(pair.to()))
                    .forEach(pair -> shares.put(pair, oneWay ? share : World.lossEachWay(share)));
            if (oneSite && share > 0) {
                String site = sites.get(0);
                throw fields.error(key, "one percentage applies to the links between sites, but the topology has only"
                        + " one site. For loss within that site, write {" + site + ": {" + site + ": "
                        + fields.text(key) + "}}.");
            }
            return;
        }
        Map<RegionPair, Double> given = byPair(fields.fields(key));
        given.forEach((pair, share) -> {
            RegionPair back = new RegionPair(pair.to(), pair.from());
            if (oneWay) {
                shares.put(pair, share);
            } else {
                double each = World.lossEachWay((share + given.getOrDefault(back, share)) / 2);
                shares.put(pair, each);
                shares.put(back, each);
            }
        });
    }

    private Map<RegionPair, Double> byPair(Fields rows) {
        Map<RegionPair, Double> given = new LinkedHashMap<>();
        for (String from : rows.keys()) {
            requireSite(rows, from, from, sites);
            if (!(rows.value(from) instanceof Yaml.Mapping)) {
                throw rows.error(from, "the other site is missing. Write {" + from + ": {OTHER_SITE: 2%}}.");
            }
            Fields row = rows.fields(from);
            for (String to : row.keys()) {
                requireSite(row, to, to, sites);
                given.put(new RegionPair(from, to), row.packetLoss(to));
            }
        }
        return given;
    }

    static void requireSite(Fields of, String key, String site, List<String> sites) {
        if (!sites.contains(site)) {
            throw of.error(key, "this topology has no such site" + Nearest.hint(site, sites)
                    + " (valid sites: " + String.join(", ", sites) + ")");
        }
    }
}
