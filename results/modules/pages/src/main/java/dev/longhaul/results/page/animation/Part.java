package dev.longhaul.results.page.animation;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * A cluster on the map.
 *
 * @param first number of its first node on the map, where there may be another cluster
 * @param clients those of its world that are drawn
 * @param title what stands above it; empty: nothing
 * @param still its nodes are as they were then, ns since the run's origin; empty: they move on
 */
record Part(Scene scene, MapLayout layout, int first, List<Integer> clients, String title, OptionalLong still) {
    /** All of a cluster that is alone on the map. */
    static Part whole(Scene scene, MapLayout layout) {
        return new Part(scene, layout, 0, IntStream.range(0, scene.world.clients().size()).boxed().toList(), "",
                OptionalLong.empty());
    }

    long then(long t) {
        return still.orElse(t);
    }
}
