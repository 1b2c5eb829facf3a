package dev.longhaul.chaos.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.longhaul.regions.Drift;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.NodeRoles;
import dev.longhaul.regions.PacketEffects;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.StudyYaml;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes a topology's network as the value of a study's {@code topology}. The keys refer to no file, and quote none of
 * the user's notes. Disturbances and failure rates are left out, because they only feed forecasts.
 */
final class TopologyKeys {
    private static final String SOURCE = "source";
    private static final String ORIGIN = "the study";
    private static final MathContext DIGITS = new MathContext(6);

    private final World world;
    private final ObjectNode keys = JsonNodeFactory.instance.objectNode();

    private TopologyKeys(World world) {
        this.world = world;
    }

    static JsonNode of(World world) {
        // A study gives the topology its own title.
        boolean isBuiltIn = World.names().contains(world.name())
                && world.withTitle(World.load(world.name()).title()).builtIn();
        return isBuiltIn ? TextNode.valueOf(world.name()) : new TopologyKeys(world).all();
    }

    private ObjectNode all() {
        world.nodes().forEach(keys.putArray("nodes")::add);
        world.nodesWith(NodeRole.NON_VOTER)
                .forEach(node -> keys.withArrayProperty(NodeRoles.NON_VOTERS).add("node " + node));
        world.nodesWith(NodeRole.WITNESS)
                .forEach(node -> keys.withArrayProperty(NodeRoles.WITNESSES).add("node " + node));
        world.clients().forEach(keys.putArray("clients")::add);
        delays();
        variation();
        loss();
        packets();
        return keys;
    }

    private void delays() {
        Map<RegionPair, Long> delays = new LinkedHashMap<>(world.oneWay());
        world.spare().forEach(delays::putIfAbsent);
        Set<RegionPair> written = new HashSet<>();
        delays.forEach((pair, delay) -> {
            if (pair.from().equals(pair.to())) {
                keys.putObject("local").put("roundTrip", millis(2 * delay)).put(SOURCE, ORIGIN);
            } else if (!delay.equals(delays.get(back(pair))) || delay == 0) {
                put(keys, "oneWay", pair, millis(delay));
            } else if (written.add(pair) && !written.contains(back(pair))) {
                put(keys, "roundTrips", pair, millis(2 * delay));
            }
        });
    }

    private void variation() {
        if (world.jitterShare() > 0) {
            keys.putObject("jitter").put("share", number(world.jitterShare())).put(SOURCE, ORIGIN);
        }
        Drift drift = world.drift();
        if (drift.spread() > 0) {
            keys.putObject("drift").put("spread", number(drift.spread())).put("step", seconds(drift.stepNanos()))
                    .put("memory", seconds(drift.memoryNanos())).put(SOURCE, ORIGIN);
        }
        Episodes spikes = world.episodes();
        if (spikes.perHour() > 0) {
            ObjectNode entry = keys.putObject("episodes").put("perHour", number(spikes.perHour()))
                    .put("duration", seconds(spikes.meanNanos()));
            if (spikes.mostAdded() > 0) {
                entry.put("added", millis(spikes.leastAdded()) + "-" + millis(spikes.mostAdded()));
            } else {
                entry.putArray("factor").add(number(spikes.leastFactor())).add(number(spikes.mostFactor()));
            }
            entry.put(SOURCE, ORIGIN);
        }
    }

    private void loss() {
        Set<RegionPair> written = new HashSet<>();
        world.loss().forEach((pair, share) -> {
            if (!share.equals(world.loss().get(back(pair)))) {
                put(keys.withObjectProperty("loss"), "oneWay", pair, percent(share));
            } else if (!written.contains(back(pair))) {
                written.add(pair);
                put(keys.withObjectProperty("loss"), "roundTrips", pair, percent(world.roundTripLoss(pair)));
            }
        });
        if (keys.has("loss")) {
            keys.withObjectProperty("loss").put(SOURCE, ORIGIN);
        }
    }

    private void packets() {
        Set<RegionPair> written = new HashSet<>();
        world.packets().forEach((pair, effects) -> {
            if (!effects.equals(PacketEffects.NONE) && !written.contains(back(pair))) {
                written.add(pair);
                ObjectNode entry = keys.withArrayProperty("packets").addObject();
                entry.putArray("between").add(pair.from()).add(pair.to());
                effects(entry, effects, world.packets().getOrDefault(back(pair), effects));
            }
        });
    }

    /** An entry applies to both directions, but only one that loses packets has bursts. */
    private static void effects(ObjectNode entry, PacketEffects there, PacketEffects back) {
        double burst = Math.max(there.burst(), back.burst());
        if (burst > 0) {
            entry.put("lossBurst", number(burst));
        }
        if (there.duplication() > 0) {
            entry.put("duplication", percent(there.duplication()));
        }
        if (there.reordering() > 0) {
            entry.put("reordering", percent(there.reordering()));
        }
        if (there.mtu() > 0) {
            entry.put("mtu", there.mtu()).put("icmp", there.icmp());
        }
    }

    private static void put(ObjectNode parent, String table, RegionPair pair, String value) {
        parent.withObjectProperty(table).withObjectProperty(pair.from()).put(pair.to(), value);
    }

    private static RegionPair back(RegionPair pair) {
        return new RegionPair(pair.to(), pair.from());
    }

    private static String millis(long nanos) {
        return StudyYaml.decimal(BigDecimal.valueOf(nanos, 6)) + "ms";
    }

    private static String seconds(long nanos) {
        return StudyYaml.decimal(BigDecimal.valueOf(nanos, 9)) + "s";
    }

    private static String percent(double share) {
        return number(100 * share) + "%";
    }

    private static String number(double value) {
        return StudyYaml.decimal(new BigDecimal(value, DIGITS));
    }
}
