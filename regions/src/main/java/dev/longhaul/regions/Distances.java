package dev.longhaul.regions;

import java.util.LinkedHashMap;
import java.util.Map;

/** Moves a topology's sites farther apart or closer together, in proportion. Delays within a site stay the same. */
public final class Distances {

    private Distances() {
    }

    /** Returns the longest RTT between two sites in nanoseconds; 0 if there is only one site. */
    public static long longest(World world) {
        long longest = 0;
        for (RegionPair pair : world.oneWay().keySet()) {
            if (!pair.from().equals(pair.to())) {
                long back = world.oneWay().getOrDefault(new RegionPair(pair.to(), pair.from()), 0L);
                longest = Math.max(longest, world.oneWay().get(pair) + back);
            }
        }
        return longest;
    }

    /** Returns the topology in which the {@link #longest} RTT is this many nanoseconds. */
    public static World at(World world, long rtt) {
        return stretched(world, (double) rtt / longest(world));
    }

    /** Returns the topology with each delay between two sites multiplied by a factor. */
    public static World stretched(World world, double factor) {
        return new World(world.name(), world.title(), world.nodes(), world.clients(), scaled(world.oneWay(), factor),
                world.jitterShare(), world.drift(), world.episodes(), world.sources(), world.roles(), world.loss(),
                world.packets(), world.exposure(), scaled(world.spare(), factor), world.processes());
    }

    private static Map<RegionPair, Long> scaled(Map<RegionPair, Long> delays, double factor) {
        Map<RegionPair, Long> scaled = new LinkedHashMap<>(delays);
        scaled.replaceAll((pair, delay) -> pair.from().equals(pair.to()) ? delay : Math.round(factor * delay));
        return scaled;
    }
}
