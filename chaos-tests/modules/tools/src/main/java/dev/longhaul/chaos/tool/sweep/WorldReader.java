package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.regions.Drift;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.NodeRoles;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The worlds of a sweep's file: named ones, placements in a named one, and made ones whose pairs are all equally far apart. */
final class WorldReader {
    private static final String KEY = "worlds";
    private static final List<String> PLACED = List.of("world", "name", "nodes", NodeRoles.NON_VOTERS,
            NodeRoles.WITNESSES, "clients");
    private static final List<String> MADE = List.of("roundTrip", "nodes", "like");
    private static final List<String> EITHER = Stream.concat(PLACED.stream(), MADE.stream()).distinct().toList();
    private static final long MOST_ROUND_TRIP = 10_000_000_000L;
    private static final int MOST_NODES = 101;
    /** One way between a client and the node beside it in a made world, ns. */
    private static final long LOCAL = 50_000;

    private final Path path;
    private final String file;
    private final Fields fields;
    private final Map<String, World> worlds = new LinkedHashMap<>();

    WorldReader(Path path, Fields fields) {
        this.path = path;
        this.file = path.toString();
        this.fields = fields;
    }

    List<World> worlds() {
        for (Yaml item : Lists.items(fields, KEY)) {
            if (!(item instanceof Yaml.Mapping)) {
                add(item, named(fields, KEY, item));
            } else if (Fields.of(file, KEY, item, EITHER).has("world")) {
                add(item, placed(Fields.of(file, KEY, item, PLACED)));
            } else {
                made(item);
            }
        }
        return List.copyOf(worlds.values());
    }

    private void add(Yaml item, World world) {
        if (worlds.putIfAbsent(world.name(), world) != null) {
            throw fields.error(KEY, item.place(), "'" + world.name() + "' is listed twice. Remove the duplicate.");
        }
    }

    private World named(Fields of, String key, Yaml item) {
        String name = of.text(key, item);
        World world;
        try {
            world = World.load(name, path);
        } catch (ProfileException wrong) {
            throw of.error(key, item.place(), wrong.getMessage());
        }
        Capability.refusalWithoutPackets(world).ifPresent(why -> {
            throw of.error(key, item.place(), why);
        });
        return world;
    }

    private World placed(Fields placement) {
        World base = named(placement, "world", placement.value("world"));
        List<String> nodes = regions(placement, "nodes", base);
        if (base.hasRoles() && !placement.has(NodeRoles.NON_VOTERS) && !placement.has(NodeRoles.WITNESSES)) {
            throw placement.error("nodes", "the topology " + base.name() + " has non-voters or witnesses, but this"
                    + " entry replaces its nodes. Give the new nodes' roles with 'nonVoters' or 'witnesses'. To make"
                    + " every node a voter, write 'nonVoters: []'.");
        }
        List<NodeRole> roles = NodeRoles.read(placement, nodes);
        List<String> clients = placement.has("clients")
                ? regions(placement, "clients", base)
                : NodeRoles.defaultClients(nodes, roles);
        String name = placement.has("name") ? placement.text("name") : base.name() + "[" + counted(nodes, roles) + "]";
        try {
            return new World(name, base.title(), nodes, clients, base.oneWay(), base.jitterShare(), base.drift(),
                    base.episodes(), base.sources(), roles, base.loss()).withExposure(base.exposure());
        } catch (IllegalArgumentException lacking) {
            throw placement.error("nodes", lacking.getMessage() + " in the topology " + base.name()
                    + ". Add 'local:' to the topology file to set the RTT within a region.");
        }
    }

    private static List<String> regions(Fields placement, String key, World base) {
        List<String> known = base.sites();
        List<String> regions = new ArrayList<>();
        for (Yaml item : Lists.items(placement, key)) {
            String region = placement.text(key, item);
            if (!known.contains(region)) {
                throw placement.error(key, item.place(),
                        "unknown region '" + region + "' in the topology " + base.name()
                                + Nearest.hint(region, known) + " (valid values: " + String.join(", ", known) + ")");
            }
            regions.add(region);
        }
        if (regions.size() > MOST_NODES) {
            throw placement.error(key, "too many entries. List at most " + MOST_NODES + " regions.");
        }
        return regions;
    }

    /** "us-east-1 x2, eu-west-1 witness". */
    private static String counted(List<String> nodes, List<NodeRole> roles) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            NodeRole role = roles.get(node);
            counts.merge(nodes.get(node) + (role == NodeRole.VOTER ? "" : " " + role.text()), 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .map(entry -> entry.getKey() + (entry.getValue() == 1 ? "" : " x" + entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    private void made(Yaml item) {
        Fields grid = Fields.of(file, KEY, item, MADE);
        World like = grid.has("like") ? named(grid, "like", grid.value("like")) : null;
        for (Yaml nodes : Lists.items(grid, "nodes")) {
            int size = size(grid, nodes);
            for (Yaml roundTrip : Lists.items(grid, "roundTrip")) {
                add(roundTrip, made(size, grid.duration("roundTrip", roundTrip, 0, MOST_ROUND_TRIP), like));
            }
        }
    }

    private static int size(Fields grid, Yaml item) {
        String text = grid.text("nodes", item);
        if (!text.matches("\\d{1,3}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > MOST_NODES) {
            throw grid.error("nodes", item.place(),
                    "invalid node count '" + text + "'. Use a whole number from 1 to " + MOST_NODES + ".");
        }
        return Integer.parseInt(text);
    }

    private static World made(int size, long roundTrip, World like) {
        List<String> sites = IntStream.rangeClosed(1, size).mapToObj(i -> "site-" + i).toList();
        Map<RegionPair, Long> oneWay = new LinkedHashMap<>();
        for (String from : sites) {
            for (String to : sites) {
                oneWay.put(new RegionPair(from, to), from.equals(to) ? LOCAL : roundTrip / 2);
            }
        }
        String milliseconds = BigDecimal.valueOf(roundTrip, 6).stripTrailingZeros().toPlainString();
        Map<String, String> sources = new LinkedHashMap<>();
        sources.put("roundTrips", "the sweep file");
        sources.put("local", "assumed: 0.1 ms between a client and the node in its region");
        sources.put("jitter, drift, episodes", like == null ? "off" : "same as in the topology " + like.name());
        return new World(size + "@" + milliseconds + "ms",
                size + " nodes, " + milliseconds + " ms RTT between each pair", sites, sites, oneWay,
                like == null ? 0 : like.jitterShare(), like == null ? Drift.NONE : like.drift(),
                like == null ? Episodes.NONE : like.episodes(), sources);
    }
}
