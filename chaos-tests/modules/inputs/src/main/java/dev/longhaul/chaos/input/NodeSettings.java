package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.NodeParameter.NodeTimeouts;
import dev.longhaul.chaos.cluster.NodeParameter.PreferredLeaders;
import dev.longhaul.chaos.cluster.NodeParameter.Reads;
import dev.longhaul.chaos.cluster.NodeParameter.SegmentBytes;
import dev.longhaul.chaos.cluster.NodeParameter.Timer;
import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.WordList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the properties of the built-in node, which {@link Settings} declares, and checks them against the run. */
final class NodeSettings {
    static final String PREFIX = "node.";
    private static final Pattern NODE_AND_TIMEOUTS = Pattern.compile("(\\d{1,2})\\s*:\\s*(.+)");
    private static final String NEEDS_FIXED_TIMEOUTS = "this setting needs fixed timeouts. Remove it, or remove"
            + " 'adaptive' from -Dtimeouts.";

    private NodeSettings() {
    }

    static Protections protections(String name, String text) {
        if (text.matches("\\[\\s*]")) {
            return Protections.NONE;
        }
        List<String> valid = Stream.concat(Protections.NAMES.stream(), Stream.of("all", "none")).toList();
        List<String> chosen = Parsers.words(name, text).stream().map(word -> Choices.oneOf(name, word, valid)).toList();
        if (chosen.size() > 1 && !Protections.NAMES.containsAll(chosen)) {
            throw new BadChoice(name, text, "'all' and 'none' cannot be combined with other values.");
        }
        return Protections.parse(String.join(",", chosen));
    }

    static Reads reads(String name, String text) {
        List<String> kinds = Stream.of(ReadKind.values()).map(ReadKind::text).toList();
        return new Reads(ReadKind.values()[kinds.indexOf(Choices.oneOf(name, text, kinds))]);
    }

    static PreferredLeaders preferredLeaders(String name, String text) {
        List<String> ids = WordList.list(text);
        if (!ids.stream().allMatch(id -> id.matches("\\d{1,2}"))) {
            throw new BadChoice(name, text, "invalid list. Use node IDs, which start at 0, for example 0,1.");
        }
        return new PreferredLeaders(ids.stream().map(Integer::valueOf).toList());
    }

    static SegmentBytes segmentBytes(String name, String text) {
        if (!text.matches("\\d{5,10}")) {
            throw new BadChoice(name, text, "invalid size. Use a number of bytes, for example 1048576.");
        }
        return new SegmentBytes(Long.parseLong(text));
    }

    static Timer timer(String name, String text) {
        return new Timer(ElectionTimer.named(Choices.oneOf(name, text, ElectionTimer.texts())));
    }

    static NodeTimeouts timeouts(String name, String text) {
        Map<Integer, Timeouts> byNode = new HashMap<>();
        for (String word : WordList.list(text)) {
            Matcher entry = NODE_AND_TIMEOUTS.matcher(word);
            if (!entry.matches()) {
                throw new BadChoice(name, text, "invalid format. Use NODE:MIN-MAX or NODE:MIN-MAX/HEARTBEAT in ms,"
                        + " for example 2:5000-10000/500. Node IDs start at 0.");
            }
            Parsers.doubtThousands(name, entry.group(2));
            Timeouts timeouts;
            try {
                timeouts = TimeoutText.parse(entry.group(2));
            } catch (IllegalArgumentException wrong) {
                throw new BadChoice(name, text, "node " + entry.group(1) + ": " + wrong.getMessage());
            }
            if (timeouts.adaptive()) {
                throw new BadChoice(name, text, "'adaptive' cannot be set for a single node. Use -Dtimeouts=adaptive.");
            }
            if (byNode.put(Integer.valueOf(entry.group(1)), timeouts) != null) {
                throw new BadChoice(name, text, "node " + entry.group(1) + " is listed twice. Remove one entry.");
            }
        }
        return new NodeTimeouts(byNode);
    }

    /** Returns the settings whose value is a {@link NodeParameter}, in the order of their declaration. */
    static Stream<Setting<?>> all() {
        return Settings.all().stream().filter(setting -> setting.name().startsWith(PREFIX));
    }

    /**
     * Collects the parameters that the user gave.
     *
     * @throws BadChoice if a parameter does not fit the run's topologies or timeouts
     */
    static NodeTuning tuning(SettingValues values, List<World> topologies, List<SystemChoice> systems) {
        NodeTuning tuning = new NodeTuning(
                all().flatMap(setting -> values.find(setting).stream()).map(NodeParameter.class::cast).toList());
        topologies.forEach(topology -> checkNodeIds(values, tuning, topology));
        systems.stream().filter(system -> !system.hasDescriptor()).flatMap(system -> system.timeouts().stream())
                .forEach(timeouts -> checkTimeouts(values, tuning, timeouts));
        return tuning;
    }

    private static void checkNodeIds(SettingValues values, NodeTuning tuning, World topology) {
        int size = topology.nodes().size();
        for (int node : tuning.preferredLeaders()) {
            if (node < size && topology.roles().get(node) != NodeRole.VOTER) {
                throw values.error(Settings.NODE_PREFERRED_LEADERS, "node " + node + " of topology " + topology.name()
                        + " is a " + topology.roles().get(node).text() + ". List only voters.");
            }
        }
        for (int node : tuning.nodeTimeouts().keySet()) {
            if (node >= size) {
                throw values.error(Settings.NODE_TIMEOUTS, "there is no node " + node + ". Topology " + topology.name()
                        + " has nodes 0 to " + (size - 1) + ".");
            }
        }
    }

    private static void checkTimeouts(SettingValues values, NodeTuning tuning, Timeouts cluster) {
        if (cluster.adaptive()) {
            values.refuse(Settings.NODE_TIMEOUTS, NEEDS_FIXED_TIMEOUTS);
            if (tuning.timer() != ElectionTimer.RESET) {
                throw values.error(Settings.NODE_ELECTION_TIMER, NEEDS_FIXED_TIMEOUTS);
            }
            if (tuning.parameters().contains(new Reads(ReadKind.LEASE))) {
                throw values.error(Settings.NODE_READS, NEEDS_FIXED_TIMEOUTS);
            }
        }
        tuning.nodeTimeouts().forEach((node, own) -> {
            if (own.max() > cluster.max()) {
                throw values.error(Settings.NODE_TIMEOUTS, "node " + node + " would have a longer timeout than"
                        + " -Dtimeouts=" + cluster.label() + ", which sets how long Longhaul waits for a leader. Put"
                        + " the longest timeouts in -Dtimeouts and the shorter ones here.");
            }
        });
    }
}
