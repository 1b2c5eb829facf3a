package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Settings of Longhaul's own nodes beside timeouts and protection: properties that go to all of them as flags of the same name. */
final class NodeSettings {
    static final String READS = "node.reads";
    static final String PREFERRED_LEADERS = "node.preferred-leaders";
    static final String SEGMENT_BYTES = "node.segment-bytes";
    static final String ELECTION_TIMER = "node.election-timer";
    static final String TIMEOUTS = "node.timeouts";
    static final List<String> NAMES = List.of(READS, PREFERRED_LEADERS, SEGMENT_BYTES, ELECTION_TIMER, TIMEOUTS);
    /** Those that simulated nodes have not. */
    static final List<String> REAL = List.of(READS, SEGMENT_BYTES);
    /** Those that twins have not. */
    static final List<String> WITHOUT_TWIN = List.of(READS, SEGMENT_BYTES, PREFERRED_LEADERS, TIMEOUTS);
    static final List<String> KINDS_OF_READS = List.of("log", "index", "lease", "follower");
    private static final Pattern IDS = Pattern.compile("\\d{1,2}(,\\d{1,2})*");
    private static final Pattern OF_NODE = Pattern.compile("(\\d{1,2})\\s*:\\s*(.+)");
    private static final Pattern BYTES = Pattern.compile("\\d{5,10}");

    private NodeSettings() {
    }

    /**
     * The flags.
     *
     * @throws BadChoice if a value is none that a node takes
     */
    static List<String> flags(Map<String, String> given) {
        List<String> flags = new ArrayList<>();
        for (String name : NAMES) {
            if (given.containsKey(name)) {
                flags.add(flag(name));
                flags.add(value(name, given.get(name).strip()));
            }
        }
        return flags;
    }

    static String flag(String name) {
        return name.equals(TIMEOUTS) ? NodeOptions.NODE_TIMEOUTS : "--" + name.substring(name.indexOf('.') + 1);
    }

    private static String value(String name, String value) {
        switch (name) {
            case READS :
                return Choices.oneOf(name, value, KINDS_OF_READS);
            case ELECTION_TIMER :
                return Choices.oneOf(name, value, ElectionTimer.texts());
            case TIMEOUTS :
                return ofNodes(value).entrySet().stream().map(own -> own.getKey() + ":" + own.getValue().label())
                        .collect(Collectors.joining(","));
            case PREFERRED_LEADERS :
                String ids = String.join(",", WordList.list(value));
                require(name, ids, IDS, "invalid list. Use node IDs, which start at 0, for example 0,1.");
                return ids;
            default :
                require(name, value, BYTES, "invalid size. Use a number of bytes, for example 1048576.");
                return value;
        }
    }

    private static Map<Integer, Timeouts> ofNodes(String value) {
        Map<Integer, Timeouts> own = new TreeMap<>();
        for (String word : WordList.list(value)) {
            Matcher of = OF_NODE.matcher(word);
            if (!of.matches()) {
                throw new BadChoice(TIMEOUTS, value,
                        "invalid format. Use NODE:MIN-MAX or NODE:MIN-MAX/HEARTBEAT in ms,"
                                + " for example 2:5000-10000/500. Node IDs start at 0.");
            }
            Timeouts timeouts;
            try {
                timeouts = TimeoutText.parse(of.group(2));
            } catch (IllegalArgumentException wrong) {
                throw new BadChoice(TIMEOUTS, value, "node " + of.group(1) + ": " + wrong.getMessage());
            }
            if (timeouts.adaptive()) {
                throw new BadChoice(TIMEOUTS, value,
                        "'adaptive' cannot be set for a single node. Use -Dtimeouts=adaptive.");
            }
            if (own.put(Integer.valueOf(of.group(1)), timeouts) != null) {
                throw new BadChoice(TIMEOUTS, value, "node " + of.group(1) + " is listed twice. Remove one entry.");
            }
        }
        return own;
    }

    /** @throws BadChoice if a preferred leader is a non-voter or a witness */
    static void checkPreferredLeaders(String value, List<World> worlds) {
        for (World world : worlds) {
            for (String id : WordList.list(value)) {
                int node = Integer.parseInt(id);
                if (node < world.nodes().size() && world.roles().get(node) != NodeRole.VOTER) {
                    throw new BadChoice(PREFERRED_LEADERS, value, "node " + node + " of topology " + world.name()
                            + " is a " + world.roles().get(node).text() + ". List only voters.");
                }
            }
        }
    }

    /**
     * Holds timeouts of single nodes against what the others have.
     *
     * @throws BadChoice if a world has no such node, or the node would be the slowest: a run waits by the timeouts of the others
     */
    static void checkNodes(String value, List<World> worlds, List<Timeouts> others) {
        ofNodes(value).forEach((node, own) -> {
            worlds.stream().filter(world -> node >= world.nodes().size()).findFirst().ifPresent(world -> {
                throw new BadChoice(TIMEOUTS, value, "there is no node " + node + ". Topology " + world.name()
                        + " has nodes 0 to " + (world.nodes().size() - 1) + ".");
            });
            others.stream().filter(usual -> usual.adaptive() || own.max() > usual.max()).findFirst()
                    .ifPresent(usual -> {
                        throw new BadChoice(TIMEOUTS, value, usual.adaptive()
                                ? "this setting needs fixed timeouts. Remove it, or remove 'adaptive' from -Dtimeouts."
                                : "node " + node + " would have a longer timeout than -Dtimeouts=" + usual.label()
                                        + ", which sets how long Longhaul waits for a leader. Put the"
                                        + " longest timeouts in -Dtimeouts and the shorter ones here.");
                    });
        });
    }

    private static void require(String name, String value, Pattern right, String otherwise) {
        if (!right.matcher(value).matches()) {
            throw new BadChoice(name, value, otherwise);
        }
    }
}
